import type { HostName, Sha256 } from '@rolecall/protocol';
import { sql } from 'kysely';
import { roundUp } from '../core/column-values.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn, lastOfEach, overwrite, selectList, textAfter, textBefore } from '../core/sql.ts';
import { defineStatement, deleteIn, pluck } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite } from '../core/write.ts';
import type { Tables } from '../tables/tables.ts';
import { DeltaEncoder, readDelta } from './deltas.ts';

const blobKey = (hash: Sha256): string => `blob ${hash}`;

const hashOf = ({ hash }: { readonly hash: string }): string => hash;

const deltaRows = defineLookup(
  (reader, hashes) =>
    reader.query
      .selectFrom('delta_blob')
      .selectAll()
      .where(isIn(reader, 'hash', hashes)),
  hashOf,
);

/** Earlier releases stored small catalogs uncompressed. Those rows are read until they are collected. */
const legacyRows = defineLookup(
  (reader, hashes) =>
    reader.query
      .selectFrom('small_blob')
      .selectAll()
      .where(isIn(reader, 'hash', hashes)),
  hashOf,
);

/** Returns the content of a blob that is stored as a row, not as a file. */
export const blobRow = async (reader: Reader, hash: Sha256): Promise<Uint8Array | undefined> =>
  (await readDelta(reader, () => deltaRows(reader, hash))) ?? (await legacyRows(reader, hash))[0]?.content;

const sizeRows = defineLookup(
  (reader, hashes) =>
    reader.query
      .selectFrom('delta_blob')
      .select(['hash', 'size'])
      .where(isIn(reader, 'hash', hashes))
      .unionAll(
        reader.query
          .selectFrom('small_blob')
          .select(['hash', sql<number>`length(content)`.as('size')])
          .where(isIn(reader, 'hash', hashes)),
      ),
  hashOf,
);

/** Returns the uncompressed size in bytes, or undefined if the blob is not stored as a row. */
export const blobRowSize = async (reader: Reader, hash: Sha256): Promise<number | undefined> =>
  (await sizeRows(reader, hash))[0]?.size;

/** Blobs of one `family` are expected to be similar. */
export const putBlobRow = defineBulkWrite(
  { key: (hash: Sha256, _family: string, _plain: Uint8Array) => blobKey(hash), repeats: true },
  async (transaction, calls) => {
    const stored = new Set((await Promise.all(calls.map(([hash]) => sizeRows(transaction, hash)))).flat().map(hashOf));
    const encoder = new DeltaEncoder(transaction);
    const rows: Tables['delta_blob'][] = [];
    for (const [hash, family, plain] of calls) {
      if (stored.has(hash)) continue;
      stored.add(hash);
      const { base, checksum, content } = await encoder.encode(family, plain);
      rows.push({ hash, size: plain.length, base, checksum, content });
    }
    await encoder.storeBases();
    await inChunks(rows, (chunk) => transaction.query.insertInto('delta_blob').values(chunk));
  },
);

/** Deletes every row that belongs to a blob. */
export const dropBlobRow = defineBulkWrite({ key: blobKey, repeats: true }, async (transaction, calls) => {
  for (const table of ['delta_blob', 'small_blob', 'unused_blob'] as const)
    await deleteIn(transaction, table, 'hash', calls.flat());
  await deleteIn(transaction, 'catalog_artifact', 'catalog', calls.flat());
});

/** Returns the next `limit` hashes after `after`, in order. Includes both blob rows and blobs marked as unused. */
export async function blobHashesAfter({ query }: Reader, after: string, limit: number): Promise<readonly Sha256[]> {
  // PostgreSQL would read all three tables to the end for every page of a union.
  const pages = (['delta_blob', 'small_blob', 'unused_blob'] as const).map((table) =>
    pluck(
      'hash',
      query
        .selectFrom(table)
        .select('hash')
        .where('hash', '>', after as Sha256)
        .orderBy('hash')
        .limit(limit),
    ),
  );
  return [...new Set((await Promise.all(pages)).flat())].sort().slice(0, limit);
}

