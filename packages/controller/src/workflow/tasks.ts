/** Runs named tasks in the background, at most one for each name. */
export class Tasks {
  readonly #running = new Map<string, Promise<void>>();
  readonly #onError: (error: unknown) => void;

  constructor(onError: (error: unknown) => void) {
    this.#onError = onError;
  }

  /** Does nothing if a task with this name is running. Errors are ignored once `signal` is aborted. */
  start(name: string, signal: AbortSignal, work: () => Promise<void>): void {
    if (this.#running.has(name) || signal.aborted) return;
    const done = work().catch((error: unknown) => {
      if (!signal.aborted) this.#onError(error);
    });
    this.#running.set(
      name,
      done.finally(() => this.#running.delete(name)),
    );
  }

  async settled(): Promise<void> {
    await Promise.all(this.#running.values());
  }
}
