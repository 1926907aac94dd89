import type { Json, Sha256 } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
import { type Delta, decodeDelta, encodeDelta } from './deltas.ts';
import { EvaluationLru } from './evaluation-lru.ts';

/** A cache of evaluation results, keyed by the hash of bundle, call and input. */
export interface Evaluations {
  find(key: Sha256): Json | undefined;
  /** Results in the same `family` are expected to be similar. */
  keep(key: Sha256, family: string, answer: Json): void;
}

const MAX_CACHE_BYTES = 256 * 1024 ** 2;
/** The approximate size of a row without its content, indexes included. */
const ROW_BYTES = 320;

/**
 * Caches site evaluation results, keyed by the hash of bundle, call and input. When the cache is full, the oldest
 * entries are evicted.
 */
export function openEvaluations(database: Database, maxBytes = MAX_CACHE_BYTES): Evaluations {
  /** Entries that are not on disk yet. */
  const pending = new Map<string, Json>();
  const recent = new EvaluationLru();
  return {
    find(key) {
      const found = pending.has(key) ? pending.get(key) : recent.find(key);
      if (found !== undefined) return found;
      const text = readCached(database, key);
      if (text === undefined) return undefined;
      const answer = JSON.parse(text) as Json;
      recent.keep(key, answer, text.length);
      return answer;
    },
    keep(key, family, answer) {
      const text = JSON.stringify(answer);
      pending.set(key, answer);
      recent.keep(key, answer, text.length);
      // A failed write is harmless: the result is just evaluated again.
      const forget = () => pending.delete(key);
      database.together(() => writeCached(database, { key, family, text }, maxBytes)).then(forget, forget);
    },
  };
}

function readCached(database: Database, key: string): string | undefined {
  const row = database.get<Delta>('SELECT base, checksum, content FROM evaluation_cache WHERE key = ?', key);
  return row && Buffer.from(decodeDelta(database, row)).toString('utf8');
}

function writeCached(
  database: Database,
  { key, family, text }: { readonly key: string; readonly family: string; readonly text: string },
  maxBytes: number,
): void {
  const { base, checksum, content, bytes } = encodeDelta(database, `evaluation ${family}`, Buffer.from(text));
  const last = database.get<{ last: number | null }>('SELECT max(position) AS last FROM evaluation_cache')?.last ?? 0;
  const position = last + bytes + ROW_BYTES;
  database.run(
    'INSERT OR REPLACE INTO evaluation_cache (position, key, at, base, checksum, content) VALUES (?, ?, ?, ?, ?, ?)',
    ...[position, key, Date.now(), base, checksum, content],
  );
  database.run('DELETE FROM evaluation_cache WHERE position < ?', position - maxBytes);
}

/** Deletes up to `limit` entries older than `before`, and as many from the legacy cache table. Returns the count. */
export const dropEvaluations = defineWrite(
  (database: Database, before: number, limit: number): number =>
    database.run(
      `DELETE FROM evaluation_cache WHERE at < ?
       AND position IN (SELECT position FROM evaluation_cache ORDER BY position LIMIT ?)`,
      ...[before, limit],
    ) + database.run('DELETE FROM evaluation WHERE key IN (SELECT key FROM evaluation LIMIT ?)', limit),
);
