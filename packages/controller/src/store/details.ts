import { createHash } from 'node:crypto';
import { Details, type HostName, type Json, type Sha256 } from '@rolecall/protocol';
import { z } from 'zod';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
import { recordFactChanges } from './fact-history.ts';
import { diffFacts } from './fact-values/difference.ts';
import { indexPlain } from './facts.ts';

/** Hash of the details schema. When a release changes the schema, hosts are queried again to fill in the new fields. */
const SCHEMA_HASH = createHash('sha256')
  .update(JSON.stringify(z.toJSONSchema(Details)))
  .digest('hex');

/**
 * Returns the hash that the host reported for its details, or undefined if they haven't been read with the current
 * schema.
 */
export const detailsHashOf = (database: Database, host: string): Sha256 | undefined =>
  database.get<{ hash: Sha256 }>('SELECT hash FROM details WHERE host = ? AND shape = ?', host, SCHEMA_HASH)?.hash;

/** Returns the details that a host last reported, or an empty object. */
export function detailsOf(database: Database, host: string): Details {
  const row = database.get<{ document: string }>('SELECT document FROM details WHERE host = ?', host);
  return row === undefined ? {} : (JSON.parse(row.document) as Details);
}

/**
 * Returns one group of a host's details, or undefined if it was never reported. Skips parsing the other groups, which
 * matters for queries over all hosts.
 */
export function detailGroupOf(database: Database, host: string, group: keyof Details): Json | undefined {
  const sql = 'SELECT document -> ? AS value FROM details WHERE host = ?';
  const value = database.get<{ value: string | null }>(sql, `$.${group}`, host)?.value ?? null;
  return value === null ? undefined : (JSON.parse(value) as Json);
}

type Groups = { readonly [group: string]: Json };

/** Replaces a host's details, reindexes their scalar values and records the changes. */
export const putDetails = defineWrite((database: Database, host: HostName, hash: Sha256, details: Details): void => {
  database.transaction(() => {
    recordFactChanges(database, host, diffFacts(detailsOf(database, host) as Groups, details as Groups));
    database.run(
      `INSERT INTO details (host, hash, shape, document) VALUES (?, ?, ?, ?)
       ON CONFLICT (host) DO UPDATE SET hash = excluded.hash, shape = excluded.shape, document = excluded.document`,
      host,
      hash,
      SCHEMA_HASH,
      JSON.stringify(details),
    );
    // Don't index local facts: there can be thousands, and we can't predict which will be queried.
    const { local: _, ...indexed } = details;
    indexPlain(database, host, Object.keys(Details.shape), indexed as Json);
  });
});
