import type { Json } from '@rolecall/protocol';
import type { Reader } from '../core/reader.ts';
import { excluded, inChunks, isIn } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import type { Plain } from '../fact-values/values-at.ts';
import type { Tables } from '../tables/tables.ts';

// An index of scalar facts, so that most queries need not parse any documents.

/** Updates the index entries that differ between each host's previous and new document. */
export async function reindexFacts(
  transaction: Transaction,
  updates: readonly { readonly host: string; readonly before: Json; readonly after: Json }[],
): Promise<void> {
  const { query } = transaction;
  const changed: Tables['fact_index'][] = [];
  const removed: { host: string; path: string }[] = [];
  for (const { host, before, after } of updates) {
    const [previous, current] = [scalarsIn(before), scalarsIn(after)];
    for (const [path, value] of current) {
      if (previous.get(path) === value) continue;
      changed.push({ host, path, text: String(value), num: typeof value === 'string' ? null : Number(value) });
    }
    for (const path of previous.keys()) if (!current.has(path)) removed.push({ host, path });
  }
  for (const [path, rows] of Map.groupBy(removed, (row) => row.path)) {
    const hosts = rows.map(({ host }) => host);
    await query
      .deleteFrom('fact_index')
      .where('path', '=', path)
      .where(isIn(transaction, 'host', hosts))
      .execute();
  }
  await inChunks(changed, (rows) =>
    query
      .insertInto('fact_index')
      .values(rows)
      .onConflict((conflict) => conflict.columns(['path', 'host']).doUpdateSet(excluded('text', 'num'))),
  );
}

/** Returns every scalar value that is not inside an array, by path. */
function scalarsIn(value: Json, path = '', found = new Map<string, Plain>()): ReadonlyMap<string, Plain> {
  if (value == null || Array.isArray(value)) return found;
  if (typeof value !== 'object') return found.set(path, value);
  if (Object.hasOwn(value, 'unknown')) return found;
  for (const [name, inner] of Object.entries(value)) scalarsIn(inner, path === '' ? name : `${path}.${name}`, found);
  return found;
}

/** Returns the scalar at a path, for those of the hosts that have one. */
export async function scalarsAt(
  reader: Reader,
  hosts: readonly string[],
  path: string,
): Promise<ReadonlyMap<string, Plain>> {
  const rows = await reader.query
    .selectFrom('fact_index')
    .select(['host', 'text', 'num'])
    .where('path', '=', path)
    .where(isIn(reader, 'host', hosts))
    .execute();
  return new Map(rows.map(({ host, text, num }) => [host, toScalar(text, num)]));
}

/** `num` is null for strings, and 0 or 1 for booleans. */
function toScalar(text: string, num: number | null): Plain {
  if (num === null) return text;
  return text === 'true' || text === 'false' ? text === 'true' : num;
}

/** Returns the hosts whose value at `path` equals the text or the number. */
export async function hostsWithValue(
  { query }: Reader,
  path: string,
  text: string,
  number: number | undefined,
): Promise<ReadonlySet<string>> {
  const rows = await query
    .selectFrom('fact_index')
    .select('host')
    .where('path', '=', path)
    .where((eb) => eb.or([eb('text', '=', text), ...(number === undefined ? [] : [eb('num', '=', number)])]))
    .execute();
  return new Set(rows.map(({ host }) => host));
}

/** Returns the hosts whose value at `path` is a number in the range, or is text, which the caller must compare. */
export async function hostsInRange(
  { query }: Reader,
  path: string,
  operator: '<' | '<=' | '>' | '>=',
  bound: number,
): Promise<ReadonlySet<string>> {
  const rows = await query
    .selectFrom('fact_index')
    .select('host')
    .where('path', '=', path)
    .where((eb) => eb('num', 'is', null).or('num', operator, bound))
    .execute();
  return new Set(rows.map(({ host }) => host));
}
