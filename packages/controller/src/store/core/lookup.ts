import type { Compilable, CompiledQuery } from 'kysely';
import type { Reader } from './reader.ts';

const MAX_KEYS = 1_000;

// A query is compiled once, with these in place of its arguments.
const KEYS: readonly string[] = [];
const SCOPE = '\0scope';

interface Request<Row> {
  readonly key: string;
  readonly scope: string;
  resolve(rows: readonly Row[]): void;
  reject(error: unknown): void;
}

/**
 * Defines a read of the rows with one key. Concurrent calls are combined into one query, so that reading for many hosts
 * does not take a round trip for each. Nothing is cached: a call sees every commit that finished before it.
 *
 * @param select Builds the query. `keys` and `scope` are placeholders, and may only be used as parameters.
 * @example
 *   const factRows = defineLookup(
 *     (reader, hosts) => reader.query.selectFrom('facts').selectAll().where(isIn(reader, 'host', hosts)),
 *     ({ host }) => host,
 *   );
 *   const [row] = await factRows(database, 'web-1');
 */
export function defineLookup<Row>(
  select: (reader: Reader, keys: readonly string[], scope: string) => Compilable<Row>,
  keyOf: (row: Row) => string,
): (reader: Reader, key: string, scope?: string) => Promise<readonly Row[]> {
  const compiled = new Map<string, CompiledQuery<Row>>();
  const waiting = new Map<Reader, Request<Row>[]>();

  async function load(reader: Reader, scope: string, requests: readonly Request<Row>[]): Promise<void> {
    try {
      const query = compiled.get(reader.dialect) ?? select(reader, KEYS, SCOPE).compile();
      compiled.set(reader.dialect, query);
      const keys = [...new Set(requests.map(({ key }) => key))];
      const parameters = query.parameters.map((value) => (value === KEYS ? keys : value === SCOPE ? scope : value));
      const rows = Map.groupBy((await reader.execute(query.sql, parameters)).rows as Row[], keyOf);
      for (const { key, resolve } of requests) resolve(rows.get(key) ?? []);
    } catch (error) {
      for (const { reject } of requests) reject(error);
    }
  }

  async function drain(reader: Reader, requests: Request<Row>[]): Promise<void> {
    while (requests.length > 0) {
      // Let the other pending promises add their keys first.
      await new Promise((resolve) => process.nextTick(resolve));
      const byScope = Map.groupBy(requests.splice(0, MAX_KEYS), ({ scope }) => scope);
      for (const [scope, batch] of byScope) await load(reader, scope, batch);
    }
    waiting.delete(reader);
  }

  return (reader, key, scope = '') =>
    new Promise((resolve, reject) => {
      const requests = waiting.get(reader) ?? [];
      requests.push({ key, scope, resolve, reject });
      if (waiting.has(reader)) return;
      waiting.set(reader, requests);
      void drain(reader, requests);
    });
}
