import { Facts, type HostName, type Json, type Sha256 } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
import { recordFactChanges } from './fact-history.ts';
import { diffFacts } from './fact-values/difference.ts';

/** The facts that a host last reported, and when (epoch milliseconds). */
export interface StoredFacts {
  readonly hash: Sha256;
  readonly at: number;
  readonly facts: Facts;
}

interface FactsRow {
  readonly host: HostName;
  readonly hash: Sha256;
  readonly at: number;
  readonly document: string;
}

const fromRow = ({ hash, at, document }: FactsRow): StoredFacts => ({ hash, at, facts: JSON.parse(document) as Facts });

export function factsOf(database: Database, host: string): StoredFacts | undefined {
  const row = database.get<FactsRow>('SELECT * FROM facts WHERE host = ?', host);
  return row === undefined ? undefined : fromRow(row);
}

/** Returns when the host last reported its facts. */
export const factsAt = (database: Database, host: string): number | undefined =>
  database.get<{ at: number }>('SELECT at FROM facts WHERE host = ?', host)?.at;

export const factsHashOf = (database: Database, host: string): Sha256 | undefined =>
  database.get<{ hash: Sha256 }>('SELECT hash FROM facts WHERE host = ?', host)?.hash;

/** Drops the usage metrics, which change constantly and are not kept in the history. */
const withoutUsage = ({ usage: _, ...facts }: Partial<Facts>) => facts as { readonly [group: string]: Json };

/** Replaces a host's facts, reindexes their scalar values and records the changes. */
export const putFacts = defineWrite((database: Database, host: HostName, hash: Sha256, facts: Facts): void => {
  database.transaction(() => {
    recordFactChanges(
      database,
      host,
      diffFacts(withoutUsage(factsOf(database, host)?.facts ?? {}), withoutUsage(facts)),
    );
    database.run(
      `INSERT INTO facts (host, hash, at, document) VALUES (?, ?, ?, ?)
       ON CONFLICT (host) DO UPDATE SET hash = excluded.hash, at = excluded.at, document = excluded.document`,
      host,
      hash,
      Date.now(),
      JSON.stringify(facts),
    );
    indexPlain(database, host, Object.keys(Facts.shape), facts as Json);
  });
});

/** Rebuilds the path index for the given groups of a host's facts. */
export function indexPlain(database: Database, host: HostName, groups: readonly string[], facts: Json): void {
  database.run(
    `DELETE FROM fact_index WHERE host = ?
     AND substr(path, 1, instr(path || '.', '.') - 1) IN (SELECT value FROM json_each(?))`,
    host,
    JSON.stringify(groups),
  );
  for (const { path, value } of scalarValues(facts, '')) {
    const number = typeof value === 'string' ? null : Number(value);
    database.run(
      'INSERT INTO fact_index (host, path, text, num) VALUES (?, ?, ?, ?)',
      host,
      path,
      String(value),
      number,
    );
  }
}

/** Returns every scalar value that is not inside an array. */
function scalarValues(value: Json, path: string): readonly { path: string; value: string | number | boolean }[] {
  if (value === null || Array.isArray(value)) return [];
  if (typeof value !== 'object') return [{ path, value }];
  if (Object.hasOwn(value, 'unknown')) return [];
  return Object.entries(value as { readonly [key: string]: Json }).flatMap(([name, inner]) =>
    scalarValues(inner, path === '' ? name : `${path}.${name}`),
  );
}

/** Looks up a host's fact in the index. Returns undefined if there is no scalar value at the path. */
export type PlainFact = (host: string, path: string) => string | number | boolean | undefined;

/** With more hosts than this, a path is loaded for all hosts in one query. */
const BULK_READ_THRESHOLD = 100;

/**
 * Creates a lookup for scalar facts that avoids parsing the documents. `hosts` is the number of hosts to be queried.
 */
export function plainFacts(database: Database, hosts: number): PlainFact {
  if (hosts <= BULK_READ_THRESHOLD) {
    return (host, path) => {
      const row = database.get<PlainRow>('SELECT text, num FROM fact_index WHERE path = ? AND host = ?', path, host);
      return row && scalarFromRow(row);
    };
  }
  const columns = new Map<string, ReadonlyMap<string, string | number | boolean>>();
  const read = (path: string) => {
    const rows = database.all<PlainRow & { host: string }>(
      'SELECT host, text, num FROM fact_index WHERE path = ?',
      path,
    );
    return new Map(rows.map((row) => [row.host, scalarFromRow(row)]));
  };
  return (host, path) => {
    const column = columns.get(path) ?? read(path);
    columns.set(path, column);
    return column.get(host);
  };
}

interface PlainRow {
  readonly text: string;
  /** Null for strings. Booleans are stored as 0 and 1. */
  readonly num: number | null;
}

function scalarFromRow({ text, num }: PlainRow): string | number | boolean {
  if (num === null) return text;
  return text === 'true' || text === 'false' ? text === 'true' : num;
}

/** Returns the hosts whose value at `path` satisfies an SQL condition on `text` and `num`. */
export const hostsIndexed = (
  database: Database,
  path: string,
  condition: string,
  ...values: readonly (string | number)[]
): ReadonlySet<string> =>
  new Set(
    database
      .all<{ host: string }>(`SELECT host FROM fact_index WHERE path = ? AND (${condition})`, path, ...values)
      .map((row) => row.host),
  );
