import { closeSync, openSync, writeSync } from 'node:fs';
import { messageOf } from '../../error.ts';
import { Redactor } from './redact.ts';

/** Bytes kept from the start of a stream. */
export const HEAD_BYTES = 63 * 1024 * 1024;
/** Bytes kept from the end of a stream that exceeds `HEAD_BYTES`. */
export const TAIL_BYTES = 1024 * 1024;

/**
 * Writes one output stream to disk with secrets redacted. The file holds at most `HEAD_BYTES` + `TAIL_BYTES`, plus a
 * truncation notice.
 */
export class SpooledStream {
  readonly #redactor: Redactor;
  readonly #head: number;
  readonly #tail: number;
  readonly #fd: number;
  #isClosed = false;
  #written = 0;
  /** The most recent chunks that didn't fit in the head, their size, and the total overflow. */
  #tailChunks: Buffer[] = [];
  #tailBytes = 0;
  #overflowBytes = 0;
  #failure: string | undefined;

  constructor(path: string, hide: readonly string[], bounds = { head: HEAD_BYTES, tail: TAIL_BYTES }) {
    this.#redactor = new Redactor(hide);
    this.#head = bounds.head;
    this.#tail = bounds.tail;
    this.#fd = openSync(path, 'a', 0o600);
  }

  /** The number of bytes omitted between head and tail. */
  get omittedBytes(): number {
    return Math.max(0, this.#overflowBytes - this.#tail);
  }

  push(chunk: Uint8Array): void {
    this.#keep(this.#redactor.push(chunk));
  }

  /** Flushes bytes that were buffered as a possible start of a secret. */
  showHeld(): void {
    if (!this.#isClosed) this.#keep(this.#redactor.end());
  }

  /** Flushes and closes the stream. Returns the reason if some output could not be written. */
  end(): string | undefined {
    this.#keep(this.#redactor.end());
    if (this.#overflowBytes > 0) this.#writeTail();
    closeSync(this.#fd);
    this.#isClosed = true;
    return this.#failure;
  }

  #keep(bytes: Buffer): void {
    const fits = bytes.subarray(0, Math.max(0, this.#head - this.#written));
    this.#write(fits);
    this.#written += fits.length;
    if (fits.length < bytes.length) this.#bufferTail(bytes.subarray(fits.length));
  }

  #bufferTail(bytes: Buffer): void {
    this.#overflowBytes += bytes.length;
    this.#tailChunks.push(Buffer.from(bytes.subarray(-this.#tail)));
    this.#tailBytes += Math.min(bytes.length, this.#tail);
    if (this.#tailBytes <= 2 * this.#tail) return;
    this.#tailChunks = [Buffer.concat(this.#tailChunks).subarray(-this.#tail)];
    this.#tailBytes = this.#tail;
  }

  #writeTail(): void {
    const end = Buffer.concat(this.#tailChunks).subarray(-this.#tail);
    const omitted = this.#overflowBytes - end.length;
    if (omitted > 0) this.#write(Buffer.from(`\n[rolecall: ${omitted} bytes of output omitted]\n`));
    this.#write(end);
  }

  /** A full disk must not stop the program. Further output is dropped, and `end` reports the error. */
  #write(bytes: Buffer): void {
    if (this.#failure !== undefined) return;
    try {
      for (let at = 0; at < bytes.length;) at += writeSync(this.#fd, bytes, at);
    } catch (thrown) {
      this.#failure = messageOf(thrown);
    }
  }
}
