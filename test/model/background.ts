import type { TestSeams } from '../../packages/controller/src/contract/test-seams.ts';

/** Runs a controller's background work on demand and one task at a time, so that no result depends on timing. */
export class Background {
  readonly #loops = new Set<() => Promise<void>>();
  readonly #tasks: (() => Promise<void>)[] = [];

  readonly repeat: Required<TestSeams>['repeat'] = (_pauseMs, work) => {
    const stopping = new AbortController();
    const loop = () => work(stopping.signal);
    this.#loops.add(loop);
    return async () => {
      this.#loops.delete(loop);
      stopping.abort();
    };
  };

  readonly runTask: Required<TestSeams>['runTask'] = (work) =>
    new Promise((resolve) => this.#tasks.push(() => work().finally(resolve)));

  /** Runs each loop once, with the tasks that it starts. Rejects with any error that the controller would only log. */
  async tick(afterTask: () => Promise<void>): Promise<void> {
    const errors: unknown[] = [];
    const keep = (error: unknown) => errors.push(error);
    for (const loop of this.#loops) {
      await loop().catch(keep);
      for (const task of this.#tasks.splice(0)) await task().then(afterTask).catch(keep);
    }
    if (errors.length > 0) throw errors[0];
  }
}
