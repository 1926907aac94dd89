import type { Socket } from 'node:net';

/** The controller sends no longer line in the head of an answer, or before a chunk. */
const MAX_LINE = 16 * 1024;
const LINE_END = '\r\n';

/** One connection to the controller's local socket, read by lines and by lengths. Reading throws once it is closed. */
export class SocketConnection {
  readonly socket: Socket;
  readonly #pieces: AsyncIterator<Buffer>;
  #rest: Buffer = Buffer.alloc(0);

  constructor(path: string) {
    // An error reaches whoever reads next. An idle connection has no reader.
    this.socket = process
      .getBuiltinModule('node:net')
      .connect(path)
      .on('error', () => {});
    this.#pieces = this.socket[Symbol.asyncIterator]();
  }

  /** The next line, without its end. */
  async line(): Promise<string> {
    for (;;) {
      const end = this.#rest.indexOf(LINE_END);
      if (end >= 0) return this.#cut(end + LINE_END.length).toString('latin1', 0, end);
      if (this.#rest.length > MAX_LINE) throw new RangeError(`a line of its answer is longer than ${MAX_LINE} bytes`);
      this.#rest = Buffer.concat([this.#rest, await this.#next()]);
    }
  }

  /** The next `length` bytes, as they come. */
  async *bytes(length: number): AsyncIterable<Buffer> {
    for (let left = length; left > 0; ) {
      if (this.#rest.length === 0) this.#rest = await this.#next();
      const piece = this.#cut(left);
      left -= piece.length;
      yield piece;
    }
  }

  #cut(length: number): Buffer {
    const piece = this.#rest.subarray(0, length);
    this.#rest = this.#rest.subarray(length);
    return piece;
  }

  async #next(): Promise<Buffer> {
    const { done, value } = await this.#pieces.next();
    if (done === true) throw Object.assign(new Error('the connection was closed'), { code: 'ECONNRESET' });
    return value;
  }
}
