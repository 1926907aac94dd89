import type { RunId } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

// Each function that takes a `limit` deletes one batch, and returns 0 when nothing is left.

/** Deletes a finished run together with its changes and approval. Returns the number of events deleted. */
export const dropRun = defineWrite((database: Database, run: RunId): number => {
  database.run('DELETE FROM changed_host WHERE change IN (SELECT id FROM made_change WHERE run = ?)', run);
  const texts = database.all<{ text: number }>('DELETE FROM made_change WHERE run = ? RETURNING text', run);
  for (const { text } of texts)
    database.run(
      'DELETE FROM change_text WHERE id = ?1 AND NOT EXISTS (SELECT 1 FROM made_change WHERE text = ?1)',
      text,
    );
  database.run('DELETE FROM approval WHERE plan = ?', run);
  const events = database.run('DELETE FROM run_event WHERE run = ?', run);
  database.run('DELETE FROM run WHERE id = ?', run);
  return events;
});

/**
 * Returns the next page of output streams by key. A stream is expired if it has ended and its last output is older than
 * `before`.
 */
export const streamsAfter = (
  database: Database,
  key: number,
  before: number,
  limit: number,
): readonly { readonly key: number; readonly bytes: number; readonly expired: 0 | 1 }[] =>
  database.all(
    `SELECT key, bytes,
       coalesce((SELECT at FROM output_chunk WHERE output_chunk.stream = key ORDER BY offset DESC LIMIT 1), 0) < ?2
       AND NOT EXISTS (SELECT 1 FROM command WHERE id = of AND ended IS NULL)
       AND NOT EXISTS (SELECT 1 FROM run WHERE id = substr(of, 1, instr(of, '/') - 1) AND finished IS NULL) AS expired
     FROM output_stream WHERE key > ?1 ORDER BY key LIMIT ?3`,
    ...[key, before, limit],
  );

export const dropStream = defineWrite((database: Database, key: number): void => {
  database.run('DELETE FROM output_chunk WHERE stream = ?', key);
  database.run('DELETE FROM output_stream WHERE key = ?', key);
});

/**
 * Deletes ad-hoc commands and terminal sessions that ended before the cutoff. Commands on a revoked host never report
 * their end, so the revocation time is used.
 */
export const dropCommands = defineWrite((database: Database, before: number, limit: number): number => {
  const commands = database.all<{ id: string }>(
    `SELECT id FROM command WHERE ended < ?1
       OR (ended IS NULL AND host IN (SELECT name FROM host WHERE revoked < ?1)) LIMIT ?2`,
    ...[before, limit],
  );
  for (const { id } of commands) {
    database.run('DELETE FROM shell_size WHERE shell = ?', id);
    database.run('DELETE FROM shell WHERE id = ?', id);
    database.run('DELETE FROM command WHERE id = ?', id);
  }
  return commands.length;
});

/** Deletes enrollment tokens that expired before the cutoff. */
export const dropEnrollTokens = defineWrite((database: Database, before: number, limit: number): number => {
  const tokens = database.all<{ id: string }>('SELECT id FROM enroll_token WHERE expires < ? LIMIT ?', before, limit);
  for (const { id } of tokens) {
    database.run('DELETE FROM enroll_use WHERE token = ?', id);
    database.run('DELETE FROM enroll_token WHERE id = ?', id);
  }
  return tokens.length;
});

/** Deletes drill results older than the cutoff whose backup has been removed. */
export const dropDrills = defineWrite((database: Database, before: number): number =>
  database.run('DELETE FROM drill WHERE at < ? AND backup NOT IN (SELECT sha256 FROM artifact)', before),
);

/** Releases up to `limit` free pages to the file system. Stores created by earlier releases can only reuse them. */
export const releasePages = defineWrite((database: Database, limit: number): number => {
  const before = freePages(database);
  database.exec(`PRAGMA incremental_vacuum(${limit})`);
  return before - freePages(database);
});

/** Compacts the store and enables incremental vacuuming. The controller must be stopped. */
export const vacuum = (database: Database): void => database.exec('PRAGMA auto_vacuum = INCREMENTAL; VACUUM');

/** Returns the size of the store and of its unused part, in bytes. */
export function storeSize(database: Database): { readonly bytes: number; readonly freeBytes: number } {
  const pageSize = pragma(database, 'page_size');
  return { bytes: pragma(database, 'page_count') * pageSize, freeBytes: freePages(database) * pageSize };
}

const freePages = (database: Database): number => pragma(database, 'freelist_count');
const pragma = (database: Database, name: string): number =>
  database.get<Record<string, number>>(`PRAGMA ${name}`)?.[name] ?? 0;
