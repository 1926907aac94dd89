import { createHash, type Hash } from 'node:crypto';
import { createReadStream, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { join } from 'node:path';
import type { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';

/** Running hash of the first `size` bytes of a file. */
interface Hashed {
  readonly hash: Hash;
  size: number;
}

/**
 * Maximum number of running hashes cached between chunks, well above the usual number of concurrent uploads. An evicted
 * hash is recomputed from the file.
 */
const MAX_HASHED = 64;

/** Manages incomplete uploads, one file each, in a directory that is never served. */
export class PartialFiles {
  readonly #dir: string;
  readonly #hashed = new Map<Sha256, Hashed>();

  /** Deletes any files in the directory that are not listed in `known`. */
  constructor(dir: string, known: ReadonlySet<string>) {
    this.#dir = dir;
    mkdirSync(dir, { recursive: true, mode: 0o700 });
    for (const name of readdirSync(dir)) if (!known.has(name)) rmSync(join(dir, name));
  }

  pathOf(sha256: Sha256): string {
    return join(this.#dir, sha256);
  }

  /** Returns the number of bytes received so far. */
  sizeOf(sha256: Sha256): number {
    return statSync(this.pathOf(sha256), { throwIfNoEntry: false })?.size ?? 0;
  }

  drop(sha256: Sha256): void {
    this.#hashed.delete(sha256);
    rmSync(this.pathOf(sha256), { force: true });
  }

  /**
   * Appends chunks to the file. Returns the file's hash once it has `totalSize` bytes, otherwise undefined. Bytes
   * already written are kept if the stream fails.
   * @throws ControllerError `too_large` if the data exceeds `totalSize`
   */
  async append(sha256: Sha256, chunks: AsyncIterable<Uint8Array>, totalSize: number): Promise<string | undefined> {
    const file = await open(this.pathOf(sha256), 'a', 0o600);
    try {
      const hashed = await this.#hashedSoFar(sha256);
      for await (const chunk of chunks) {
        if (hashed.size + chunk.length > totalSize) {
          throw new ControllerError('too_large', `the upload exceeds its declared size of ${totalSize} bytes`);
        }
        await writeAll(file, chunk);
        hashed.hash.update(chunk);
        hashed.size += chunk.length;
      }
      if (hashed.size < totalSize) return undefined;
      await file.sync();
      return hashed.hash.copy().digest('hex');
    } catch (error) {
      // A partially written chunk is in the file but not in the hash, so discard the cached hash.
      this.#hashed.delete(sha256);
      throw error;
    } finally {
      await file.close();
    }
  }

  async #hashedSoFar(sha256: Sha256): Promise<Hashed> {
    const size = this.sizeOf(sha256);
    const known = this.#hashed.get(sha256);
    if (known?.size === size) return known;
    const hashed = { hash: createHash('sha256'), size };
    if (size > 0) for await (const chunk of createReadStream(this.pathOf(sha256))) hashed.hash.update(chunk as Buffer);
    this.#hashed.delete(sha256);
    this.#hashed.set(sha256, hashed);
    for (const old of [...this.#hashed.keys()].slice(0, -MAX_HASHED)) this.#hashed.delete(old);
    return hashed;
  }
}

async function writeAll(file: FileHandle, chunk: Uint8Array): Promise<void> {
  for (let done = 0; done < chunk.length;) done += (await file.write(chunk, done)).bytesWritten;
}
