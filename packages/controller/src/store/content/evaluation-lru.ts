import type { Json } from '@rolecall/protocol';

/**
 * Minimum entry size, in characters of JSON. Smaller results are cheap to reread, and a large fleet has thousands of
 * them.
 */
const MIN_ENTRY_LENGTH = 8 * 1024;
/** Total cache size, in characters of JSON. */
const MAX_TOTAL_LENGTH = 4 * 1024 * 1024;

/** An in-memory LRU cache of large, parsed evaluation results. */
export class EvaluationLru {
  readonly #entries = new Map<string, { readonly answer: Json; readonly length: number }>();
  #length = 0;

  find(key: string): Json | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined) return undefined;
    this.#entries.delete(key);
    this.#entries.set(key, entry);
    return entry.answer;
  }

  /** @param length Length of the result as JSON. */
  keep(key: string, answer: Json, length: number): void {
    if (length < MIN_ENTRY_LENGTH || length > MAX_TOTAL_LENGTH || this.#entries.has(key)) return;
    this.#entries.set(key, { answer, length });
    this.#length += length;
    for (const [oldest, entry] of this.#entries) {
      if (this.#length <= MAX_TOTAL_LENGTH) return;
      this.#entries.delete(oldest);
      this.#length -= entry.length;
    }
  }
}
