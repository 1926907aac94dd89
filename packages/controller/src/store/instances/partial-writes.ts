import type { HostName, InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import { sql } from 'kysely';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn, overwrite } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite, defineWrite } from '../core/write.ts';
import { addOwners } from './instance-owners.ts';
import { instanceKey, matchInstances } from './instance-rows.ts';

/** A write by a run that has not succeeded for the instance, so the applied catalog does not describe it. */
export interface PartialWrite {
  readonly site: string;
  readonly instance: InstanceId;
  /** `KIND:KEY`, or `anyResource(run)` until the host has reported the end of its work. */
  readonly resource: string;
  /** 0 if the write failed or was not confirmed: the resource may be in its earlier state or in the new one. */
  readonly done: 0 | 1;
  /** The catalog that describes the new state. Null if the run removes the instance. */
  readonly catalog: Sha256 | null;
  readonly run: RunId;
}

type Key = Pick<PartialWrite, 'site' | 'instance' | 'run'>;

export const anyResource = (run: RunId): string => `*${run}`;
export const isAnyResource = (resource: string): boolean => resource.startsWith('*');

const selectWrites = ({ query }: Reader, site: string) =>
  query
    .selectFrom('partial_write')
    .selectAll()
    .where('site', '=', site)
    .orderBy('instance')
    .orderBy('resource')
    .orderBy('done');

const writeRows = defineLookup(
  (reader, instances, site) => selectWrites(reader, site).where(isIn(reader, 'instance', instances)),
  ({ instance }) => instance,
);

const savedRows = defineLookup(
  (reader, instances, run) =>
    reader.query
      .selectFrom('partial_write_before')
      .select(['instance', 'resource', 'done', 'catalog', 'written_by as run'])
      .where('partial_write_before.run', '=', run as RunId)
      .where(isIn(reader, 'instance', instances)),
  ({ instance }) => instance,
);

export const partialWrites = (reader: Reader, site: string, instance?: InstanceId): Promise<readonly PartialWrite[]> =>
  instance === undefined ? selectWrites(reader, site).execute() : writeRows(reader, instance, site);

/** Returns the catalogs that failed runs have partly applied on a host, in any site. */
export async function unfinishedCatalogsOn({ query }: Reader, host: HostName) {
  const rows = await query
    .selectFrom('partial_write')
    .select(['site', 'instance', 'catalog'])
    .distinct()
    .where('instance', 'like', `%@${host}` as InstanceId)
    .execute();
  return rows.flatMap(({ catalog, ...row }) => (catalog === null ? [] : { ...row, catalog }));
}

/**
 * Records that a catalog was sent to its host, and saves the earlier partial writes in case this run is rolled back.
 */
export const beginWrites = defineBulkWrite(
  { key: ({ instance }: Omit<PartialWrite, 'resource' | 'done'>) => instanceKey(instance) },
  async (transaction, calls) => {
    const earlier = calls.map(async ([{ site, instance, run }]) =>
      (await writeRows(transaction, instance, site))
        .filter((write) => write.run !== run)
        .map(({ site: _, ...write }) => ({ ...write, run, written_by: write.run })),
    );
    await inChunks((await Promise.all(earlier)).flat(), (chunk) =>
      transaction.query
        .insertInto('partial_write_before')
        .values(chunk)
        .onConflict((conflict) => conflict.doNothing()),
    );
    await putWrites(
      transaction,
      calls.map(([write]) => ({ ...write, resource: anyResource(write.run), done: 0 })),
    );
  },
);

export const recordWrite = defineBulkWrite(
  { key: ({ instance }: PartialWrite) => instanceKey(instance), repeats: true },
  async (transaction, calls) => {
    const latest = new Map<string, PartialWrite>();
    for (const [write] of calls) {
      const key = `${write.site} ${write.instance} ${write.resource}`;
      if (write.done === 1) latest.delete(`0 ${key}`);
      latest.set(`${write.done} ${key}`, write);
    }
    const writes = [...latest.values()];
    await dropUnconfirmed(
      transaction,
      writes.filter(({ done }) => done === 1),
    );
    await putWrites(transaction, writes);
  },
);

