import { createHash } from 'node:crypto';
import { Details, type HostName, type Json, type Sha256 } from '@rolecall/protocol';
import { z } from 'zod';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { excluded, inChunks, isIn } from '../core/sql.ts';
import { defineBulkWrite } from '../core/write.ts';
import { diffFacts } from '../fact-values/difference.ts';
import { recordFactChanges } from './fact-history.ts';
import { reindexFacts } from './fact-index.ts';

/** Hash of the details schema. When a release changes the schema, hosts are queried again to fill in the new fields. */
const SCHEMA_HASH = createHash('sha256')
  .update(JSON.stringify(z.toJSONSchema(Details)))
  .digest('hex');

const hashRows = defineLookup(
  (reader, hosts) =>
    reader.query
      .selectFrom('details')
      .select(['host', 'hash', 'shape'])
      .where(isIn(reader, 'host', hosts)),
  ({ host }) => host,
);

const documentRows = defineLookup(
  (reader, hosts) =>
    reader.query
      .selectFrom('details')
      .select(['host', 'document'])
      .where(isIn(reader, 'host', hosts)),
  ({ host }) => host,
);

/**
 * Returns the hash that the host reported for its details, or undefined if they haven't been read with the current
 * schema.
 */
export const detailsHashOf = async (reader: Reader, host: string): Promise<Sha256 | undefined> =>
  (await hashRows(reader, host)).find(({ shape }) => shape === SCHEMA_HASH)?.hash as Sha256 | undefined;

/** Returns the details that a host last reported, or an empty object. */
export async function detailsOf(reader: Reader, host: string): Promise<Details> {
  const [row] = await documentRows(reader, host);
  return row === undefined ? {} : (JSON.parse(row.document) as Details);
}

/** Local facts are not indexed: there can be thousands, and we can't predict which will be queried. */
const withoutLocal = ({ local: _, ...indexed }: Details): Json => indexed as Json;

type Groups = { readonly [group: string]: Json };

/** Replaces a host's details, reindexes their scalar values and records the changes. */
export const putDetails = defineBulkWrite<[host: HostName, hash: Sha256, details: Details]>(
  { key: (host) => `host ${host}`, weight: 40 },
  async (transaction, calls) => {
    const updates = await Promise.all(
      calls.map(async ([host, , after]) => ({ host, before: await detailsOf(transaction, host), after })),
    );
    await recordFactChanges(
      transaction,
      updates.map(({ host, before, after }) => ({ host, changes: diffFacts(before as Groups, after as Groups) })),
    );
    const rows = calls.map(([host, hash, details]) => ({
      host,
      hash,
      shape: SCHEMA_HASH,
      document: JSON.stringify(details),
    }));
    await inChunks(rows, (chunk) =>
      transaction.query
        .insertInto('details')
        .values(chunk)
        .onConflict((conflict) => conflict.column('host').doUpdateSet(excluded('hash', 'shape', 'document'))),
    );
    await reindexFacts(
      transaction,
      updates.map(({ host, before, after }) => ({ host, before: withoutLocal(before), after: withoutLocal(after) })),
    );
  },
);
