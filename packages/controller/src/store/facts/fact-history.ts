import { createHash } from 'node:crypto';
import type { HostName, Json } from '@rolecall/protocol';
import { type RawBuilder, type SqlBool, sql } from 'kysely';
import { roundDown } from '../core/column-values.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn, lastOfEach } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineWrite } from '../core/write.ts';
import type { FactChange } from '../fact-values/difference.ts';
import { packageIn } from '../fact-values/paths.ts';
import type { Span } from '../hosts/connection-events.ts';
import { adjustShares, BOUNDS, type Bounds, HOST_BYTES, trimHistory, trimHostHistory } from './fact-retention.ts';

/** Measured per-row overhead in bytes, including indexes. */
const DIFFERENCE_BYTES = 100;
const CHANGE_BYTES = 20;

/** A fact change and the time the controller received it, in epoch milliseconds. */
export interface StoredChange extends FactChange {
  readonly at: number;
  /** Increasing batch id, shared by changes that arrived together. */
  readonly together: number;
}

/**
 * Records fact changes, with at most one report per host. Call it in the transaction that stores the new facts.
 * `bounds` is for tests.
 */
export async function recordFactChanges(
  transaction: Transaction,
  reports: readonly { readonly host: HostName; readonly changes: readonly FactChange[] }[],
  bounds: Bounds = BOUNDS,
): Promise<void> {
  const { query } = transaction;
  const differences = reports.flatMap(({ host, changes }) =>
    changes.length === 0 ? [] : { host, ...encode(changes) },
  );
  if (differences.length === 0) return;
  const { ids, added } = await ensureDifferences(transaction, lastOfEach(differences, keyOf));
  const rows = differences.map((difference) => ({
    host: difference.host,
    at: Date.now(),
    difference: ids.get(keyOf(difference)) as number,
    // A shared diff counts toward the first host that reports it.
    bytes: HOST_BYTES + (added.delete(keyOf(difference)) ? difference.bytes : 0),
  }));
  await inChunks(rows, (chunk) => query.insertInto('host_difference').values(chunk));
  const total = rows.reduce((sum, { bytes }) => sum + bytes, 0);
  await query
    .updateTable('fact_history')
    .set((eb) => ({ bytes: eb('bytes', '+', total) }))
    .execute();
  const shares = rows.map(({ host, bytes }) => ({ host, bytes, whole_since: 0 }));
  for (const { host, bytes } of await adjustShares(transaction, shares))
    if (bytes > bounds.maxHostBytes) await trimHostHistory(transaction, host, bytes - bounds.maxHostBytes);
  await trimHistory(transaction, bounds);
}

export const dropOldChanges = defineWrite(trimHistory);

interface Difference {
  readonly digest: Uint8Array;
  readonly bytes: number;
  readonly rows: readonly Omit<ChangeRow, 'id' | 'at'>[];
}

const toJsonText = (value: Json | undefined): string | null => (value === undefined ? null : JSON.stringify(value));
const keyOf = ({ digest }: Pick<Difference, 'digest'>): string => Buffer.from(digest).toString('hex');

function encode(changes: readonly FactChange[]): Difference {
  const rows = changes.map(({ path, stood = null, stands = null, before, after }) => ({
    path,
    stood,
    stands,
    before: toJsonText(before),
    after: toJsonText(after),
  }));
  const json = JSON.stringify(
    rows.map(({ path, stood, stands, before, after }) => [path, stood, stands, before, after]),
  );
  const bytes = DIFFERENCE_BYTES + rows.length * CHANGE_BYTES + Buffer.byteLength(json);
  return { digest: createHash('sha256').update(json).digest(), bytes, rows };
}

/** Stores the diffs that are new. Returns the ids of all of them by `keyOf`, and the keys of the new ones. */
async function ensureDifferences(
  { query }: Transaction,
  differences: readonly Difference[],
): Promise<{ readonly ids: ReadonlyMap<string, number>; readonly added: Set<string> }> {
  const known = await inChunks(
    differences.map(({ digest }) => digest),
    (digests) => query.selectFrom('fact_difference').selectAll().where('digest', 'in', digests),
  );
  const ids = new Map(known.map((row) => [keyOf(row), row.id]));
  const missing = differences.filter((difference) => !ids.has(keyOf(difference)));
  const added = await inChunks(
    missing.map(({ digest, bytes }) => ({ digest, bytes })),
    (chunk) => query.insertInto('fact_difference').values(chunk).returningAll(),
  );
  for (const row of added) ids.set(keyOf(row), row.id);
  const changes = missing.flatMap((entry) => {
    const difference = ids.get(keyOf(entry)) as number;
    return entry.rows.map((row, number) => ({ ...row, difference, number }));
  });
  await inChunks(changes, (chunk) => query.insertInto('fact_change').values(chunk));
  return { ids, added: new Set(added.map(keyOf)) };
}

const hostStarts = defineLookup(
  (reader, hosts) =>
    reader.query
      .selectFrom('host_history')
      .select(['host', 'whole_since'])
      .where(isIn(reader, 'host', hosts)),
  ({ host }) => host,
);

const fleetStarts = defineLookup(
  ({ query }) => query.selectFrom('fact_history').select('whole_since'),
  () => '',
);

/** Returns the time since which the host's history is complete, in epoch milliseconds. */
export async function historyCompleteSince(reader: Reader, host: string): Promise<number> {
  const rows = await Promise.all([fleetStarts(reader, ''), hostStarts(reader, host)]);
  return Math.max(0, ...rows.flat().map((row) => row.whole_since));
}

