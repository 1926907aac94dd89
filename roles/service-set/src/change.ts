import { type DiagnosticText, diagnostic, RoleError } from '@rolecall/roles';
import { serviceSetPaths } from './paths.ts';
import type { Placement } from './placement.ts';
import type { Mode } from './set.ts';

/** The mode and placement of the whole set, as last applied on a host. */
export interface Applied {
  readonly mode: Mode;
  readonly placement: Placement;
}

const same = (left: Applied, right: Applied): boolean =>
  left.mode === right.mode && JSON.stringify(sorted(left)) === JSON.stringify(sorted(right));
const sorted = ({ placement }: Applied) =>
  Object.entries(placement)
    .map(([service, hosts]) => [service, hosts.toSorted()])
    .sort();

const list = (hosts: readonly string[]): string => hosts.toSorted().join(', ');

/** Reports the services that move, and warns if one is left with one host. */
export function placementChanges(before: readonly Applied[], next: Applied): readonly DiagnosticText[] {
  const former = before.find((applied) => !same(applied, next));
  if (former === undefined) return [];
  return Object.entries(next.placement).flatMap(([service, hosts]) => {
    const previous = former.placement[service] ?? [];
    if (list(previous) === list(hosts)) return [];
    const move = `${service} will run on ${list(hosts)} instead of ${list(previous) || 'no host'}`;
    return hosts.length === 1 && previous.length > 1
      ? diagnostic('service_loses_redundancy', `${move}, and will be unavailable whenever that host is down`)
      : diagnostic('service_moves', move);
  });
}

/** For each host, the services that have data in their directory. A host without an entry may have any data. */
export type Data = Readonly<Record<string, readonly string[]>>;

/** Warns about stateful services without data on reinstalled hosts, whose start guard has lost its record. */
export const emptyStarts = (
  stateful: readonly string[],
  reinstalled: readonly string[],
  data: Data,
  { placement }: Applied,
): readonly DiagnosticText[] =>
  stateful.flatMap((service) =>
    reinstalled
      .filter((host) => placement[service]?.includes(host) && data[host]?.includes(service) === false)
      .map((host) =>
        diagnostic('service_starts_empty', `${host} appears to be reinstalled, and ${service} will start empty there`),
      ),
  );

/** Warns if a stateful service leaves all its hosts for a directory that may hold an old or partial copy. */
export const unverifiedCopies = (
  stateful: readonly string[],
  { before, appliedOn, data }: Current,
  next: Applied,
): readonly DiagnosticText[] =>
  stateful.flatMap((service) => {
    const previous = previousHosts(service, before, appliedOn);
    const copies = (next.placement[service] ?? []).filter((host) => data[host]?.includes(service));
    if (previous.length === 0 || copies.length === 0 || copies.some((host) => previous.includes(host))) return [];
    return [
      diagnostic(
        'service_data_unverified',
        `${service} will start with the files that are already on ${list(copies)}`,
        `check that they are a complete and current copy of its data on ${list(previous)}`,
      ),
    ];
  });

/** If no host reports the previous placement, the service may have run on any host of the set. */
const previousHosts = (service: string, before: readonly Applied[], appliedOn: readonly string[]): readonly string[] =>
  before.length > 0 ? [...new Set(before.flatMap(({ placement }) => placement[service] ?? []))] : appliedOn;

/** The state of a set before it changes. */
export interface Current {
  /** The placements recorded on the hosts that responded. */
  readonly before: readonly Applied[];
  /** The hosts that have the set according to the controller, even if they are offline or no longer in the site. */
  readonly appliedOn: readonly string[];
  readonly data: Data;
}

/**
 * Prevents a stateful service from starting on another host without its data.
 * @throws RoleError `bad_site`, with instructions for keeping the data
 */
export function refuseLoss(
  { name, keeping }: { readonly name: string; readonly keeping: readonly string[] },
  { before, appliedOn, data }: Current,
  next: Applied,
): void {
  for (const service of keeping) {
    const hosts = next.placement[service] ?? [];
    if (hosts.some((host) => data[host]?.includes(service))) continue;
    const abandoned = previousHosts(service, before, appliedOn).filter(
      (host) => !hosts.includes(host) && data[host]?.includes(service) !== false,
    );
    if (abandoned.length === 0) continue;
    const confirmed = abandoned.filter((host) => data[host] !== undefined);
    const location =
      confirmed.length > 0
        ? `its data is on ${list(confirmed)}`
        : `its data may be on ${list(abandoned)}, which could not be checked (offline, unreadable or no longer in the site)`;
    throw new RoleError(
      'bad_site',
      `service ${service} of ${name} would start empty on ${list(hosts)}: ${location}. Keep the service there, or stop ${name}.service and copy ${serviceSetPaths(name).data}/${service} to ${hosts[0]} first. To start without the data, first delete ${name} from the site and apply`,
    );
  }
}

/** Orders hosts so that every service keeps running somewhere: new hosts first, and hosts that lose a service last. */
export function orderOf(instances: readonly string[], before: readonly Applied[], next: Applied): readonly string[] {
  const on = ({ placement }: Applied, host: string): readonly string[] =>
    Object.keys(placement).filter((service) => placement[service]?.includes(host));
  const rank = (host: string): number => {
    const previous = new Set(before.flatMap((applied) => on(applied, host)));
    if (previous.size === 0) return 0;
    const current = on(next, host);
    return [...previous].every((service) => current.includes(service)) ? 1 : 2;
  };
  return instances.toSorted((left, right) => rank(left) - rank(right));
}
