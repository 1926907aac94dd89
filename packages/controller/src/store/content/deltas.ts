import { createHash } from 'node:crypto';
import { constants, crc32, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type Insertable, sql } from 'kysely';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn } from '../core/sql.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import type { Tables } from '../tables/tables.ts';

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

interface Candidate {
  readonly hash: string;
  /** Its compressed size. */
  readonly bytes: number;
  /** Set if the base is not stored yet. */
  readonly plain?: Uint8Array;
}

/** Compresses a batch of content. Use it in the transaction that stores the results, because unreferenced bases are deleted. */
export class DeltaEncoder {
  readonly #transaction: Transaction;
  readonly #candidates = new Map<string, readonly Candidate[]>();
  readonly #newBases: Insertable<Tables['delta_base']>[] = [];

  constructor(transaction: Transaction) {
    this.#transaction = transaction;
  }

  /** Compresses content against a base of its family, or a new base if none is similar. `bytes` includes a new base. */
  async encode(family: string, plain: Uint8Array): Promise<Delta & { readonly bytes: number }> {
    const result = (base: string | null, content: Uint8Array, baseBytes = 0) => ({
      base,
      checksum: crc32(content),
      content,
      bytes: content.length + baseBytes,
    });
    if (plain.length < MIN_COMPRESSED_BYTES) return result(null, plain);
    const candidates = this.#candidates.get(family) ?? (await this.#loadCandidates(family));
    for (const candidate of candidates) {
      const delta = compress(plain, candidate.plain ?? (await readBase(this.#transaction, candidate.hash)));
      if (delta.length <= candidate.bytes * MAX_DELTA_SHARE + DELTA_OVERHEAD_BYTES)
        return result(candidate.hash, delta);
    }
    const hash = createHash('sha256').update(plain).digest('hex');
    const content = compress(plain);
    this.#newBases.push({ hash, family, checksum: crc32(content), content });
    this.#candidates.set(family, [{ hash, bytes: content.length, plain }, ...candidates].slice(0, MAX_CANDIDATES));
    return result(hash, compress(plain, plain), content.length);
  }

  /** Call it before storing the deltas, which reference their bases. */
  async storeBases(): Promise<void> {
    await inChunks(this.#newBases.splice(0), (chunk) =>
      this.#transaction.query
        .insertInto('delta_base')
        .values(chunk)
        .onConflict((conflict) => conflict.doNothing()),
    );
  }

  async #loadCandidates(family: string): Promise<readonly Candidate[]> {
    const candidates = await this.#transaction.query
      .selectFrom('delta_base')
      .select(['hash', sql<number>`length(content)`.as('bytes')])
      .where('family', '=', family)
      .orderBy('id', 'desc')
      .limit(sql.lit(MAX_CANDIDATES))
      .execute();
    this.#candidates.set(family, candidates);
    return candidates;
  }
}

/**
 * Returns the content of the row that `find` returns, or undefined if there is none.
 * @throws ControllerError `damaged_store` if the row or its base is corrupt
 */
export async function readDelta(
  reader: Reader,
  find: () => Promise<readonly Delta[]>,
): Promise<Uint8Array | undefined> {
  const decode = async ([delta]: readonly Delta[]): Promise<Uint8Array | undefined> => {
    if (delta === undefined) return undefined;
    const content = verified(delta);
    return delta.base === null
      ? content
      : zstdDecompressSync(content, { dictionary: await readBase(reader, delta.base) });
  };
  // Pruning may delete the row and its base between the two reads. Real damage fails the second attempt too.
  return decode(await find()).catch(async () => decode(await find()));
}

/** Deletes up to `limit` unreferenced bases and returns the count. */
export const dropUnusedBases = defineStatement(({ query }: Transaction, limit: number) => {
  const unused = query
    .selectFrom('delta_base as unused')
    .select('id')
    .where(({ and, not, exists, selectFrom }) =>
      and([
        not(exists(selectFrom('delta_blob').select('base').whereRef('base', '=', 'unused.hash'))),
        not(exists(selectFrom('evaluation_cache').select('base').whereRef('base', '=', 'unused.hash'))),
      ]),
    );
  return query.deleteFrom('delta_base').where('id', 'in', unused.limit(limit));
});

function compress(plain: Uint8Array, dictionary?: Uint8Array): Uint8Array {
  const bytes = plain.length + (dictionary?.length ?? 0);
  // With its default window and hash table, zstd finds no matches in most of a large dictionary.
  const windowLog = Math.ceil(Math.log2(bytes));
  const large = { [constants.ZSTD_c_windowLog]: windowLog, [constants.ZSTD_c_hashLog]: Math.min(windowLog - 2, 22) };
  // Setting up the default level's tables takes several times as long as compressing a small delta.
  const small = dictionary !== undefined && bytes <= 64 * 1024 && { [constants.ZSTD_c_compressionLevel]: 1 };
  return zstdCompressSync(plain, {
    params: { [constants.ZSTD_c_checksumFlag]: 1, ...small, ...(bytes > 1024 ** 2 && large) },
    pledgedSrcSize: plain.length,
    ...(dictionary && { dictionary }),
  });
}

/** Decompressed bases by hash, the most recently used last. */
const cachedBases = new Map<string, Uint8Array>();
let cachedBytes = 0;

const baseRows = defineLookup(
  (reader, hashes) =>
    reader.query
      .selectFrom('delta_base')
      .select(['hash', 'checksum', 'content'])
      .where(isIn(reader, 'hash', hashes)),
  ({ hash }) => hash,
);

async function readBase(reader: Reader, hash: string): Promise<Uint8Array> {
  const [row] = cachedBases.has(hash) ? [] : await baseRows(reader, hash);
  // A concurrent call may have cached it in the meantime.
  const cached = cachedBases.get(hash);
  const base = cached ?? zstdDecompressSync(verified(row));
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
  throw new ControllerError('damaged_store', "the controller's store is damaged: a catalog or bundle is corrupt", {
    hint: 'Run: controller doctor',
  });
}