interface ChangeRow {
  readonly id: number;
  readonly at: number;
  readonly path: string;
  readonly stood: number | null;
  readonly stands: number | null;
  readonly before: string | null;
  readonly after: string | null;
}

const asChange = ({ id, at, path, stood, stands, before, after }: ChangeRow): StoredChange => ({
  at,
  together: id,
  path,
  ...(stood === null ? {} : { stood }),
  ...(stands === null ? {} : { stands }),
  ...(before === null ? {} : { before: JSON.parse(before) as Json }),
  ...(after === null ? {} : { after: JSON.parse(after) as Json }),
});

/** Filter for fact changes. */
export interface FactChangeFilter {
  /** Exclusive start, in epoch milliseconds. */
  readonly after: number;
  /** Inclusive end. */
  readonly until?: number | undefined;
  /** Matches changes to this path, its descendants and its ancestors. Matches all paths if omitted. */
  readonly path?: string | undefined;
  /** Maximum number of changes, newest first. */
  readonly most?: number;
}

/** Returns a host's fact changes, newest first. */
export const changesOf = async (
  reader: Reader,
  host: string,
  filter: FactChangeFilter,
): Promise<readonly StoredChange[]> => (await changesByHost(reader, [host], filter)).get(host) ?? [];

/** Like `changesOf`, for several hosts. `most` limits the total. */
export async function changesByHost(
  reader: Reader,
  hosts: readonly string[],
  { after, until, path, most }: FactChangeFilter,
): Promise<ReadonlyMap<string, readonly StoredChange[]>> {
  let select = reader.query
    .selectFrom('host_difference')
    .innerJoin('fact_change', 'fact_change.difference', 'host_difference.difference')
    .select(['host', 'id', 'at', 'path', 'stood', 'stands', 'before', 'after'])
    .where(isIn(reader, 'host', hosts))
    .where('at', '>', roundDown(after))
    .orderBy('id', 'desc')
    .orderBy('path')
    .orderBy('number');
  if (until !== undefined) select = select.where('at', '<=', roundDown(until));
  if (path !== undefined) select = select.where(pathCondition(reader, path));
  if (most !== undefined) select = select.limit(most);
  const byHost = Map.groupBy(await select.execute(), ({ host }) => host);
  return new Map([...byHost].map(([host, rows]) => [host, rows.map(asChange)]));
}

function pathCondition(reader: Reader, path: string): RawBuilder<SqlBool> {
  // Package names may contain dots, and have no child paths.
  if (packageIn(path) !== undefined) return isIn(reader, 'path', ['package', path]);
  const segments = path.split('.');
  const ancestors = segments.map((_, i) => segments.slice(0, i + 1).join('.'));
  return sql`(${isIn(reader, 'path', ancestors)} OR path > ${`${path}.`} AND path < ${`${path}/`})`;
}

/** Returns the id of each host's last batch of changes. Omits the hosts that have none after the given time. */
export async function lastBatches(
  reader: Reader,
  hosts: readonly string[],
  after: number,
): Promise<ReadonlyMap<string, number>> {
  const rows = await reader.query
    .selectFrom('host_difference')
    .select(({ fn }) => ['host', fn.max('id').as('last')])
    .where(isIn(reader, 'host', hosts))
    .where('at', '>', roundDown(after))
    .groupBy('host')
    .execute();
  return new Map(rows.map(({ host, last }) => [host, last]));
}

/** Returns when a host first reported a fact group, or 0 if that is no longer in the history. */
export async function firstReportedAt({ query }: Reader, host: string, group: string): Promise<number> {
  const row = await query
    .selectFrom('host_difference')
    .innerJoin('fact_change', 'fact_change.difference', 'host_difference.difference')
    .select('at')
    .where('host', '=', host)
    .where('path', '=', group)
    .where('before', 'is', null)
    .where('after', 'is', null)
    .orderBy('id', 'desc')
    .limit(1)
    .executeTakeFirst();
  return row?.at ?? 0;
}

/** A batch of changes that arrived together: the first few, and the total count. */
export interface StoredDifference {
  readonly at: number;
  readonly changes: readonly StoredChange[];
  readonly count: number;
}

/**
 * Returns a host's batches of fact changes, newest first, with up to `maxChanges` changes each. Initial reports don't
 * count as changes.
 */
export async function differencesOn(
  { query }: Reader,
  host: string,
  { after, until, most }: Span,
  maxChanges: number,
): Promise<readonly StoredDifference[]> {
  const changes = query
    .selectFrom('fact_change')
    .where((eb) => eb('before', 'is not', null).or('after', 'is not', null));
  const ofBatch = changes.where('fact_change.difference', '=', sql.ref<number>('host_difference.difference'));
  const batches = await query
    .selectFrom('host_difference')
    .select(['id', 'at', 'difference', ofBatch.select(({ fn }) => fn.countAll<number>().as('count')).as('count')])
    .where('host', '=', host)
    .where('at', '>', roundDown(after))
    .where('at', '<=', roundDown(until))
    .where(({ exists }) => exists(ofBatch.select('path')))
    .orderBy('at', 'desc')
    .orderBy('id', 'desc')
    .limit(most)
    .execute();
  return Promise.all(
    batches.map(async ({ id, at, difference, count }) => {
      const rows = await changes
        .selectAll()
        .where('difference', '=', difference)
        .orderBy('path')
        .orderBy('number')
        .limit(maxChanges)
        .execute();
      return { at, count: count ?? 0, changes: rows.map((row) => asChange({ id, at, ...row })) };
    }),
  );
}
