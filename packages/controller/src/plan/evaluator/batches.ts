import { nextTurn } from '../../time-slicing.ts';

/** The evaluators work on one batch while the controller handles the results of the other. */
const MAX_RUNNING = 2;

/**
 * Starts concurrent calls together, and settles them together, in order. Their callers then share lookups and commits.
 * If results trickled in, each would get its own transaction and disk sync.
 */
export class Batches {
  readonly #size: number;
  /** Each function starts a call, and resolves to a function that delivers its outcome. */
  readonly #waiting: (() => Promise<() => void>)[] = [];
  #running = 0;

  constructor(size: number) {
    this.#size = size;
  }

  add<T>(call: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#waiting.push(() =>
        call().then(
          (result) => () => resolve(result),
          (error: unknown) => () => reject(error),
        ),
      );
      if (this.#running < MAX_RUNNING) void this.#drain();
    });
  }

  async #drain(): Promise<void> {
    this.#running++;
    await nextTurn();
    while (this.#waiting.length > 0) {
      const batch = this.#waiting.splice(0, this.#size);
      for (const deliver of await Promise.all(batch.map((start) => start()))) deliver();
    }
    this.#running--;
  }
}
