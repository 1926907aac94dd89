import type { HostName } from '@rolecall/protocol';
import type { Selectable } from 'kysely';
import type { Tables } from '../tables/tables.ts';
import type { Reader } from './reader.ts';

type Labels = Readonly<Record<string, string>>;

/** A host as recorded in the store. Times are in epoch milliseconds. */
export interface StoredHost {
  readonly name: HostName;
  /** Labels set at enrollment. Site labels override them (see `labelsFromSites`). */
  readonly labels: Labels;
  /** The source address of the host's route to the controller, as first reported. */
  readonly address: string | null;
  readonly lastSeen: number | null;
  readonly agent: string | null;
  readonly revoked: boolean;
}

/** A host's labels and roles according to the last applied site. */
export interface SiteHost {
  readonly host: HostName;
  readonly labels: Labels;
  /** Use names and role names. Fact queries match `role` against these. */
  readonly roles: readonly string[];
}

export type HostRow = Selectable<Tables['host']>;

/**
 * The committed hosts, labels and roles, which planning and access checks read for every host. Only the leader writes,
 * and every write to these tables updates the cache, so it is never stale.
 */
export class HostCache {
  readonly byName = new Map<string, { readonly host: StoredHost; readonly row: HostRow }>();
  readonly sealingKeys = new Map<string, string>();
  /** The id of each host's current identity. */
  readonly identities = new Map<string, string>();
  /** The hosts of each site, sorted by name. */
  readonly sites = new Map<string, ReadonlyMap<string, SiteHost>>();

  async load({ query }: Reader): Promise<void> {
    this.setHosts(await query.selectFrom('host').selectAll().execute());
    const keys = query.selectFrom('identity').select(['id', 'host', 'sealing_key']).where('superseded', 'is', null);
    for (const { id, host, sealing_key } of await keys.execute()) {
      this.sealingKeys.set(host, sealing_key);
      this.identities.set(host, id);
    }
    const keyOf = ({ site, host }: { site: string; host: string }): string => `${host} ${site}`;
    const roles = Map.groupBy(await query.selectFrom('host_role').selectAll().execute(), keyOf);
    const members = await query.selectFrom('site_host').selectAll().execute();
    for (const [site, rows] of Map.groupBy(members, (row) => row.site)) {
      const hosts = rows.map((row) => ({
        host: row.host as HostName,
        labels: JSON.parse(row.labels) as Labels,
        roles: (roles.get(keyOf(row)) ?? []).map(({ role }) => role),
      }));
      this.setSite(site, hosts);
    }
  }

  setHosts(rows: readonly HostRow[]): void {
    for (const row of rows) this.byName.set(row.name, { host: asHost(row), row });
  }

  setSite(site: string, hosts: readonly SiteHost[]): void {
    const sorted = hosts.toSorted((a, b) => (a.host < b.host ? -1 : 1));
    const entries = sorted.map(({ host, labels, roles }) => ({ host, labels, roles: [...new Set(roles)].sort() }));
    if (entries.length === 0) this.sites.delete(site);
    else this.sites.set(site, new Map(entries.map((entry) => [entry.host, entry])));
  }
}

const asHost = (row: HostRow): StoredHost => ({
  name: row.name as HostName,
  labels: JSON.parse(row.labels) as Labels,
  address: row.address,
  lastSeen: row.last_seen,
  agent: row.agent,
  revoked: row.revoked !== null,
});
