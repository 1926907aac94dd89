import type { InstanceId, Json, JsonObject, RunId, Sha256, UseName } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { type Selectable, sql } from 'kysely';
import { jsonOrNull, parseColumn, roundDown } from '../core/column-values.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { excluded, hostOfInstance, inChunks, isIn, textBefore } from '../core/sql.ts';
import { defineStatement, hasRows, pluck } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { applyWrite, applyWrites, defineBulkWrite } from '../core/write.ts';
import { addOwners, unappliedOwners } from '../instances/instance-owners.ts';
import { deleteInstanceRows, instanceKey, matchInstances, type SiteInstance } from '../instances/instance-rows.ts';
import type { Tables } from '../tables/tables.ts';
import { forgetCluster } from './cluster-records.ts';
import { forgetJobs } from './jobs.ts';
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
}

export const noteApplied = defineBulkWrite(
  { key: ({ instance }: Applied) => instanceKey(instance), scope: (_: Applied) => 'applied' },
  async (transaction, calls) => {
    const rows = calls.map(([{ site, instance, catalog, after, output, frozen, run }]) => ({
      site,
      instance,
      catalog,
      after: JSON.stringify(after),
      output: jsonOrNull(output),
      frozen: jsonOrNull(frozen),
      run,
    }));
    await inChunks(rows, (chunk) =>
      transaction.query
        .insertInto('applied')
        .values(chunk)
        .onConflict((conflict) =>
          conflict.columns(['site', 'instance']).doUpdateSet({
            ...excluded('catalog', 'after', 'run'),
            output: sql`coalesce(excluded.output, applied.output)`,
            frozen: sql`coalesce(excluded.frozen, applied.frozen)`,
            unproven: 0,
            mismatch: 0,
          }),
        ),
    );
    await deleteInstanceRows(transaction, ['partial_write', 'drift_result'], rows);
    await addOwners(transaction, rows);
  },
);

/** Replaces an instance's catalog without any change on its host. */
export const replaceCatalog = defineStatement(({ query }: Transaction, key: SiteInstance, catalog: Sha256) =>
  query
    .updateTable('applied')
    .set({ catalog })
    .where(({ and }) => and(key)),
);

const BY_INSTANCE = { key: (_site: string, instance: InstanceId) => instanceKey(instance) };

const STATE_TABLES = ['instance_owner', 'instance_version', 'partial_write', 'drift_result', 'applied'] as const;

const instancesOf = (calls: readonly (readonly [string, InstanceId])[]): SiteInstance[] =>
  calls.map(([site, instance]) => ({ site, instance }));

/** Deletes the applied state of a removed or renamed instance, which frees its name for any site. */
export const forgetApplied = defineBulkWrite(BY_INSTANCE, (transaction, calls) =>
  deleteInstanceRows(transaction, STATE_TABLES, instancesOf(calls)),
);

/**
 * Deletes all records of a removed instance. The cluster and job records go with a use's last instance, and the mode
 * with the site's last.
 */
export const forgetInstance = defineBulkWrite(
  { ...BY_INSTANCE, scope: (_site: string, _instance: InstanceId) => 'applied' },
  async (transaction, calls) => {
    const instances = instancesOf(calls);
    await deleteInstanceRows(transaction, [...STATE_TABLES, 'identity_file'], instances);
    for (const [site, removed] of Map.groupBy(instances, (member) => member.site)) {
      for (const use of new Set(removed.map(({ instance }) => partsOfInstance(instance).use)))
        if (!(await hasApplied(transaction, site, use)))
          await applyWrites(transaction, [forgetCluster(site, use), forgetJobs(site, use)]);
      if (!(await hasRows(appliedIn(transaction, site).select('instance'))))
        await applyWrite(transaction, forgetMode(site));
    }
  },
);

const appliedIn = ({ query }: Reader, site: string) =>
  query.selectFrom('applied').where('site', '=', site).orderBy('instance');

/** Each column has its own lookup, because outputs and dependency lists can be large. */
function defineColumnLookup<Column extends 'catalog' | 'after' | 'output' | 'frozen'>(column: Column) {
  type Value = Selectable<Tables['applied']>[Column];
  const lookup = defineLookup(
    (reader, instances, site) =>
      appliedIn(reader, site)
        .select(['instance', sql.ref<unknown>(column).as('value')])
        .where(isIn(reader, 'instance', instances)),
    ({ instance }) => instance,
  );
  return async (reader: Reader, site: string, instance: InstanceId): Promise<Value | undefined> =>
    (await lookup(reader, instance, site))[0]?.value as Value | undefined;
}

/** Returns the last applied catalog of each instance of a site. */
export async function appliedOf(reader: Reader, site: string): Promise<ReadonlyMap<InstanceId, Sha256>> {
  const rows = await appliedIn(reader, site).select(['instance', 'catalog']).execute();
  return new Map(rows.map(({ instance, catalog }) => [instance, catalog]));
}

export const appliedCatalog = defineColumnLookup('catalog');

/** Records that a change which may take the instance down has begun. `noteApplied` clears the mark. */
export const recordUnproven = defineBulkWrite(BY_INSTANCE, async (transaction, calls) => {
  for (const matches of matchInstances(transaction, instancesOf(calls)))
    await transaction.query.updateTable('applied').set({ unproven: 1 }).where(matches).execute();
});

