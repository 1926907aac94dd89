import { ControllerError } from '@rolecall/protocol/controller-error';

const MAX_RETRIES = 3;

/**
 * Rethrows an unexpected error, such as a lost database connection, so that the task starts again from its stored
 * position. Returns if the task should record the error as its result.
 */
export type RetryIfTransient = (error: unknown) => void;

/** Runs named tasks in the background, at most one for each name. */
export class Tasks {
  readonly #running = new Map<string, Promise<void>>();
  /** The consecutive failures of each task. */
  readonly #failures = new Map<string, number>();
  readonly #onError: (error: unknown) => void;
  readonly #run: (work: () => Promise<void>) => Promise<void>;

  constructor(onError: (error: unknown) => void, run = (work: () => Promise<void>) => work()) {
    this.#run = run;
    this.#onError = onError;
  }

  /** Does nothing if a task with this name is running. Errors are ignored once `signal` is aborted. */
  start(name: string, signal: AbortSignal, work: (retryIfTransient: RetryIfTransient) => Promise<void>): void {
    if (this.#running.has(name) || signal.aborted) return;
    const failures = this.#failures.get(name) ?? 0;
    this.#failures.delete(name);
    const retryIfTransient: RetryIfTransient = (error) => {
      if (!(error instanceof ControllerError) && failures < MAX_RETRIES) throw error;
    };
    const done = this.#run(() => work(retryIfTransient)).catch((error: unknown) => {
      this.#failures.set(name, failures + 1);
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
