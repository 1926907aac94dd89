import { type Declared, type Host, hostPort, liveSettings, programText } from '@rolecall/roles';
import { API_PORT } from './network.ts';
import type { Params } from './params.ts';

export const PROGRAM = programText(new URL('./live-settings.sh', import.meta.url));

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

/** Spells a duration as Go does, such as `1m30s` for `90s`. Returns other values unchanged. */
function normalize(value: string): string {
  if (!/^([\d.]+(ms|[smh]))+$/.test(value)) return value;
  const parts = [...value.matchAll(/([\d.]+)([a-z]+)/g)];
  const ms = parts.reduce((sum, [, amount, unit = '']) => sum + Math.round(Number(amount) * (UNIT_MS[unit] ?? 0)), 0);
  if (ms > 0 && ms < 1_000) return `${ms}ms`;
  const minutes = Math.floor(ms / 60_000);
  return `${Math.floor(minutes / 60)}h${minutes % 60}m${(ms % 60_000) / 1_000}s`.replace(/^0h(0m)?/, '');
}

function scalarsIn(value: unknown, path: string): readonly (readonly [string, string])[] {
  if (value === null) return [];
  if (Array.isArray(value)) return value.some((item) => typeof item === 'object') ? [] : [[path, value.join()]];
  if (typeof value !== 'object') return [[path, normalize(`${value}`)]];
  return Object.entries(value).flatMap(([key, inner]) => scalarsIn(inner, `${path}.${key}`));
}

/** Warns about a later change to the parameters that only take effect when the cluster is created. */
export const settingsInEffect = ({ address }: Host, { names, etcd, proxy }: Params): Declared =>
  liveSettings('control plane', {
    expected: {
      ...Object.fromEntries(names.map((name) => [`names: ${name}`, 'certified'])),
      ...(etcd && { 'etcd.endpoints': etcd.endpoints.toSorted().join() }),
      ...Object.fromEntries(scalarsIn(proxy, 'proxy')),
    },
    command: ['sh', '-c', PROGRAM, 'live-settings', hostPort(address, API_PORT), ...names],
    waitingFor: 'the steps under "Later changes" in the README of control-plane',
  });
