import type { Database } from '../core/database.ts';
import type { SiteHost } from '../core/host-cache.ts';
import { inChunks, isIn } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineWrite } from '../core/write.ts';
import { listHosts } from './hosts.ts';

export type { SiteHost };

const MAX_LABEL_NAMES = 1_000;

/** Replaces the stored hosts of a site. Only those that differ are written. */
export const setSiteHosts = defineWrite(
  async (transaction: Transaction, site: string, hosts: readonly SiteHost[]): Promise<void> => {
    const { query } = transaction;
    const stale = await storedFingerprints(transaction, site);
    const changed: SiteHost[] = [];
    for (const entry of hosts) {
      if (stale.get(entry.host) === fingerprint(JSON.stringify(entry.labels), entry.roles)) stale.delete(entry.host);
      else changed.push(entry);
    }
    if (stale.size === 0 && changed.length === 0) return;
    for (const table of ['site_host', 'host_role'] as const)
      await query
        .deleteFrom(table)
        .where('site', '=', site)
        .where(isIn(transaction, 'host', [...stale.keys()]))
        .execute();
    const hostRows = changed.map(({ host, labels }) => ({ site, host, labels: JSON.stringify(labels) }));
    const roleRows = changed.flatMap(({ host, roles }) => [...new Set(roles)].map((role) => ({ site, host, role })));
    await inChunks(hostRows, (chunk) => query.insertInto('site_host').values(chunk));
    await inChunks(roleRows, (chunk) => query.insertInto('host_role').values(chunk));
    transaction.updateCache((cache) => cache.setSite(site, hosts));
  },
);

const fingerprint = (labels: string, roles: readonly string[]): string =>
  labels + JSON.stringify([...new Set(roles)].sort());

/** Reads the tables, because the cache lacks the earlier writes of this transaction. */
async function storedFingerprints({ query }: Transaction, site: string): Promise<Map<string, string>> {
  const hosts = await query.selectFrom('site_host').select(['host', 'labels']).where('site', '=', site).execute();
  const roleRows = await query.selectFrom('host_role').select(['host', 'role']).where('site', '=', site).execute();
  const roles = Map.groupBy(roleRows, ({ host }) => host);
  return new Map(
    hosts.map(({ host, labels }) => [host, fingerprint(labels, roles.get(host)?.map(({ role }) => role) ?? [])]),
  );
}

export const siteHostsOf = ({ hosts }: Database, site: string): readonly SiteHost[] => [
  ...(hosts.sites.get(site)?.values() ?? []),
];

/** Returns the hosts of all sites, or just those in `only`, ordered by site. */
const hostsOfAllSites = ({ hosts }: Database, only?: readonly string[]): readonly SiteHost[] =>
  [...hosts.sites]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([, members]) => only?.flatMap((host) => members.get(host) ?? []) ?? [...members.values()]);

/** Returns each host's roles across all sites. `only` limits the result to those hosts. */
export function rolesOfHosts(database: Database, only?: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const merged = new Map<string, readonly string[]>();
  for (const { host, roles } of hostsOfAllSites(database, only)) {
    const others = merged.get(host);
    if (roles.length > 0) merged.set(host, others === undefined ? roles : [...new Set([...others, ...roles])].sort());
  }
  return merged;
}

/**
 * Returns the labels that sites assign to each host. They override the labels set at enrollment. `only` limits the
 * result to those hosts.
 */
export function labelsFromSites(
  database: Database,
  only?: readonly string[],
): ReadonlyMap<string, Readonly<Record<string, string>>> {
  const merged = new Map<string, Record<string, string>>();
  for (const { host, labels } of hostsOfAllSites(database, only)) merged.set(host, { ...merged.get(host), ...labels });
  return merged;
}

/** Returns the names of all host labels, whether set at enrollment or by a site. */
export function labelNames(database: Database): readonly string[] {
  const names = [...listHosts(database), ...hostsOfAllSites(database)].flatMap(({ labels }) => Object.keys(labels));
  return [...new Set(names)].sort().slice(0, MAX_LABEL_NAMES);
}

/** Returns the hosts of a site as of its last apply. */
export const hostsOfSite = (database: Database, site: string): readonly string[] =>
  siteHostsOf(database, site).map(({ host }) => host);
