import type { HostName } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { isStateful } from '../../plan/stateful.ts';
import { forgetApplied } from '../../store/applied.ts';
import { appliedState } from '../../store/applied-state.ts';
import { recordDeed } from '../../store/audit.ts';
import { commit } from '../../store/commit.ts';
import {
  type EphemeralHost,
  type EphemeralInstance,
  ephemeralHosts,
  ephemeralInstances,
} from '../../store/host-policies.ts';
import { revokeHost } from '../../store/hosts.ts';
import { createdOf } from '../../store/runs.ts';
import type { AutomaticDeps } from './deps.ts';

/** This many hosts may always be offline together, so that a small group can shrink. */
const ALWAYS_PLAUSIBLE = 2;

export interface Due {
  readonly hosts: readonly HostName[];
  /** Whether the share of offline hosts suggests a network failure. */
  readonly isMassExpiry: boolean;
}

/** @param since The time before which hosts may have been unable to connect. */
export function dueAmong(
  all: readonly EphemeralHost[],
  isLinked: (host: HostName) => boolean,
  since: number,
  now: number,
): Due {
  const isMostlyOffline = (hosts: readonly EphemeralHost[]): boolean =>
    hosts.filter(({ host }) => !isLinked(host)).length > Math.max(ALWAYS_PLAUSIBLE, hosts.length / 2);
  const offline = all.filter(({ host }) => !isLinked(host));
  const due = offline.filter(({ lastSeen, expireAfterMs }) => now - Math.max(lastSeen, since) >= expireAfterMs);
  return {
    hosts: due.map(({ host }) => host),
    isMassExpiry: [all, ...Map.groupBy(all, ({ group }) => group).values()].some(isMostlyOffline),
  };
}

/** Returns the instances that have state, or whose role cannot be looked up. */
async function statefulAmong(
  { planning }: AutomaticDeps,
  instances: readonly EphemeralInstance[],
): Promise<readonly EphemeralInstance[]> {
  const { database } = planning.services;
  const stateful: EphemeralInstance[] = [];
  for (const found of instances) {
    const bundle = appliedState(database, found.site, found.instance)?.bundle ?? createdOf(database, found.run)?.bundle;
    const site = bundle === undefined ? undefined : await planning.evaluatorOf(bundle).ask({ call: 'site' });
    if (site === undefined || isStateful(site, partsOfInstance(found.instance).use)) stateful.push(found);
  }
  return stateful;
}

/** Returns the ephemeral hosts that are due to expire. Hosts with state are reported instead. */
export async function dueHosts(deps: AutomaticDeps, since: number): Promise<Due> {
  const { database, hub } = deps.planning.services;
  const due = dueAmong(ephemeralHosts(database), (host) => hub.isLinked(host), since, Date.now());
  if (due.hosts.length === 0) return due;
  const hosts = new Set(due.hosts);
  for (const { host, instance } of await statefulAmong(
    deps,
    ephemeralInstances(database).filter(({ host }) => hosts.has(host)),
  )) {
    hosts.delete(host);
    const why = `${host} does not expire, because ${instance} has state. Replace or decommission it`;
    deps.report({ event: 'expiry-blocked', why });
  }
  return { ...due, hosts: [...hosts] };
}

/** Revokes the hosts that are still offline, and returns them. */
export function expire({ planning }: AutomaticDeps, hosts: readonly HostName[], operator: string): readonly HostName[] {
  const { database, hub } = planning.services;
  const offline = hosts.filter((host) => !hub.isLinked(host));
  for (const host of offline)
    commit(database, recordDeed({ operator, verb: 'hosts.expire', subject: host }), revokeHost(host));
  return offline;
}

/**
 * Forgets the stateless roles of revoked ephemeral hosts, so that plans do not list them and their names can be reused.
 * The records of jobs stay, or a successor would run them again.
 */
export async function forgetExpired(deps: AutomaticDeps): Promise<void> {
  const { database } = deps.planning.services;
  const revoked = () => ephemeralInstances(database).filter((found) => found.revoked === 1);
  const before = revoked();
  const stateful = new Set(await statefulAmong(deps, before));
  const stateless = new Set(before.filter((found) => !stateful.has(found)).map(({ instance }) => instance));
  // A host may have enrolled again in the meantime.
  for (const { site, instance } of stateless.size === 0 ? [] : revoked())
    if (stateless.has(instance)) commit(database, forgetApplied(site, instance));
}
