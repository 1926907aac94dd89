import type { HostName } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { mapWithConcurrency } from '../../plan/map-with-concurrency.ts';
import { isStateful } from '../../plan/selection/stateful.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { forgetApplied } from '../../store/applied/applied.ts';
import { appliedState } from '../../store/applied/applied-state.ts';
import { commit, decideWrites } from '../../store/core/commit.ts';
import type { Reader } from '../../store/core/reader.ts';
import {
  type EphemeralHost,
  type EphemeralInstance,
  ephemeralHosts,
  ephemeralInstances,
} from '../../store/hosts/host-policies.ts';
import { revokeHost } from '../../store/hosts/hosts.ts';
import { createdOf } from '../../store/runs/runs.ts';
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
  const stateful = await mapWithConcurrency(instances, async (found) => {
    const bundle =
      (await appliedState(database, found.site, found.instance))?.bundle ??
      (await createdOf(database, found.run))?.bundle;
    const site = bundle === undefined ? undefined : await planning.evaluatorOf(bundle).ask({ call: 'site' });
    return site === undefined || isStateful(site, partsOfInstance(found.instance).use) ? [found] : [];
  });
  return stateful.flat();
}

/** Returns the ephemeral hosts that are due to expire. Hosts with state are reported instead. */
export async function dueHosts(deps: AutomaticDeps, since: number): Promise<Due> {
  const { database, hub } = deps.planning.services;
  const due = dueAmong(await ephemeralHosts(database), (host) => hub.isLinked(host), since, Date.now());
  if (due.hosts.length === 0) return due;
  const hosts = new Set(due.hosts);
  for (const { host, instance } of await statefulAmong(
    deps,
    (await ephemeralInstances(database)).filter(({ host }) => hosts.has(host)),
  )) {
    hosts.delete(host);
    const why = `${host} does not expire, because ${instance} has state. Replace or decommission it`;
    deps.report({ event: 'expiry-blocked', why });
  }
  return { ...due, hosts: [...hosts] };
}

/** Revokes the hosts that are still offline, and returns them. */
export async function expire(
  { planning }: AutomaticDeps,
  hosts: readonly HostName[],
  operator: string,
): Promise<readonly HostName[]> {
  const { database, hub } = planning.services;
  const expired = new Set<HostName>();
  for (const host of hosts) {
    // Decide inside the transaction, because the host may reconnect while earlier commits are written.
    await commit(
      database,
      decideWrites(async () => {
        expired.delete(host);
        if (hub.isLinked(host)) return [];
        expired.add(host);
        return [recordAuditEntry({ operator, verb: 'hosts.expire', subject: host }), revokeHost(host)];
      }),
    );
  }
  return [...expired];
}

/**
 * Forgets the stateless roles of revoked ephemeral hosts, so that plans do not list them and their names can be reused.
 * The records of jobs stay, or a successor would run them again.
 */
export async function forgetExpired(deps: AutomaticDeps): Promise<void> {
  const { database } = deps.planning.services;
  const revoked = async (reader: Reader) => (await ephemeralInstances(reader)).filter((found) => found.revoked === 1);
  const before = await revoked(database);
  const stateful = new Set(await statefulAmong(deps, before));
  const stateless = new Set(before.filter((found) => !stateful.has(found)).map(({ instance }) => instance));
  if (stateless.size === 0) return;
  // A host may have enrolled again in the meantime.
  await commit(
    database,
    decideWrites(async (reader) =>
      (await revoked(reader))
        .filter(({ instance }) => stateless.has(instance))
        .map(({ site, instance }) => forgetApplied(site, instance)),
    ),
  );
}
