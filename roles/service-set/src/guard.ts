import { type DataSet, type Declared, reclaimData, startGuardProgram, unit } from '@rolecall/roles';
import { dataCommand, statefulServicesOf } from './data.ts';
import { serviceSetPaths } from './paths.ts';
import type { AnySet } from './set.ts';

/** Installed guards are named by this rule, so it must not change. */
const GUARD_NAME = /^[a-z][a-z0-9-]{0,47}$/;

/** Returns the set's name if a guard may have it. Otherwise derives one, with a hash that keeps similar names apart. */
export function guardName(name: string): string {
  if (GUARD_NAME.test(name)) return name;
  const hash = [...name].reduce((sum, char) => (Math.imul(sum, 31) + char.charCodeAt(0)) >>> 0, 0);
  const readable = name.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  return `set-${readable.slice(0, 35)}-${hash.toString(16)}`;
}

/** Returns the guard's path on a host that has one. */
export const guardPath = ({ name }: AnySet): string => startGuardProgram(guardName(name));

const statefulAmong = (set: AnySet, services: readonly string[]): readonly string[] =>
  statefulServicesOf(set).filter((service) => services.includes(service));

/** Returns the data of a host that runs `services`, or null if they are all stateless. */
export function dataOf(set: AnySet, services: readonly string[]): DataSet | null {
  const stateful = statefulAmong(set, services);
  if (stateful.length === 0) return null;
  const stamped = stateful.filter((service) => set.services[service]?.stamp !== false);
  return {
    name: guardName(set.name),
    unit: `${set.name}.service`,
    paths: { printedBy: dataCommand(set, 'paths', guardPath(set), stamped) },
    hasData: dataCommand(set, 'any', guardPath(set)),
    advice: `Mount the data disk again, or restore ${serviceSetPaths(set.name).data} from a backup. If the program itself deletes .rolecall-member, set \`stamp: false\` for that service.`,
  };
}

/**
 * Lets each stateful service have its own volume, and keeps systemd from giving up before
 * that is back. A drop-in does not restart the service.
 */
export function volumeResources(set: AnySet, services: readonly string[]): readonly Declared[] {
  const { data } = serviceSetPaths(set.name);
  const directories = statefulAmong(set, services).map((service) => `${data}/${service}`);
  if (directories.length === 0) return [];
  const content = `[Unit]
StartLimitIntervalSec=0
RequiresMountsFor=${directories.join(' ')}
`;
  return [
    unit(`${set.name}.service`, { dropIn: 'keep-trying', content }),
    reclaimData(`${set.name}.service`, set.name, [data, ...directories]),
  ];
}
