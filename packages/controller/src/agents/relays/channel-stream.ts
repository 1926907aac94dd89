import { Duplex } from 'node:stream';
import type { Channel } from './channel.ts';

const CHUNK_BYTES = 64 * 1024;
const NORMAL = 1000;

/** A channel as a byte stream, with as much of a socket's interface as `node:http` needs. */
export class ChannelStream extends Duplex {
  readonly #channel: Channel;
  #idleTimer: NodeJS.Timeout | undefined;
  /** Completes the write that is waiting for room. */
  #written: (() => void) | undefined;

  constructor(channel: Channel) {
    super({ allowHalfOpen: false });
    this.#channel = channel;
    channel.on('message', (data: Buffer) => {
      this.#idleTimer?.refresh();
      if (!this.push(data)) channel.pause();
    });
    channel.once('close', (code: number) => {
      if (code !== NORMAL) return void this.destroy();
      this.push(null);
      this.#finishWrite();
    });
  }

  setTimeout(ms: number): this {
    clearTimeout(this.#idleTimer);
    this.#idleTimer = ms > 0 ? setTimeout(() => this.emit('timeout'), ms).unref() : undefined;
    return this;
  }

  override _read(): void {
    this.#channel.resume();
  }

  override _write(data: Buffer, _: BufferEncoding, written: () => void): void {
    this.#written = written;
    this.#send(data);
  }

  override _final(done: () => void): void {
    this.#channel.close(NORMAL, '');
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    clearTimeout(this.#idleTimer);
    this.#channel.terminate();
    done(error);
  }

  #send(data: Buffer): void {
    this.#idleTimer?.refresh();
    if (data.length === 0 || !this.#channel.isOpen) this.#finishWrite();
    else {
      // `send` copies the bytes. Frames are batched, and the writer may reuse its buffer before this one goes out.
      this.#channel.send(data.subarray(0, CHUNK_BYTES));
      this.#channel.onceRoom(() => this.#send(data.subarray(CHUNK_BYTES)));
    }
  }

  #finishWrite(): void {
    const written = this.#written;
    this.#written = undefined;
    written?.();
  }
}