/** Records that the host has reported all of its writes. */
export const endWrites = defineBulkWrite({ key: ({ instance }: Key) => instanceKey(instance) }, (transaction, calls) =>
  dropUnconfirmed(
    transaction,
    calls.map(([key]) => ({ ...key, resource: anyResource(key.run) })),
  ),
);

async function putWrites({ query }: Transaction, writes: readonly PartialWrite[]): Promise<void> {
  const rows = writes.map(({ site, instance, resource, done, catalog, run }) => ({
    site,
    instance,
    resource,
    done,
    catalog,
    run,
  }));
  await inChunks(rows, (chunk) =>
    query
      .insertInto('partial_write')
      .values(chunk)
      .onConflict(overwrite(['site', 'instance', 'resource', 'done'], ['catalog', 'run'])),
  );
}

async function dropUnconfirmed(
  transaction: Transaction,
  writes: readonly Pick<PartialWrite, 'site' | 'instance' | 'resource'>[],
): Promise<void> {
  const names = writes.map(({ site, instance, resource }) => `${site} ${instance} ${resource}`.toWellFormed());
  for (const matches of matchInstances(transaction, writes))
    await transaction.query
      .deleteFrom('partial_write')
      .where(matches)
      .where('done', '=', 0)
      .where(isIn(transaction, sql`(site || ' ' || instance || ' ' || resource)`, names))
      .execute();
}

/** Returns the catalog from which an earlier failed run wrote the resource before `run` began, if any. */
export async function writtenBefore(
  reader: Reader,
  { instance, run }: Key,
  resource: string,
): Promise<Pick<PartialWrite, 'catalog'> | undefined> {
  const write = (await savedRows(reader, instance, run)).find((row) => row.resource === resource && row.done === 1);
  return write && { catalog: write.catalog };
}

const byInstance = (rows: readonly Pick<PartialWrite, 'instance' | 'run'>[]): ReadonlyMap<InstanceId, RunId> =>
  new Map(rows.map(({ instance, run }) => [instance, run]));

/** Returns the latest run that left partial writes on each of a site's instances. */
export const lastWriters = async ({ query }: Reader, site: string): Promise<ReadonlyMap<InstanceId, RunId>> =>
  byInstance(
    await query
      .selectFrom('partial_write')
      .innerJoin('run', 'run.id', 'partial_write.run')
      .select(['instance', 'id as run'])
      .where('partial_write.site', '=', site)
      .orderBy('started')
      .orderBy('id')
      .orderBy('instance')
      .execute(),
  );

/** Like `lastWriters`, at the time when `run` began. */
export const writersBefore = async ({ query }: Reader, run: RunId): Promise<ReadonlyMap<InstanceId, RunId>> =>
  byInstance(
    await query
      .selectFrom('partial_write_before')
      .innerJoin('run', 'run.id', 'written_by')
      .select(['instance', 'id as run'])
      .where('partial_write_before.run', '=', run)
      .orderBy('started')
      .orderBy('id')
      .orderBy('instance')
      .execute(),
  );

/** Restores the partial writes that the instance had before `run`. Call it when `run` is rolled back. */
export const restoreWrites = defineBulkWrite(
  { key: ({ instance }: Key) => instanceKey(instance) },
  async (transaction, calls) => {
    const saved = await Promise.all(
      calls.map(async ([key]) => ({ ...key, writes: await savedRows(transaction, key.instance, key.run) })),
    );
    await putWrites(
      transaction,
      saved.flatMap(({ site, writes }) => writes.map((write) => ({ ...write, site }))),
    );
    await addOwners(
      transaction,
      saved.filter(({ writes }) => writes.length > 0),
    );
  },
);

/** Records that the host has returned these resources to their state from before `run`. */
export const revertWrites = defineWrite(
  async (transaction: Transaction, { site, instance, run }: Key, resources: readonly string[]): Promise<void> => {
    await transaction.query
      .deleteFrom('partial_write')
      .where(({ and }) => and({ site, instance, run }))
      .where(isIn(transaction, 'resource', resources))
      .execute();
    const earlier = (await savedRows(transaction, instance, run)).filter(({ resource }) =>
      resources.includes(resource),
    );
    await putWrites(
      transaction,
      earlier.map((write) => ({ ...write, site })),
    );
  },
);
