import type { HostName, InstanceId, RunId } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** The automatic actions that are allowed for a host. */
export interface HostPolicy {
  /** Whether a site may add the host automatically, and remove it once it is revoked. */
  readonly automatic: boolean;
  /** The host is revoked once it has been offline for this long. */
  readonly expireAfterMs: number | null;
}

export const NO_POLICY: HostPolicy = { automatic: false, expireAfterMs: null };

/** Replaces a host's policy, so that a host that is enrolled again does not inherit one. */
export const setHostPolicy = defineWrite(
  (database: Database, host: HostName, { automatic, expireAfterMs }: HostPolicy): void => {
    database.run('DELETE FROM host_policy WHERE host = ?', host);
    if (automatic || expireAfterMs !== null)
      database.run('INSERT INTO host_policy VALUES (?, ?, ?)', host, Number(automatic), expireAfterMs);
  },
);

export const hasPolicy = (database: Database, host: HostName): boolean =>
  database.get('SELECT 1 FROM host_policy WHERE host = ?', host) !== undefined;

/** Keeps the applies that automatic changes build on from being pruned, although no instance may refer to them. */
export const keepAutomaticVersions = defineWrite((database: Database, site: string, runs: readonly RunId[]): void => {
  database.run('DELETE FROM automatic_version WHERE site = ?', site);
  for (const run of runs) database.run('INSERT INTO automatic_version VALUES (?, ?)', site, run);
});

export const automaticVersions = (database: Database): readonly { readonly site: string; readonly run: RunId }[] =>
  database.all('SELECT site, run FROM automatic_version ORDER BY rowid');

/** Returns the automatic hosts, including revoked ones, and when each last enrolled. */
export const automaticHosts = (database: Database): ReadonlyMap<HostName, number> =>
  new Map(
    database
      .all<{ host: HostName; enrolled: number }>(
        'SELECT host, enrolled FROM host_policy JOIN host ON name = host WHERE automatic = 1',
      )
      .map(({ host, enrolled }) => [host, enrolled]),
  );

export interface EphemeralHost {
  readonly host: HostName;
  /** Its labels as JSON. Hosts with the same labels are likely to share a network. */
  readonly group: string;
  readonly expireAfterMs: number;
  /** When it was last connected or enrolled, in epoch milliseconds. */
  readonly lastSeen: number;
}

export const ephemeralHosts = (database: Database): readonly EphemeralHost[] =>
  database.all(
    `SELECT host, labels AS "group", expire_after_ms AS expireAfterMs, max(enrolled, coalesce(last_seen, 0)) AS lastSeen
     FROM host_policy JOIN host ON name = host WHERE expire_after_ms IS NOT NULL AND revoked IS NULL ORDER BY host`,
  );

export interface EphemeralInstance {
  readonly site: string;
  readonly instance: InstanceId;
  readonly host: HostName;
  /** The run that first sent it to the host. */
  readonly run: RunId;
  readonly revoked: 0 | 1;
}

/** Returns what sites have put on ephemeral hosts, even if only in a failed run. */
export const ephemeralInstances = (database: Database): readonly EphemeralInstance[] =>
  database.all(
    `SELECT site, instance, run, name AS host, revoked IS NOT NULL AS revoked FROM instance_owner
     JOIN host ON name = substr(instance, instr(instance, '@') + 1)
     JOIN host_policy ON host_policy.host = name WHERE expire_after_ms IS NOT NULL`,
  );
