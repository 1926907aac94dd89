import type { HostName, RunId } from '@rolecall/protocol';
import { sql } from 'kysely';
import { roundUp } from '../core/column-values.ts';
import type { Database } from '../core/database.ts';
import { tableNames } from '../core/introspection.ts';
import type { Reader } from '../core/reader.ts';
import { countChanges, isIn, orZero, textBefore } from '../core/sql.ts';
import { defineStatement, deleteIn, pluck } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite, defineWrite } from '../core/write.ts';

// Each function that takes a `limit` deletes one batch, and returns 0 when nothing is left.

/** Deletes a finished run together with its changes and approval. Returns the number of events deleted. */
export const dropRun = defineWrite(async (transaction: Transaction, run: RunId): Promise<number> => {
  const { query } = transaction;
  await query
    .deleteFrom('changed_host')
    .where('change', 'in', query.selectFrom('made_change').select('id').where('run', '=', run))
    .execute();
  const texts = await pluck('text', query.deleteFrom('made_change').where('run', '=', run).returning('text'));
  await query
    .deleteFrom('change_text')
    .where(isIn(transaction, 'id', texts))
    .where(({ not, exists, selectFrom }) =>
      not(exists(selectFrom('made_change').select('text').whereRef('text', '=', 'change_text.id'))),
    )
    .execute();
  await query.deleteFrom('approval').where('plan', '=', run).execute();
  const events = await countChanges(transaction, query.deleteFrom('run_event').where('run', '=', run));
  await query.deleteFrom('run').where('id', '=', run).execute();
  return events;
});

/**
 * Returns the next page of output streams by key. A stream is expired if it has ended and its last output is older than
 * `before`.
 */
export const streamsAfter = (
  reader: Reader,
  key: number,
  before: number,
  limit: number,
): Promise<readonly { readonly key: number; readonly bytes: number; readonly expired: 0 | 1 }[]> =>
  reader.query
    .selectFrom('output_stream')
    .select(['key', 'bytes'])
    .select(({ eb, and, not, exists, selectFrom }) => {
      const lastOutput = selectFrom('output_chunk')
        .select('at')
        .whereRef('output_chunk.stream', '=', 'key')
        .orderBy('offset', 'desc')
        .limit(1);
      const openCommand = selectFrom('command').select('id').whereRef('id', '=', 'of').where('ended', 'is', null);
      const openRun = selectFrom('run')
        .select('id')
        .whereRef('id', '=', textBefore(reader, 'of', '/'))
        .where('finished', 'is', null);
      return and([eb(orZero(lastOutput), '<', roundUp(before)), not(exists(openCommand)), not(exists(openRun))])
        .$castTo<0 | 1>()
        .as('expired');
    })
    .where('key', '>', key)
    .orderBy('key')
    .limit(limit)
    .execute();

export const dropStream = defineBulkWrite({ key: (key: number) => `stream ${key}` }, async (transaction, calls) => {
  await deleteIn(transaction, 'output_chunk', 'stream', calls.flat());
  await deleteIn(transaction, 'output_stream', 'key', calls.flat());
});

/**
 * Deletes ad-hoc commands and terminal sessions that ended before the cutoff. Commands on a revoked host never report
 * their end, so the revocation time is used.
 */
export const dropCommands = defineWrite(
  async (transaction: Transaction, before: number, limit: number): Promise<number> => {
    const cutoff = roundUp(before);
    const revoked = transaction.query
      .selectFrom('host')
      .select('name')
      .where('revoked', '<', cutoff)
      .$narrowType<{ name: HostName }>();
    const ids = await pluck(
      'id',
      transaction.query
        .selectFrom('command')
        .select('id')
        .where((eb) => eb('ended', '<', cutoff).or(eb('ended', 'is', null).and('host', 'in', revoked)))
        .limit(limit),
    );
    await deleteIn(transaction, 'shell_size', 'shell', ids);
    await deleteIn(transaction, 'shell', 'id', ids);
    await deleteIn(transaction, 'command', 'id', ids);
    return ids.length;
  },
);

/** Deletes enrollment tokens that expired before the cutoff. */
export const dropEnrollTokens = defineWrite(
  async (transaction: Transaction, before: number, limit: number): Promise<number> => {
    const ids = await pluck(
      'id',
      transaction.query.selectFrom('enroll_token').select('id').where('expires', '<', roundUp(before)).limit(limit),
    );
    await deleteIn(transaction, 'enroll_use', 'token', ids);
    await deleteIn(transaction, 'enroll_token', 'id', ids);
    return ids.length;
  },
);

/** Deletes drill results older than the cutoff whose backup has been removed. */
export const dropDrills = defineStatement(({ query }: Transaction, before: number) =>
  query
    .deleteFrom('drill')
    .where('at', '<', roundUp(before))
    .where('backup', 'not in', query.selectFrom('artifact').select('sha256')),
);

/**
 * Releases up to `limit` free pages to the file system. Stores created by earlier releases can only reuse them. On
 * PostgreSQL, this is left to autovacuum.
 */
export const releasePages = defineWrite(async (transaction: Transaction, limit: number): Promise<number> => {
  if (transaction.dialect === 'postgres') return 0;
  const before = await freePages(transaction);
  await transaction.run(`PRAGMA incremental_vacuum(${limit})`);
  return before - (await freePages(transaction));
});

/**
 * On SQLite, compacts the store and enables incremental vacuuming. The controller must be stopped. On PostgreSQL, makes
 * the space of deleted rows reusable without locking any table.
 */
export async function vacuum(database: Database): Promise<void> {
  if (database.dialect === 'postgres') {
    for (const table of await tableNames(database)) await sql`VACUUM ANALYZE ${sql.id(table)}`.execute(database.query);
    return;
  }
  await database.run('PRAGMA auto_vacuum = INCREMENTAL');
  await database.run('VACUUM');
}

/** Returns the size of the store and of the part that `vacuum` would release, in bytes. On PostgreSQL, it releases none. */
export async function storeSize(reader: Reader): Promise<{ readonly bytes: number; readonly freeBytes: number }> {
  if (reader.dialect === 'postgres') {
    const row = await reader.get<{ bytes: number }>('SELECT pg_database_size(current_database()) AS bytes');
    return { bytes: row?.bytes ?? 0, freeBytes: 0 };
  }
  const pageSize = await pragma(reader, 'page_size');
  return { bytes: (await pragma(reader, 'page_count')) * pageSize, freeBytes: (await freePages(reader)) * pageSize };
}

const freePages = (reader: Reader): Promise<number> => pragma(reader, 'freelist_count');

const pragma = async (reader: Reader, name: string): Promise<number> =>
  (await reader.get<Record<string, number>>(`PRAGMA ${name}`))?.[name] ?? 0;
