import { mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Sha256 } from '@rolecall/protocol';
import type { Logger } from 'pino';
import { CachedBlob, PARTIAL } from './cached-blob.ts';

/** Each file counts as at least this large, which bounds their number too. */
const MIN_COST_BYTES = 64 * 1024;
/** After a disk error, such as a full disk, nothing is added for this long. */
const BYPASS_MS = 600_000;

const costOf = (size: number): number => Math.max(size, MIN_COST_BYTES);

/** A relay's disk cache of blobs by hash. It evicts the least recently used. Callers must check access first. */
export class BlobCache {
  readonly #directory: string;
  readonly #maxBytes: number;
  readonly #log: Logger;
  /** Ordered by last use, oldest first. */
  readonly #blobs = new Map<string, CachedBlob>();
  #usedBytes = 0;
  #bypassUntil = 0;

  constructor(directory: string, maxBytes: number, log: Logger) {
    this.#directory = directory;
    this.#maxBytes = maxBytes;
    this.#log = log;
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    const files = readdirSync(directory).map((name) => ({ name, stats: statSync(join(directory, name)) }));
    for (const { name, stats } of files.sort((a, b) => a.stats.atimeMs - b.stats.atimeMs)) {
      if (name.endsWith(PARTIAL)) rmSync(join(directory, name));
      else if (Sha256.safeParse(name).success) this.#add(name, stats.size);
    }
    this.#makeRoom(0);
  }

  /** Returns a blob, and starts its download if it is missing. Returns undefined if there is no room for it. */
  get(hash: string, size: number, download: () => AsyncIterable<Buffer>): CachedBlob | undefined {
    const cached = this.#blobs.get(hash);
    const isOnDisk = () => statSync(join(this.#directory, hash), { throwIfNoEntry: false })?.size === size;
    if (cached?.size === size && (!cached.isComplete || isOnDisk())) {
      this.#blobs.delete(hash);
      this.#blobs.set(hash, cached);
      return cached;
    }
    this.#forget(hash);
    if (performance.now() < this.#bypassUntil || !this.#makeRoom(costOf(size))) return undefined;
    const blob = this.#add(hash, size);
    blob.fill(download(), hash).catch((err: NodeJS.ErrnoException) => {
      this.#log.warn({ err, hash }, 'could not cache a blob');
      this.#forget(hash);
      if (err.syscall !== undefined) this.#bypassUntil = performance.now() + BYPASS_MS;
    });
    return blob;
  }

  #add(hash: string, size: number): CachedBlob {
    const blob = new CachedBlob(join(this.#directory, hash), size);
    this.#blobs.set(hash, blob);
    this.#usedBytes += costOf(size);
    return blob;
  }

  #forget(hash: string): void {
    const blob = this.#blobs.get(hash);
    if (blob !== undefined) this.#usedBytes -= costOf(blob.size);
    this.#blobs.delete(hash);
  }

  #makeRoom(bytes: number): boolean {
    if (bytes > this.#maxBytes) return false;
    for (const [hash, blob] of this.#blobs) {
      if (this.#usedBytes + bytes <= this.#maxBytes) break;
      if (!blob.isComplete) continue;
      rmSync(join(this.#directory, hash), { force: true });
      this.#forget(hash);
    }
    return this.#usedBytes + bytes <= this.#maxBytes;
  }
}
