import { type Declared, liveSettings } from '@rolecall/roles';
import { FIELDS, FIELDS_MINOR } from './fields.ts';
import type { NodeParams } from './params.ts';
import { LIVE_SETTINGS_PROGRAM } from './programs.ts';

const KNOWN = FIELDS.map((path) => path.toLowerCase());

const hasFields = (path: string): boolean => KNOWN.some((known) => known.startsWith(`${path.toLowerCase()}.`));

/** Returns each declared path, and whether KubeletConfiguration has it. The items of a list share its path. */
function pathsIn(value: unknown, prefix = ''): readonly (readonly [path: string, isField: boolean])[] {
  if (Array.isArray(value)) return value.flatMap((item) => pathsIn(item, prefix));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) => {
    const path = prefix + name;
    if (name.includes('.')) return [[path, false] as const];
    return hasFields(path) ? pathsIn(inner, `${path}.`) : [[path, KNOWN.includes(path.toLowerCase())] as const];
  });
}

/** Returns the arguments of live-settings.sh as a table: each declared path, and whether it is a field. */
export function classifySettings(settings: NodeParams['settings'], version: string): Readonly<Record<string, string>> {
  const other = Number(version.split('.')[1]) > FIELDS_MINOR ? 'maybe' : 'no';
  return Object.fromEntries(pathsIn(settings).map(([path, isField]) => [path, isField ? 'yes' : other]));
}

/** Returns the declared feature gates by path. A flag overrides them one by one. */
export const featureGatesIn = ({ featureGates }: NodeParams['settings']): readonly (readonly [string, string])[] =>
  Object.entries(featureGates ?? {})
    .filter(([, value]) => typeof value === 'boolean')
    .map(([name, value]) => [`featureGates.${name}`, `${value}`]);

/** Warns about the settings that kubelet ignores. */
export function settingsInEffect({ release, settings }: Pick<NodeParams, 'release' | 'settings'>): Declared {
  const paths = Object.entries(classifySettings({ systemReserved: {}, ...settings }, release.version));
  const gates = featureGatesIn(settings);
  return liveSettings('kubelet', {
    expected: Object.fromEntries([...paths.map(([path]) => [path, 'used']), ...gates]),
    command: ['sh', '-c', LIVE_SETTINGS_PROGRAM, 'live-settings', ...paths.flat(), ...gates.flat()],
    waitingFor: 'you to remove its flag from /var/lib/kubelet/kubeadm-flags.env and restart kubelet',
  });
}
