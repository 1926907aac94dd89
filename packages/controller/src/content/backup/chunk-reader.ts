/** Reads exact byte counts from a stream of arbitrarily sized chunks. */
export class ChunkReader {
  readonly #source: AsyncIterator<Uint8Array>;
  #rest: Uint8Array = new Uint8Array();
  #isCut = false;

  constructor(source: AsyncIterable<Uint8Array>) {
    this.#source = source[Symbol.asyncIterator]();
  }

  /** Whether the stream ended before a read could be satisfied. */
  get isCut(): boolean {
    return this.#isCut;
  }

  /** Yields the next `size` bytes as they arrive. Throws if the stream ends early. */
  async *next(size: number): AsyncGenerator<Uint8Array> {
    for (let remaining = size; remaining > 0;) {
      if (this.#rest.length === 0 && !(await this.#fill())) {
        this.#isCut = true;
        throw new Error('unexpected end of file');
      }
      const chunk = this.#rest.subarray(0, remaining);
      this.#rest = this.#rest.subarray(chunk.length);
      remaining -= chunk.length;
      yield chunk;
    }
  }

  async exactly(size: number): Promise<Buffer> {
    const chunks: Uint8Array[] = [];
    for await (const chunk of this.next(size)) chunks.push(chunk);
    return Buffer.concat(chunks);
  }

  async isOver(): Promise<boolean> {
    return this.#rest.length === 0 && !(await this.#fill());
  }

  /** Releases the source stream. */
  async close(): Promise<void> {
    await this.#source.return?.();
  }

  async #fill(): Promise<boolean> {
    while (this.#rest.length === 0) {
      const { done, value } = await this.#source.next();
      if (done === true) return false;
      this.#rest = value;
    }
    return true;
  }
}
