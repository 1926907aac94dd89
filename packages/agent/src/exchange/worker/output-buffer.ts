import type { Readable } from 'node:stream';
import { MAX_EXCHANGE_BYTES } from '@rolecall/protocol/limits';

/** Holds a stream's output until the caller confirms it, and pauses the stream while a full chunk is waiting. */
export class OutputBuffer {
  bytes = Buffer.alloc(0);
  #offset = 0;
  readonly #stream: Readable;

  constructor(stream: Readable, onChange: () => void) {
    this.#stream = stream;
    stream.on('end', onChange).on('data', (chunk: Buffer) => {
      this.bytes = Buffer.concat([this.bytes, chunk]);
      if (this.bytes.length >= MAX_EXCHANGE_BYTES) stream.pause();
      onChange();
    });
  }

  get hasEnded(): boolean {
    return this.#stream.readableEnded;
  }

  discardUpTo(offset: number): void {
    const count = offset - this.#offset;
    if (count < 0 || count > this.bytes.length) throw new Error(`output at offset ${offset} is not available`);
    this.bytes = this.bytes.subarray(count);
    this.#offset = offset;
    if (this.bytes.length < MAX_EXCHANGE_BYTES) this.#stream.resume();
  }
}
