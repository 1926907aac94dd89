import { createHash } from 'node:crypto';
import { constants, crc32, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** Shorter content is stored uncompressed. */
const MIN_COMPRESSED_BYTES = 768;
/** How many of a family's newest bases are tried. The hosts of one role may fall into a few different groups. */
const MAX_CANDIDATES = 4;
/**
 * Maximum size of a delta as a fraction of its compressed base, plus the frame overhead. A larger delta starts a new
 * base.
 */
const MAX_DELTA_SHARE = 1 / 3;
const DELTA_OVERHEAD_BYTES = 64;
const MAX_CACHED_BYTES = 32 * 1024 ** 2;

/**
 * Content as it is stored. The catalogs of one role differ little between hosts and between versions of a site, so each
 * is compressed with a similar one, its base, as the dictionary. What they share is then stored once.
 */
export interface Delta {
  /** The hash of the base, or null if `content` is not compressed. */
  readonly base: string | null;
  readonly checksum: number;
  readonly content: Uint8Array;
}

/**
 * Compresses content against a base of its family, and stores a new base if none is similar. Call it in the transaction
 * that stores the result, because unreferenced bases are deleted. `bytes` includes a new base.
 */
export function encodeDelta(database: Database, family: string, plain: Uint8Array): Delta & { readonly bytes: number } {
  const result = (base: string | null, content: Uint8Array, baseBytes = 0) => ({
    base,
    checksum: crc32(content),
    content,
    bytes: content.length + baseBytes,
  });
  if (plain.length < MIN_COMPRESSED_BYTES) return result(null, plain);
  const candidates = database.all<{ hash: string; bytes: number }>(
    `SELECT hash, length(content) AS bytes FROM delta_base WHERE family = ? ORDER BY id DESC LIMIT ${MAX_CANDIDATES}`,
    family,
  );
  for (const { hash, bytes } of candidates) {
    const delta = compress(plain, readBase(database, hash));
    if (delta.length <= bytes * MAX_DELTA_SHARE + DELTA_OVERHEAD_BYTES) return result(hash, delta);
  }
  const hash = createHash('sha256').update(plain).digest('hex');
  const base = compress(plain);
  database.run(
    'INSERT INTO delta_base (hash, family, checksum, content) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING',
    ...[hash, family, crc32(base), base],
  );
  return result(hash, compress(plain, plain), base.length);
}

/** @throws ControllerError `damaged_store` if the row or its base is corrupt */
export function decodeDelta(database: Database, delta: Delta): Uint8Array {
  const content = verified(delta);
  return delta.base === null ? content : zstdDecompressSync(content, { dictionary: readBase(database, delta.base) });
}

/** Deletes up to `limit` unreferenced bases and returns the count. */
export const dropUnusedBases = defineWrite((database: Database, limit: number): number =>
  database.run(
    `DELETE FROM delta_base WHERE id IN (SELECT id FROM delta_base AS unused
       WHERE NOT EXISTS (SELECT 1 FROM delta_blob WHERE base = unused.hash)
         AND NOT EXISTS (SELECT 1 FROM evaluation_cache WHERE base = unused.hash) LIMIT ?)`,
    limit,
  ),
);

function compress(plain: Uint8Array, dictionary?: Uint8Array): Uint8Array {
  const bytes = plain.length + (dictionary?.length ?? 0);
  // With its default window and hash table, zstd finds no matches in most of a large dictionary.
  const windowLog = Math.ceil(Math.log2(bytes));
  const large = { [constants.ZSTD_c_windowLog]: windowLog, [constants.ZSTD_c_hashLog]: Math.min(windowLog - 2, 22) };
  return zstdCompressSync(plain, {
    params: { [constants.ZSTD_c_checksumFlag]: 1, ...(bytes > 1024 ** 2 && large) },
    pledgedSrcSize: plain.length,
    ...(dictionary && { dictionary }),
  });
}

/** Decompressed bases by hash, the most recently used last. */
const cachedBases = new Map<string, Uint8Array>();
let cachedBytes = 0;

function readBase(database: Database, hash: string): Uint8Array {
  const cached = cachedBases.get(hash);
  const base =
    cached ??
    zstdDecompressSync(verified(database.get('SELECT checksum, content FROM delta_base WHERE hash = ?', hash)));
  cachedBases.delete(hash);
  cachedBases.set(hash, base);
  if (cached === undefined) cachedBytes += base.length;
  for (const [oldest, { length }] of cachedBases) {
    if (cachedBytes <= MAX_CACHED_BYTES) break;
    cachedBases.delete(oldest);
    cachedBytes -= length;
  }
  return base;
}

function verified(row: Omit<Delta, 'base'> | undefined): Uint8Array {
  if (row !== undefined && crc32(row.content) === row.checksum) return row.content;
  throw new ControllerError('damaged_store', "The controller's store is damaged: a catalog or bundle is corrupt", {
    hint: 'Run: controller doctor',
  });
}
