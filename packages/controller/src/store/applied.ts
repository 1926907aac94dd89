import type { InstanceId, Json, JsonObject, RunId, Sha256, UseName } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { Database } from './database.ts';
import { clearDrift } from './drift-results.ts';
import { forgetIdentities } from './identities.ts';
import { forgetOwner, noteOwner, onlyBegun } from './instance-owners.ts';
import { forgetJobs } from './jobs.ts';
import { clearWrites } from './partial-writes.ts';
import { forgetCluster } from './records.ts';
import { forgetMode } from './site-modes.ts';

/** One instance that is as a catalog wants it. */
export interface Applied {
  readonly site: string;
  readonly instance: InstanceId;
  readonly catalog: Sha256;
  /** What it waited for. */
  readonly after: readonly InstanceId[];
  /** What it gave; nothing where that was not asked, and then what it gave before still counts. */
  readonly output?: Json;
  /** What it has since its first start; left out, that stays as it was noted. */
  readonly frozen?: JsonObject;
  readonly run: RunId;
  /** The apply that introduced this version of the site, if it is known. */
  readonly version?: { readonly run: RunId; readonly bundle: Sha256 } | undefined;
}

export const noteApplied = (
  database: Database,
  { site, instance, catalog, after, output, frozen, run, version }: Applied,
): void => {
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
  noteOwner(database, { instance, site, run });
};

/** Nothing of this instance is on its host any longer, or it has another name now: any site may have one of that name. */
export const forgetApplied = (database: Database, site: string, instance: InstanceId): void => {
  forgetOwner(database, site, instance);
  clearWrites(database, site, instance);
  clearDrift(database, site, instance);
  database.run('DELETE FROM applied WHERE site = ? AND instance = ?', site, instance);
};

/** Nothing of it is left; with the last of its use goes what is remembered of the cluster, with the last of all the site's mode. */
export function forgetInstance(database: Database, site: string, instance: InstanceId): void {
  forgetApplied(database, site, instance);
  forgetIdentities(database, site, instance);
  const { use } = partsOfInstance(instance);
  if (!hasApplied(database, site, use)) {
    forgetCluster(database, site, use);
    forgetJobs(database, site, use);
  }
  if (appliedOf(database, site).size === 0) forgetMode(database, site);
}

/** The catalog that each instance of a site was last brought to. */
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
export const noteUnproven = (database: Database, site: string, instance: InstanceId): void => {
  database.run('UPDATE applied SET unproven = 1 WHERE site = ? AND instance = ?', site, instance);
};

/** Returns the instances whose last change, or first creation, began and did not succeed. */
export const unprovenOf = (database: Database, site: string): ReadonlySet<InstanceId> =>
  new Set(
    [
      ...database.all<{ instance: InstanceId }>('SELECT instance FROM applied WHERE site = ? AND unproven = 1', site),
      ...onlyBegun(database, site),
    ].map(({ instance }) => instance),
  );

/**
 * The catalogs that one instance was last brought to, of those sites whose last apply still declared it: a host that was away then has more than that.
 */
export const declaredCatalogs = (database: Database, instance: InstanceId): readonly Sha256[] => {
  const { use, host } = partsOfInstance(instance);
  return database
    .all<{ catalog: Sha256 }>(
      // A drill has a site of its own, of which no hosts are remembered.
      `SELECT catalog FROM applied WHERE instance = ? AND (
         EXISTS (SELECT 1 FROM host_role WHERE site = applied.site AND host = ? AND role = ?)
         OR NOT EXISTS (SELECT 1 FROM site_host WHERE site = applied.site)) ORDER BY site`,
      instance,
      host,
      use,
    )
    .map(({ catalog }) => catalog);
};

/** What every other site than this one brought its instances to. */
export const appliedByOthers = (
  database: Database,
  site: string,
): readonly Pick<Applied, 'site' | 'instance' | 'catalog'>[] =>
  database.all('SELECT site, instance, catalog FROM applied WHERE site <> ? ORDER BY instance', site);

/** What is applied on one host, with the run that brought it about. */
export const appliedOn = (database: Database, host: string): readonly Pick<Applied, 'site' | 'instance' | 'run'>[] =>
  database.all(
    `SELECT site, instance, run FROM applied WHERE substr(instance, instr(instance, '@') + 1) = ? ORDER BY site, instance`,
    host,
  );

/** The sites of which an instance of this name was applied. */
export const sitesWith = (database: Database, instance: InstanceId): readonly string[] =>
  database
    .all<{ site: string }>('SELECT site FROM applied WHERE instance = ? ORDER BY site', instance)
    .map(({ site }) => site);

/** What each instance of a site waited for when it was last applied; in the order of their names. */
export const appliedEdges = (database: Database, site: string): ReadonlyMap<InstanceId, readonly InstanceId[]> =>
  new Map(
    database
      .all<{ instance: InstanceId; after: string }>(
        'SELECT instance, after FROM applied WHERE site = ? ORDER BY instance',
        site,
      )
      .map(({ instance, after }) => [instance, JSON.parse(after) as InstanceId[]]),
  );

/** What one instance waited for when it was last applied; nothing for one that never was. */
export const appliedAfter = (database: Database, site: string, instance: InstanceId): readonly InstanceId[] =>
  JSON.parse(
    database.get<{ after: string }>('SELECT after FROM applied WHERE site = ? AND instance = ?', site, instance)
      ?.after ?? '[]',
  ) as InstanceId[];

/** What an instance gave when it was last applied; nothing where nobody knows. */
export const appliedOutput = (database: Database, site: string, instance: InstanceId): Json | undefined => {
  const row = database.get<{ output: string | null }>(
    'SELECT output FROM applied WHERE site = ? AND instance = ?',
    site,
    instance,
  );
  return typeof row?.output === 'string' ? (JSON.parse(row.output) as Json) : undefined;
};

/** What an instance has since its first start; nothing where that was never noted. */
export const appliedFrozen = (database: Database, site: string, instance: InstanceId): JsonObject | undefined => {
  const row = database.get<{ frozen: string | null }>(
    'SELECT frozen FROM applied WHERE site = ? AND instance = ?',
    site,
    instance,
  );
  return typeof row?.frozen === 'string' ? (JSON.parse(row.frozen) as JsonObject) : undefined;
};

/** Whether any instance of a use is left. */
export const hasApplied = (database: Database, site: string, use: UseName): boolean =>
  database.get(
    'SELECT 1 FROM applied WHERE site = ? AND instance > ? AND instance < ? LIMIT 1',
    site,
    `${use}@`,
    // The character after "@".
    `${use}A`,
  ) !== undefined;

/** What was applied to a site by runs that began after a time, in milliseconds since 1970. */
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
