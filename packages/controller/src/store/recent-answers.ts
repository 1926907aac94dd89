import type { Json } from '@rolecall/protocol';

/** A shorter answer is cheap to read again, and a large fleet has thousands of them. In characters of JSON. */
const LEAST = 8 * 1024;
/** Of all answers together, in characters of JSON. */
const MOST = 4 * 1024 * 1024;

/** Large answers of sites, parsed. The one that was used longest ago makes room for a new one. */
export class RecentAnswers {
  readonly #kept = new Map<string, { readonly answer: Json; readonly length: number }>();
  #length = 0;

  find(key: string): Json | undefined {
    const kept = this.#kept.get(key);
    if (kept === undefined) return undefined;
    this.#kept.delete(key);
    this.#kept.set(key, kept);
    return kept.answer;
  }

  /** `length`: of the answer as JSON. */
  keep(key: string, answer: Json, length: number): void {
    if (length < LEAST || length > MOST || this.#kept.has(key)) return;
    this.#kept.set(key, { answer, length });
    this.#length += length;
    for (const [oldest, kept] of this.#kept) {
      if (this.#length <= MOST) return;
      this.#kept.delete(oldest);
      this.#length -= kept.length;
    }
  }
}