/** Returns the instances whose last change or initial creation started but did not succeed. */
export async function unprovenOf(reader: Reader, site: string): Promise<ReadonlySet<InstanceId>> {
  const changing = appliedIn(reader, site).select('instance').where('unproven', '=', 1);
  return new Set(
    await pluck('instance', changing.unionAll(unappliedOwners(reader).select('instance').where('site', '=', site))),
  );
}

const rowsInAllSites = defineLookup(
  (reader, instances) =>
    reader.query
      .selectFrom('applied')
      .select(['site', 'instance', 'catalog'])
      .select(({ or, not, exists, selectFrom }) =>
        or([
          exists(
            selectFrom('host_role')
              .select('host')
              .whereRef('site', '=', 'applied.site')
              .where('host', '=', hostOfInstance(reader))
              .where('role', '=', textBefore(reader, 'instance', '@')),
          ),
          // A drill has its own site, for which no hosts are recorded.
          not(exists(selectFrom('site_host').select('host').whereRef('site', '=', 'applied.site'))),
        ]).as('isDeclared'),
      )
      .where(isIn(reader, 'instance', instances))
      .orderBy('site'),
  ({ instance }) => instance,
);

/**
 * Returns an instance's applied catalogs, from the sites whose last apply still declared it. A host that was offline
 * during that apply may still have undeclared instances.
 */
export const declaredCatalogs = async (reader: Reader, instance: InstanceId): Promise<readonly Sha256[]> =>
  (await rowsInAllSites(reader, instance)).filter(({ isDeclared }) => isDeclared).map(({ catalog }) => catalog);

/** Returns the applied instances of all other sites. */
export const appliedByOthers = (
  { query }: Reader,
  site: string,
): Promise<readonly Pick<Applied, 'site' | 'instance' | 'catalog'>[]> =>
  query
    .selectFrom('applied')
    .select(['site', 'instance', 'catalog'])
    .where('site', '<>', site)
    .orderBy('instance')
    .orderBy('site')
    .execute();

export const appliedRowsOn = defineLookup(
  (reader, hosts) =>
    reader.query
      .selectFrom('applied')
      .select(['site', 'instance', 'run', 'catalog'])
      .where(isIn(reader, hostOfInstance(reader), hosts))
      .orderBy('site')
      .orderBy('instance'),
  ({ instance }) => partsOfInstance(instance).host,
);

/** Returns the instances applied on a host, with the run that applied each. */
export const appliedOn = async (
  reader: Reader,
  host: string,
): Promise<readonly Pick<Applied, 'site' | 'instance' | 'run'>[]> =>
  (await appliedRowsOn(reader, host)).map(({ site, instance, run }) => ({ site, instance, run }));

/** Returns the sites in which an instance with this name is applied. */
export const sitesWith = async (reader: Reader, instance: InstanceId): Promise<readonly string[]> =>
  (await rowsInAllSites(reader, instance)).map(({ site }) => site);

/** Returns each instance's dependencies as of its last apply, sorted by instance. */
export async function appliedEdges(
  reader: Reader,
  site: string,
): Promise<ReadonlyMap<InstanceId, readonly InstanceId[]>> {
  const rows = await appliedIn(reader, site).select(['instance', 'after']).execute();
  return new Map(rows.map(({ instance, after }) => [instance, JSON.parse(after) as InstanceId[]]));
}

const afterColumn = defineColumnLookup('after');

/** Returns an instance's dependencies as of its last apply. Empty if it was never applied. */
export const appliedAfter = async (
  reader: Reader,
  site: string,
  instance: InstanceId,
): Promise<readonly InstanceId[]> => parseColumn<InstanceId[]>(await afterColumn(reader, site, instance)) ?? [];

const outputColumn = defineColumnLookup('output');

/** Returns an instance's output from its last apply, if one was recorded. */
export const appliedOutput = async (reader: Reader, site: string, instance: InstanceId): Promise<Json | undefined> =>
  parseColumn<Json>(await outputColumn(reader, site, instance));

const frozenColumn = defineColumnLookup('frozen');

/** Returns an instance's frozen settings, if any were recorded. */
export const appliedFrozen = async (
  reader: Reader,
  site: string,
  instance: InstanceId,
): Promise<JsonObject | undefined> => parseColumn<JsonObject>(await frozenColumn(reader, site, instance));

/** Whether any instance of a use is applied. */
export const hasApplied = (reader: Reader, site: string, use: UseName): Promise<boolean> =>
  hasRows(
    appliedIn(reader, site)
      .select('instance')
      .where('instance', '>', `${use}@` as InstanceId)
      // The character after "@".
      .where('instance', '<', `${use}A` as InstanceId),
  );

/** Returns the instances applied by runs that started after `since`, in milliseconds since the epoch. */
export const appliedSince = (
  { query }: Reader,
  site: string,
  since: number,
): Promise<readonly (Pick<Applied, 'instance' | 'catalog' | 'run'> & { readonly operator: string })[]> =>
  query
    .selectFrom('applied')
    .innerJoin('run', 'run.id', 'applied.run')
    .select(['instance', 'catalog', 'applied.run', 'operator'])
    .where('applied.site', '=', site)
    .where('started', '>', roundDown(since))
    .orderBy('instance')
    .execute();

/** Forgets the frozen settings of all instances, which may contain the addresses of lost hosts. */
export const forgetFrozen = defineStatement(({ query }: Transaction) =>
  query.updateTable('applied').set({ frozen: null }),
);
