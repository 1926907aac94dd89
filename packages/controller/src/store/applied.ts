import type { InstanceId, Json, JsonObject, RunId, Sha256, UseName } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { forgetCluster } from './cluster-records.ts';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
import { clearDrift } from './drift-results.ts';
import { forgetIdentities } from './identities.ts';
import { forgetOwner, recordInstanceOwner, unappliedInstances } from './instance-owners.ts';
import { forgetJobs } from './jobs.ts';
import { clearWrites } from './partial-writes.ts';
import { forgetMode } from './site-modes.ts';

/** An instance whose catalog was applied successfully. */
export interface Applied {
  readonly site: string;
  readonly instance: InstanceId;
  readonly catalog: Sha256;
  /** Its dependencies. */
  readonly after: readonly InstanceId[];
  /** Its output. If omitted, the previous output is kept. */
  readonly output?: Json;
  /** Settings fixed at its first start. If omitted, the stored ones are kept. */
  readonly frozen?: JsonObject;
  readonly run: RunId;
  /** The apply that introduced this version of the site, if it is known. */
  readonly version?: { readonly run: RunId; readonly bundle: Sha256 } | undefined;
}

export const noteApplied = defineWrite(
  (database: Database, { site, instance, catalog, after, output, frozen, run, version }: Applied): void => {
    database.run(
      `INSERT INTO applied (site, instance, catalog, after, output, frozen, run, source_run, bundle)
       VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
       ON CONFLICT (site, instance) DO UPDATE SET catalog = excluded.catalog, after = excluded.after,
         output = coalesce(excluded.output, output), frozen = coalesce(excluded.frozen, frozen), run = excluded.run,
         source_run = excluded.source_run, bundle = excluded.bundle, unproven = 0, mismatch = 0`,
      site,
      instance,
      catalog,
      JSON.stringify(after),
      output === undefined ? null : JSON.stringify(output),
      frozen === undefined ? null : JSON.stringify(frozen),
      run,
      version?.run ?? null,
      version?.bundle ?? null,
    );
    clearWrites(database, site, instance);
    clearDrift(database, site, instance);
    recordInstanceOwner({ instance, site, run }).applyTo(database);
  },
);

/** Deletes the applied state of a removed or renamed instance, which frees its name for any site. */
export const forgetApplied = defineWrite((database: Database, site: string, instance: InstanceId): void => {
  forgetOwner(database, site, instance);
  clearWrites(database, site, instance);
  clearDrift(database, site, instance);
  database.run('DELETE FROM applied WHERE site = ? AND instance = ?', site, instance);
});

/**
 * Deletes all records of a removed instance. The cluster and job records go with a use's last instance, and the mode
 * with the site's last.
 */
export const forgetInstance = defineWrite((database: Database, site: string, instance: InstanceId): void => {
  forgetApplied(site, instance).applyTo(database);
  forgetIdentities(database, site, instance);
  const { use } = partsOfInstance(instance);
  if (!hasApplied(database, site, use)) {
    forgetCluster(site, use).applyTo(database);
    forgetJobs(database, site, use);
  }
  if (appliedOf(database, site).size === 0) forgetMode(database, site);
});

/** Returns the last applied catalog of each instance of a site. */
export const appliedOf = (database: Database, site: string): ReadonlyMap<InstanceId, Sha256> =>
  new Map(
    database
      .all<{ instance: InstanceId; catalog: Sha256 }>('SELECT instance, catalog FROM applied WHERE site = ?', site)
      .map(({ instance, catalog }) => [instance, catalog]),
  );

export const appliedCatalog = (database: Database, site: string, instance: InstanceId): Sha256 | undefined =>
  database.get<{ catalog: Sha256 }>('SELECT catalog FROM applied WHERE site = ? AND instance = ?', site, instance)
    ?.catalog;

export type AppliedMember = Pick<Applied, 'instance' | 'catalog' | 'run'> & { readonly unproven: 0 | 1 };

/** Returns every applied instance of a site, with the run that last applied it. */
export const appliedMembers = (database: Database, site: string): readonly AppliedMember[] =>
  database.all('SELECT instance, catalog, run, unproven FROM applied WHERE site = ? ORDER BY instance', site);

/** Records that a change which may take the instance down has begun. `noteApplied` clears the mark. */
export const recordUnproven = defineWrite((database: Database, site: string, instance: InstanceId): void => {
  database.run('UPDATE applied SET unproven = 1 WHERE site = ? AND instance = ?', site, instance);
});