/** Returns the applied catalogs and bundles, artifacts and packs that have no row, and so must have a file. */
export const requiredFiles = ({ query }: Reader): Promise<readonly Sha256[]> =>
  pluck(
    'hash',
    query
      .selectFrom('applied')
      .select('catalog as hash')
      .union(
        query
          .selectFrom('instance_version')
          .innerJoin('deployment', 'deployment.run', 'instance_version.deployment')
          .select('bundle as hash'),
      )
      .union(query.selectFrom('artifact').select('sha256 as hash'))
      .union(query.selectFrom('pack').select('hash'))
      .except(query.selectFrom('delta_blob').select('hash'))
      .except(query.selectFrom('small_blob').select('hash'))
      .orderBy('hash'),
  );

const unusedRows = defineLookup(
  (reader, hashes) =>
    reader.query
      .selectFrom('unused_blob')
      .selectAll()
      .where(isIn(reader, 'hash', hashes)),
  hashOf,
);

/** Returns when the collector first found the blob unreferenced, unless it has been used since. */
export const unusedSince = async (reader: Reader, hash: Sha256): Promise<number | undefined> =>
  (await unusedRows(reader, hash))[0]?.since;

export const markBlobUnused = defineBulkWrite(
  { key: (hash: Sha256, _now: number) => blobKey(hash) },
  async ({ query }, calls) => {
    const rows = calls.map(([hash, since]) => ({ hash, since }));
    await inChunks(rows, (chunk) =>
      query
        .insertInto('unused_blob')
        .values(chunk)
        .onConflict((conflict) => conflict.doNothing()),
    );
  },
);

export const unmarkBlob = defineBulkWrite({ key: blobKey, repeats: true }, (transaction, calls) =>
  deleteIn(transaction, 'unused_blob', 'hash', calls.flat()),
);

const referencedHashes = defineLookup(
  (reader, hashes) =>
    selectList(reader, hashes).where(({ or, exists, selectFrom }) =>
      or([
        exists(selectFrom('blob_grant').select('hash').whereRef('hash', '=', 'value')),
        exists(selectFrom('catalog_artifact').select('sha256').whereRef('sha256', '=', 'value')),
      ]),
    ),
  ({ value }) => value,
);

/** Returns true if any host has a grant for the blob, or a stored catalog references it. */
export const isGrantedOrNamed = async (reader: Reader, hash: Sha256): Promise<boolean> =>
  (await referencedHashes(reader, hash)).length > 0;

/** Allows `host` to fetch these blobs. Other hosts need their own grants. */
export const grantBlobs = defineBulkWrite(
  { key: (host: HostName, _hashes: readonly Sha256[]) => `grants ${host}`, repeats: true },
  async ({ query }, calls) => {
    const at = Date.now();
    const rows = calls.flatMap(([host, hashes]) => hashes.map((hash) => ({ host, hash, at })));
    await inChunks(
      lastOfEach(rows, ({ host, hash }) => `${host} ${hash}`),
      (chunk) =>
        query
          .insertInto('blob_grant')
          .values(chunk)
          .onConflict(overwrite(['host', 'hash'], ['at'])),
    );
  },
);

/** The keys are `HOST HASH`. */
const grantedPairs = defineLookup(
  (reader, pairs) =>
    selectList(reader, pairs)
      .crossJoin('blob_grant')
      .whereRef('host', '=', textBefore(reader, 'value', ' '))
      .whereRef('hash', '=', textAfter(reader, 'value', ' ')),
  ({ value }) => value,
);

export const isBlobGranted = async (reader: Reader, host: HostName, hash: Sha256): Promise<boolean> =>
  (await grantedPairs(reader, `${host} ${hash}`)).length > 0;

/**
 * Deletes up to `limit` grants older than `before` and returns the count. Grants for packs and applied catalogs are
 * kept.
 */
export const dropGrants = defineStatement(({ query }: Transaction, before: number, limit: number) => {
  const expired = query
    .selectFrom('blob_grant as expired')
    .select(['host', 'hash'])
    .where('at', '<', roundUp(before))
    .where('hash', 'not in', query.selectFrom('pack').select('hash'))
    .where(({ not, exists, selectFrom }) =>
      not(exists(selectFrom('applied').select('catalog').whereRef('catalog', '=', 'expired.hash'))),
    )
    .limit(limit);
  return query
    .deleteFrom('blob_grant')
    .where((eb) => eb(eb.refTuple('host', 'hash'), 'in', expired.$asTuple('host', 'hash')));
});
