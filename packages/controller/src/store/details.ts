import { createHash } from 'node:crypto';
import { Details, type HostName, type Json, type Sha256 } from '@rolecall/protocol';
import { z } from 'zod';
import { differenceOf } from '../facts/difference.ts';
import type { Database } from './database.ts';
import { noteChanges } from './fact-history.ts';
import { indexPlain } from './facts.ts';

/** Another one as soon as a release knows other details: hosts are asked anew then, for what the former release left out. */
const SHAPE = createHash('sha256')
  .update(JSON.stringify(z.toJSONSchema(Details)))
  .digest('hex');

/** The hash by which a host itself knows its details; nothing where this release has not read them yet. */
export const detailsHashOf = (database: Database, host: string): Sha256 | undefined =>
  database.get<{ hash: Sha256 }>('SELECT hash FROM details WHERE host = ? AND shape = ?', host, SHAPE)?.hash;

/** What a host last said; nothing of what it never said. */
export function detailsOf(database: Database, host: string): Details {
  const row = database.get<{ document: string }>('SELECT document FROM details WHERE host = ?', host);
  return row === undefined ? {} : (JSON.parse(row.document) as Details);
}

/** One group of a host's details, or nothing if it never sent that. A query over all hosts must not parse the other groups. */
export function detailGroupOf(database: Database, host: string, group: keyof Details): Json | undefined {
  const sql = 'SELECT document -> ? AS value FROM details WHERE host = ?';
  const value = database.get<{ value: string | null }>(sql, `$.${group}`, host)?.value ?? null;
  return value === null ? undefined : (JSON.parse(value) as Json);
}

type Groups = { readonly [group: string]: Json };

/** Replaces a host's details, and their part of the index of plain values; notes what changed. */
export function putDetails(database: Database, host: HostName, hash: Sha256, details: Details): void {
  database.transaction(() => {
    noteChanges(database, host, differenceOf(detailsOf(database, host) as Groups, details as Groups));
    database.run(
      `INSERT INTO details (host, hash, shape, document) VALUES (?, ?, ?, ?)
       ON CONFLICT (host) DO UPDATE SET hash = excluded.hash, shape = excluded.shape, document = excluded.document`,
      host,
      hash,
      SHAPE,
      JSON.stringify(details),
    );
    // What a host's owners say may be thousands of values, and nobody knows which are asked for.
    const { local: _, ...indexed } = details;
    indexPlain(database, host, Object.keys(Details.shape), indexed as Json);
  });
}