/** Returns the instances whose last change or initial creation started but did not succeed. */
export const unprovenOf = (database: Database, site: string): ReadonlySet<InstanceId> =>
  new Set(
    [
      ...database.all<{ instance: InstanceId }>('SELECT instance FROM applied WHERE site = ? AND unproven = 1', site),
      ...unappliedInstances(database, site),
    ].map(({ instance }) => instance),
  );

/**
 * Returns an instance's applied catalogs, from the sites whose last apply still declared it. A host that was offline
 * during that apply may still have undeclared instances.
 */
export const declaredCatalogs = (database: Database, instance: InstanceId): readonly Sha256[] => {
  const { use, host } = partsOfInstance(instance);
  return database
    .all<{ catalog: Sha256 }>(
      // A drill has its own site, for which no hosts are recorded.
      `SELECT catalog FROM applied WHERE instance = ? AND (
         EXISTS (SELECT 1 FROM host_role WHERE site = applied.site AND host = ? AND role = ?)
         OR NOT EXISTS (SELECT 1 FROM site_host WHERE site = applied.site)) ORDER BY site`,
      instance,
      host,
      use,
    )
    .map(({ catalog }) => catalog);
};

/** Returns the applied instances of all other sites. */
export const appliedByOthers = (
  database: Database,
  site: string,
): readonly Pick<Applied, 'site' | 'instance' | 'catalog'>[] =>
  database.all('SELECT site, instance, catalog FROM applied WHERE site <> ? ORDER BY instance', site);

/** Returns the instances applied on a host, with the run that applied each. */
export const appliedOn = (database: Database, host: string): readonly Pick<Applied, 'site' | 'instance' | 'run'>[] =>
  database.all(
    `SELECT site, instance, run FROM applied WHERE substr(instance, instr(instance, '@') + 1) = ? ORDER BY site, instance`,
    host,
  );

/** Returns the sites in which an instance with this name is applied. */
export const sitesWith = (database: Database, instance: InstanceId): readonly string[] =>
  database
    .all<{ site: string }>('SELECT site FROM applied WHERE instance = ? ORDER BY site', instance)
    .map(({ site }) => site);

/** Returns each instance's dependencies as of its last apply, sorted by instance. */
export const appliedEdges = (database: Database, site: string): ReadonlyMap<InstanceId, readonly InstanceId[]> =>
  new Map(
    database
      .all<{ instance: InstanceId; after: string }>(
        'SELECT instance, after FROM applied WHERE site = ? ORDER BY instance',
        site,
      )
      .map(({ instance, after }) => [instance, JSON.parse(after) as InstanceId[]]),
  );

/** Returns an instance's dependencies as of its last apply. Empty if it was never applied. */
export const appliedAfter = (database: Database, site: string, instance: InstanceId): readonly InstanceId[] =>
  JSON.parse(
    database.get<{ after: string }>('SELECT after FROM applied WHERE site = ? AND instance = ?', site, instance)
      ?.after ?? '[]',
  ) as InstanceId[];

/** Returns an instance's output from its last apply, if one was recorded. */
export const appliedOutput = (database: Database, site: string, instance: InstanceId): Json | undefined => {
  const row = database.get<{ output: string | null }>(
    'SELECT output FROM applied WHERE site = ? AND instance = ?',
    site,
    instance,
  );
  return typeof row?.output === 'string' ? (JSON.parse(row.output) as Json) : undefined;
};

/** Returns an instance's frozen settings, if any were recorded. */
export const appliedFrozen = (database: Database, site: string, instance: InstanceId): JsonObject | undefined => {
  const row = database.get<{ frozen: string | null }>(
    'SELECT frozen FROM applied WHERE site = ? AND instance = ?',
    site,
    instance,
  );
  return typeof row?.frozen === 'string' ? (JSON.parse(row.frozen) as JsonObject) : undefined;
};

/** Whether any instance of a use is applied. */
export const hasApplied = (database: Database, site: string, use: UseName): boolean =>
  database.get(
    'SELECT 1 FROM applied WHERE site = ? AND instance > ? AND instance < ? LIMIT 1',
    site,
    `${use}@`,
    // The character after "@".
    `${use}A`,
  ) !== undefined;

/** Returns the instances applied by runs that started after `since`, in milliseconds since the epoch. */
export const appliedSince = (
  database: Database,
  site: string,
  since: number,
): readonly (Pick<Applied, 'instance' | 'catalog' | 'run'> & { readonly operator: string })[] =>
  database.all(
    `SELECT instance, catalog, applied.run AS run, operator FROM applied JOIN run ON run.id = applied.run
     WHERE applied.site = ? AND started > ? ORDER BY instance`,
    ...[site, since],
  );
