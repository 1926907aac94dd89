import type { Host } from '../contract/host.ts';
import { showUnits, type UnitProperties } from '../host/systemctl.ts';
import { unitName } from '../host/unit-name.ts';
import type { ServiceParams } from './resource.ts';

/** `UnitFileState` values of units that may start at boot without being enabled. */
const STARTED_BY_OTHERS = new Set(['indirect', 'static', 'generated', 'enabled-runtime']);

const words = (text = ''): readonly string[] => text.split(/\s+/).filter((word) => word !== '');

async function dependentsOf(host: Host, name: string): Promise<readonly string[]> {
  const { stdout } = await host.query([
    'systemctl',
    'show',
    '--value',
    '--property=TriggeredBy,WantedBy,RequiredBy',
    '--',
    name,
  ]);
  const { stdout: text } = await host.query(['systemctl', 'cat', '--', name]);
  const also = [...text.matchAll(/^Also=(.*)$/gm)].flatMap(([, names]) => words(names));
  return [...new Set([...words(stdout), ...also])].filter((other) => !/@\.|%/.test(other));
}

async function candidatesFor(host: Host, { name, running }: ServiceParams, state = ''): Promise<readonly string[]> {
  if (STARTED_BY_OTHERS.has(state)) return dependentsOf(host, unitName(name));
  // Unless it must stay stopped, a service may be disabled so that it only starts on demand.
  if (running !== false || state !== 'disabled') return [];
  const { stdout } = await host.query(['systemctl', 'show', '--value', '--property=TriggeredBy', '--', unitName(name)]);
  return words(stdout).filter((other) => other.endsWith('.socket'));
}

/** Returns the units that still start a unit for which `enabled: false` has no effect. */
export async function startedBy(host: Host, params: ServiceParams, unit: UnitProperties): Promise<readonly string[]> {
  const candidates = await candidatesFor(host, params, unit.get('UnitFileState'));
  if (candidates.length === 0) return [];
  const states = await showUnits(host, candidates, ['UnitFileState']);
  return candidates.filter((other) => !/^(disabled|masked|)$/.test(states.get(other)?.get('UnitFileState') ?? ''));
}
