import type { HostName, Sha256 } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
import { type Delta, decodeDelta, encodeDelta } from './deltas.ts';

// Earlier releases stored small catalogs uncompressed in `small_blob`. Those rows are read until they are collected.

/** Returns the content of a blob that is stored as a row, not as a file. */
export function blobRow(database: Database, hash: Sha256): Uint8Array | undefined {
  const delta = database.get<Delta>('SELECT base, checksum, content FROM delta_blob WHERE hash = ?', hash);
  if (delta !== undefined) return decodeDelta(database, delta);
  return database.get<{ content: Uint8Array }>('SELECT content FROM small_blob WHERE hash = ?', hash)?.content;
}

/** Returns the uncompressed size in bytes, or undefined if the blob is not stored as a row. */
export const blobRowSize = (database: Database, hash: Sha256): number | undefined =>
  database.get<{ size: number }>(
    'SELECT size FROM delta_blob WHERE hash = ?1 UNION ALL SELECT length(content) FROM small_blob WHERE hash = ?1',
    hash,
  )?.size;

/** Blobs of one `family` are expected to be similar. */
export const putBlobRow = defineWrite((database: Database, hash: Sha256, family: string, plain: Uint8Array): void => {
  if (blobRowSize(database, hash) !== undefined) return;
  const { base, checksum, content } = encodeDelta(database, family, plain);
  database.run(
    'INSERT INTO delta_blob (hash, size, base, checksum, content) VALUES (?, ?, ?, ?, ?)',
    ...[hash, plain.length, base, checksum, content],
  );
});

/** Deletes every row that belongs to a blob. */
export const dropBlobRow = defineWrite((database: Database, hash: Sha256): void => {
  database.run('DELETE FROM delta_blob WHERE hash = ?', hash);
  database.run('DELETE FROM small_blob WHERE hash = ?', hash);
  database.run('DELETE FROM catalog_artifact WHERE catalog = ?', hash);
  unmarkBlob(hash).applyTo(database);
});

/** Returns the next `limit` hashes after `after`, in order. Includes both blob rows and blobs marked as unused. */
export const blobHashesAfter = (database: Database, after: string, limit: number): readonly Sha256[] =>
  database
    .all<{ hash: Sha256 }>(
      `SELECT hash FROM delta_blob WHERE hash > ?1 UNION SELECT hash FROM small_blob WHERE hash > ?1
       UNION SELECT hash FROM unused_blob WHERE hash > ?1 ORDER BY hash LIMIT ?2`,
      ...[after, limit],
    )
    .map(({ hash }) => hash);

/** Returns the applied catalogs, artifacts and packs that have no row, and so must have a file. */
export const requiredFiles = (database: Database): readonly Sha256[] =>
  database
    .all<{ hash: Sha256 }>(
      `SELECT hash FROM (SELECT catalog AS hash FROM applied UNION SELECT sha256 FROM artifact UNION SELECT hash FROM pack)
       WHERE hash NOT IN (SELECT hash FROM delta_blob) AND hash NOT IN (SELECT hash FROM small_blob)`,
    )
    .map(({ hash }) => hash);

/** Returns when the collector first found the blob unreferenced, unless it has been used since. */
export const unusedSince = (database: Database, hash: Sha256): number | undefined =>
  database.get<{ since: number }>('SELECT since FROM unused_blob WHERE hash = ?', hash)?.since;

export const markBlobUnused = defineWrite((database: Database, hash: Sha256, now: number): number =>
  database.run('INSERT INTO unused_blob (hash, since) VALUES (?, ?) ON CONFLICT DO NOTHING', hash, now),
);

export const unmarkBlob = defineWrite((database: Database, hash: Sha256): number =>
  database.run('DELETE FROM unused_blob WHERE hash = ?', hash),
);

/** Returns true if any host has a grant for the blob, or a stored catalog references it. */
export const isGrantedOrNamed = (database: Database, hash: Sha256): boolean =>
  database.get(
    'SELECT 1 FROM blob_grant WHERE hash = ?1 UNION ALL SELECT 1 FROM catalog_artifact WHERE sha256 = ?1',
    hash,
  ) !== undefined;

/** Allows `host` to fetch these blobs. Other hosts need their own grants. */
export const grantBlobs = defineWrite((database: Database, host: HostName, hashes: readonly Sha256[]): void => {
  const sql = 'INSERT INTO blob_grant (host, hash, at) VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET at = excluded.at';
  for (const hash of hashes) database.run(sql, host, hash, Date.now());
});

export const isBlobGranted = (database: Database, host: HostName, hash: Sha256): boolean =>
  database.get('SELECT 1 FROM blob_grant WHERE host = ? AND hash = ?', host, hash) !== undefined;

/**
 * Deletes up to `limit` grants older than `before` and returns the count. Grants for packs and applied catalogs are
 * kept.
 */
export const dropGrants = defineWrite((database: Database, before: number, limit: number): number =>
  database.run(
    `DELETE FROM blob_grant WHERE (host, hash) IN (SELECT host, hash FROM blob_grant AS old
       WHERE at < ? AND hash NOT IN (SELECT hash FROM pack)
         AND NOT EXISTS (SELECT 1 FROM applied WHERE catalog = old.hash) LIMIT ?)`,
    ...[before, limit],
  ),
);
