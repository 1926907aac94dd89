import type { HostName } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
import { among } from './hosts.ts';

/** A host's labels and roles according to the last applied site. */
export interface SiteHost {
  readonly host: HostName;
  readonly labels: Readonly<Record<string, string>>;
  /** Use names and role names. Fact queries match `role` against these. */
  readonly roles: readonly string[];
}

/** Replaces the stored hosts of a site. */
export const setSiteHosts = defineWrite((database: Database, site: string, hosts: readonly SiteHost[]): void => {
  database.transaction(() => {
    database.run('DELETE FROM site_host WHERE site = ?', site);
    database.run('DELETE FROM host_role WHERE site = ?', site);
    for (const { host, labels, roles } of hosts) {
      database.run('INSERT INTO site_host (site, host, labels) VALUES (?, ?, ?)', site, host, JSON.stringify(labels));
      for (const role of new Set(roles)) {
        database.run('INSERT INTO host_role (site, host, role) VALUES (?, ?, ?)', site, host, role);
      }
    }
  });
});

export function siteHostsOf(database: Database, site: string): readonly SiteHost[] {
  const roles = Map.groupBy(
    database.all<{ host: string; role: string }>('SELECT host, role FROM host_role WHERE site = ?', site),
    ({ host }) => host,
  );
  return database
    .all<{ host: HostName; labels: string }>('SELECT host, labels FROM site_host WHERE site = ?', site)
    .map(({ host, labels }) => ({
      host,
      labels: JSON.parse(labels) as Record<string, string>,
      roles: (roles.get(host) ?? []).map(({ role }) => role),
    }));
}

/** Returns each host's roles across all sites. `only` limits the result to those hosts. */
export function rolesOfHosts(database: Database, only?: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const roles = new Map<string, string[]>();
  const { where, values } = among('host', only);
  const sql = `SELECT DISTINCT host, role FROM host_role ${where}`;
  for (const row of database.all<{ host: string; role: string }>(sql, ...values)) {
    const existing = roles.get(row.host);
    if (existing === undefined) roles.set(row.host, [row.role]);
    else existing.push(row.role);
  }
  return roles;
}

/**
 * Returns the labels that sites assign to each host. They override the labels set at enrollment. `only` limits the
 * result to those hosts.
 */
export function labelsFromSites(
  database: Database,
  only?: readonly string[],
): ReadonlyMap<string, Readonly<Record<string, string>>> {
  const labels = new Map<string, Record<string, string>>();
  const { where, values } = among('host', only);
  const sql = `SELECT host, labels FROM site_host ${where} ORDER BY site`;
  for (const row of database.all<{ host: string; labels: string }>(sql, ...values)) {
    labels.set(row.host, { ...labels.get(row.host), ...(JSON.parse(row.labels) as Record<string, string>) });
  }
  return labels;
}

/** Returns the names of all host labels, whether set at enrollment or by a site. */
export const labelNames = (database: Database): readonly string[] =>
  database
    .all<{ name: string }>(
      `SELECT DISTINCT key AS name FROM host, json_each(host.labels)
       UNION SELECT key FROM site_host, json_each(site_host.labels) ORDER BY name LIMIT 1000`,
    )
    .map(({ name }) => name);

/** Returns the hosts of a site as of its last apply. */
export const hostsOfSite = (database: Database, site: string): readonly string[] =>
  database.all<{ host: string }>('SELECT host FROM site_host WHERE site = ?', site).map(({ host }) => host);
