import type { Sha256 } from '@rolecall/protocol';
import { commit, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import {
  chunkedBlobs,
  dropChunks,
  dropOrphanedChunks,
  hasIntactChunks,
  readChunks,
  runStatement,
  writeChunks,
} from '../../store/postgres/blob-chunks.ts';
import { BlobFiles } from './blob-files.ts';

/** Stores blobs in PostgreSQL, so that every controller has them. The directory is only a cache. */
export class SharedBlobFiles extends BlobFiles {
  readonly #database: Database;
  /** Only the leader writes, so this stays equal to the table. */
  readonly #sizes: Map<Sha256, number>;
  readonly #transfers = new Map<Sha256, Promise<void>>();
  /** Blobs whose chunks the next `adopt` replaces. */
  readonly #damaged = new Set<Sha256>();

  private constructor(database: Database, directory: string, sizes: Map<Sha256, number>) {
    super(directory);
    this.#database = database;
    this.#sizes = sizes;
  }

  static async open(database: Database, directory: string): Promise<SharedBlobFiles> {
    await commit(database, dropOrphanedChunks());
    return new SharedBlobFiles(database, directory, await chunkedBlobs(database));
  }

  override sizeOf(hash: Sha256): number | undefined {
    return this.#sizes.get(hash);
  }

  /** Downloads the blob first, unless it is cached. */
  override async pathOf(hash: Sha256): Promise<string> {
    const size = this.sizeOf(hash);
    if (size !== undefined && super.sizeOf(hash) !== size) {
      const cache = (draft: string): Promise<void> => super.adopt(hash, draft);
      await this.#transfer(hash, () => this.withDraft(hash, readChunks(this.#database, hash), size, cache));
    }
    return super.pathOf(hash);
  }

  /** Checks the chunks, and the cached copy if there is one. */
  override async isDamaged(hash: Sha256): Promise<boolean> {
    if (!this.#sizes.has(hash)) return false;
    if (await hasIntactChunks(this.#database, hash)) return super.sizeOf(hash) !== undefined && super.isDamaged(hash);
    this.#damaged.add(hash);
    return true;
  }

  /** Includes cached copies of deleted blobs, so that they are collected too. */
  override async list(): Promise<readonly Sha256[]> {
    return [...new Set([...this.#sizes.keys(), ...(await super.list())])];
  }

  override async adopt(hash: Sha256, path: string): Promise<void> {
    const run = (sql: string, ...values: unknown[]) => commit(this.#database, runStatement(sql, ...values));
    if (this.#damaged.has(hash)) {
      await commit(this.#database, dropChunks([hash]));
      if (this.#damaged.delete(hash)) this.#sizes.delete(hash);
    }
    while (!this.#sizes.has(hash))
      await this.#transfer(hash, async () => void this.#sizes.set(hash, await writeChunks(run, hash, path)));
    await super.adopt(hash, path);
  }

  /** Spares the chunks of an upload in progress. */
  override removalWrites(hashes: readonly Sha256[]): readonly StoreWrite[] {
    const stored = hashes.filter((hash) => this.#sizes.has(hash));
    return stored.length === 0 ? [] : [dropChunks(stored)];
  }

  override remove(hash: Sha256): void {
    this.#sizes.delete(hash);
    this.#damaged.delete(hash);
    super.remove(hash);
  }

  /** Concurrent callers share one transfer. */
  #transfer(hash: Sha256, start: () => Promise<void>): Promise<void> {
    const transfer = this.#transfers.get(hash) ?? start().finally(() => this.#transfers.delete(hash));
    this.#transfers.set(hash, transfer);
    return transfer;
  }
}
