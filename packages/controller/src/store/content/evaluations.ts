import type { Json, Sha256 } from '@rolecall/protocol';
import { roundUp } from '../core/column-values.ts';
import { commitBatched } from '../core/commit.ts';
import type { Database } from '../core/database.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { countChanges, inChunks, isIn, overwrite } from '../core/sql.ts';
import { numberFrom } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite, defineWrite } from '../core/write.ts';
import type { Tables } from '../tables/tables.ts';
import { DeltaEncoder, readDelta } from './deltas.ts';
import { EvaluationLru } from './evaluation-lru.ts';

/** A cache of evaluation results, keyed by the hash of bundle, call and input. */
export interface Evaluations {
  find(key: Sha256): Promise<Json | undefined>;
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
  const inMemory = (key: string): Json | undefined => (pending.has(key) ? pending.get(key) : recent.find(key));
  return {
    async find(key) {
      const text = inMemory(key) === undefined ? await readCached(database, key) : undefined;
      // Concurrent calls for a large result share one parsed copy.
      const found = inMemory(key);
      if (found !== undefined || text === undefined) return found;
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
      commitBatched(database, writeCached({ key, family, text }, maxBytes)).then(forget, forget);
    },
  };
}

const cachedRows = defineLookup(
  (reader, keys) =>
    reader.query
      .selectFrom('evaluation_cache')
      .select(['key', 'base', 'checksum', 'content'])
      .where(isIn(reader, 'key', keys)),
  ({ key }) => key,
);

async function readCached(reader: Reader, key: string): Promise<string | undefined> {
  const content = await readDelta(reader, () => cachedRows(reader, key));
  return content && Buffer.from(content).toString('utf8');
}

interface Entry {
  readonly key: string;
  readonly family: string;
  readonly text: string;
}

const writeCached = defineBulkWrite(
  { key: (_entry: Entry, _maxBytes: number) => 'evaluations', repeats: true },
  async (transaction, calls) => {
    const { query } = transaction;
    const encoder = new DeltaEncoder(transaction);
    const rows = new Map<string, Tables['evaluation_cache']>();
    let position = await numberFrom(
      query.selectFrom('evaluation_cache').select(({ fn }) => fn.max('position').as('value')),
    );
    let oldestKept = 0;
    for (const [{ key, family, text }, maxBytes] of calls) {
      const { bytes, ...delta } = await encoder.encode(`evaluation ${family}`, Buffer.from(text));
      position += bytes + ROW_BYTES;
      oldestKept = Math.max(oldestKept, roundUp(position - maxBytes));
      rows.set(key, { position, key, at: Date.now(), ...delta });
    }
    await encoder.storeBases();
    await inChunks([...rows.values()], (chunk) =>
      query
        .insertInto('evaluation_cache')
        .values(chunk)
        .onConflict(overwrite(['key'], ['position', 'at', 'base', 'checksum', 'content'])),
    );
    if (oldestKept > 0) await query.deleteFrom('evaluation_cache').where('position', '<', oldestKept).execute();
  },
);

/** Deletes up to `limit` entries older than `before`, and as many from the legacy cache table. Returns the count. */
export const dropEvaluations = defineWrite(
  async (transaction: Transaction, before: number, limit: number): Promise<number> => {
    const { query } = transaction;
    const expired = query
      .deleteFrom('evaluation_cache')
      .where('at', '<', roundUp(before))
      .where(
        'position',
        'in',
        query.selectFrom('evaluation_cache').select('position').orderBy('position').limit(limit),
      );
    const legacy = query
      .deleteFrom('evaluation')
      .where('key', 'in', query.selectFrom('evaluation').select('key').limit(limit));
    return (await countChanges(transaction, expired)) + (await countChanges(transaction, legacy));
  },
);
