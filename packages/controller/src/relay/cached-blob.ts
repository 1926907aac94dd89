import { createHash } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { closeSync, fsync, openSync, read, renameSync, rmSync, writeFile } from 'node:fs';
import { promisify } from 'node:util';

const CHUNK_BYTES = 64 * 1024;
export const PARTIAL = '.part';

/** A file in a relay's cache. Hosts can read it while it is still arriving, so a slow link does not time them out. */
export class CachedBlob {
  readonly size: number;
  readonly #path: string;
  readonly #events = new EventEmitter().setMaxListeners(0);
  #available: number;
  #isComplete = true;
  #error: unknown;

  constructor(path: string, size: number) {
    this.#path = path;
    this.size = this.#available = size;
  }

  get isComplete(): boolean {
    return this.#isComplete;
  }

  /** Writes the file. If that fails or the content has another hash, deletes it and fails all readers. */
  async fill(content: AsyncIterable<Buffer>, sha256: string): Promise<void> {
    this.#isComplete = false;
    this.#available = 0;
    try {
      await this.#write(content, sha256);
      renameSync(this.#path + PARTIAL, this.#path);
      this.#isComplete = true;
      this.#available = this.size;
    } catch (error) {
      this.#error = error;
      rmSync(this.#path + PARTIAL, { force: true });
      throw error;
    } finally {
      this.#events.emit('progress');
    }
  }

  /** Yields the content from byte `start`. Evicting the file does not affect a reader that has started. */
  async *read(start: number): AsyncIterable<Buffer> {
    // Opened synchronously, so that it cannot be renamed in between.
    const file = openSync(this.#isComplete ? this.#path : this.#path + PARTIAL, 'r');
    try {
      for (let position = start; position < this.size;) {
        while (this.#error === undefined && position >= this.#available) await once(this.#events, 'progress');
        if (this.#error !== undefined) throw this.#error;
        const chunk = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, this.#available - position));
        const { bytesRead } = await promisify(read)(file, chunk, 0, chunk.length, position);
        if (bytesRead === 0) throw new Error(`${this.#path} is truncated`);
        position += bytesRead;
        yield chunk.subarray(0, bytesRead);
      }
    } finally {
      closeSync(file);
    }
  }

  async #write(content: AsyncIterable<Buffer>, sha256: string): Promise<void> {
    const file = openSync(this.#path + PARTIAL, 'w', 0o600);
    try {
      const hash = createHash('sha256');
      for await (const chunk of content) {
        await promisify(writeFile)(file, chunk);
        hash.update(chunk);
        // Hold back the last byte until the hash is verified.
        this.#available = Math.min(this.#available + chunk.length, this.size - 1);
        this.#events.emit('progress');
      }
      if (hash.digest('hex') !== sha256) throw new Error(`checksum mismatch for blob ${sha256}`);
      await promisify(fsync)(file);
    } finally {
      closeSync(file);
    }
  }
}
