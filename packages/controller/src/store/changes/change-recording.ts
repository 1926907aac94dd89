import { createHash } from 'node:crypto';
import type { Change, Fault, HostName, InstanceId, Outcome, RunId } from '@rolecall/protocol';
import { jsonOrNull } from '../core/column-values.ts';
import { inChunks, isIn, lastOfEach, overwrite } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite } from '../core/write.ts';
import type { Tables } from '../tables/tables.ts';

/** A change that an apply made on one host. */
export interface AppliedChange {
  readonly run: RunId;
  /** For a job, this includes the host that ran it. */
  readonly instance: InstanceId;
  readonly change: Change;
  readonly outcome: Outcome;
  readonly durationMs: number;
  readonly fault?: Fault | undefined;
  /** True if the change corrected drift. */
  readonly corrects: boolean;
}

/**
 * Records a change on one host, grouped with identical changes in the same run. If it repeats on a host, the last one
 * wins.
 */
export const recordAppliedChange = defineBulkWrite(
  { key: ({ run }: AppliedChange) => `changes ${run}`, repeats: true },
  async (transaction, calls) => {
    const at = Date.now();
    const applied = calls.flat();
    const texts = await internTexts(
      transaction,
      applied.map(({ change }) => change),
    );
    const changes = applied.map(({ run, instance, change, outcome, corrects }, index) => ({
      run,
      node: instance.split('@')[0] ?? '',
      text: texts[index] as number,
      outcome,
      corrects: Number(corrects),
      first: at,
      last: at,
      action: change.action,
      resource: `${change.kind} ${change.key}`,
    }));
    const ids = await internChanges(transaction, changes, at);
    const rows = applied.map(({ instance, durationMs, fault }, index) => ({
      change: ids[index] as number,
      host: instance.split('@')[1] as HostName,
      at,
      duration: durationMs,
      fault: jsonOrNull(fault),
    }));
    await inChunks(
      lastOfEach(rows, ({ change, host }) => `${change} ${host}`),
      (chunk) =>
        transaction.query
          .insertInto('changed_host')
          .values(chunk)
          .onConflict(overwrite(['change', 'host'], ['at', 'duration', 'fault'])),
    );
  },
);

const digestKey = ({ digest }: { readonly digest: Uint8Array }): string => Buffer.from(digest).toString('hex');

/** Returns the id of each change's JSON. The catalog index is dropped because it doesn't describe the change. */
async function internTexts({ query }: Transaction, changes: readonly Change[]): Promise<readonly number[]> {
  const texts = changes.map(({ index: _, ...change }) => {
    const body = JSON.stringify(change);
    return { body, digest: createHash('sha256').update(body).digest() };
  });
  const digests = lastOfEach(texts, digestKey).map(({ digest }) => digest);
  const stored = await inChunks(digests, (chunk) =>
    query.selectFrom('change_text').select(['id', 'digest']).where('digest', 'in', chunk),
  );
  return idsOf(texts, stored, digestKey, (chunk) =>
    query.insertInto('change_text').values(chunk).returning(['id', 'digest']),
  );
}

type NewChange = Omit<Tables['made_change'], 'id'>;

const UNIQUE = ['run', 'node', 'text', 'outcome', 'corrects'] as const;

const changeKey = (change: Pick<NewChange, (typeof UNIQUE)[number]>): string =>
  UNIQUE.map((column) => change[column]).join(' ');

/** Returns the id of each change. An upsert would use up ids on PostgreSQL, and searches step through ranges of ids. */
async function internChanges(
  transaction: Transaction,
  changes: readonly NewChange[],
  at: number,
): Promise<readonly number[]> {
  const { query } = transaction;
  const distinct = <Column extends keyof NewChange>(column: Column) => [
    ...new Set(changes.map((change) => change[column])),
  ];
  const stored = await query
    .selectFrom('made_change')
    .select(['id', ...UNIQUE])
    .where(isIn(transaction, 'run', distinct('run')))
    .where(isIn(transaction, 'node', distinct('node')))
    .where(isIn(transaction, 'text', distinct('text')))
    .execute();
  const ids = await idsOf(changes, stored, changeKey, (chunk) =>
    query
      .insertInto('made_change')
      .values(chunk)
      .returning(['id', ...UNIQUE]),
  );
  if (stored.length > 0)
    await query
      .updateTable('made_change')
      .set({ last: at })
      .where(isIn(transaction, 'id', ids))
      .execute();
  return ids;
}

/** Inserts the rows that are not stored yet, and returns the id of every row. */
async function idsOf<Row, Stored extends { readonly id: number }>(
  rows: readonly Row[],
  stored: readonly Stored[],
  keyOf: (row: NoInfer<Row | Stored>) => string,
  insert: (chunk: readonly Row[]) => { execute(): Promise<Stored[]> },
): Promise<readonly number[]> {
  const ids = new Map(stored.map((row) => [keyOf(row), row.id]));
  const missing = lastOfEach(rows, keyOf).filter((row) => !ids.has(keyOf(row)));
  for (const row of await inChunks(missing, insert)) ids.set(keyOf(row), row.id);
  return rows.map((row) => ids.get(keyOf(row)) as number);
}
