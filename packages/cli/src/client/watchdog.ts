/** The watchdog probes the controller once a request has been silent for this many seconds. */
const PROBE_AFTER_SECONDS = 5;

/** How long the controller may be unresponsive. ROLECALL_TIMEOUT overrides it. */
export const DEFAULT_TIMEOUT_MS = 30_000;

export interface WatchdogOptions {
  /** Sends a trivial request on a separate connection. Settles when it gets a response or fails. */
  readonly probe: (signal: AbortSignal) => Promise<unknown>;
  readonly timeoutMs: number;
  readonly timeoutError: () => Error;
}

/**
 * Aborts a request when the controller has stopped responding. A call may take any time, and a stream may be silent for
 * hours, as long as the controller still answers a probe.
 */
export class Watchdog {
  readonly #options: WatchdogOptions;
  readonly #abort = new AbortController();

  constructor(options: WatchdogOptions) {
    this.#options = options;
  }

  /** Pass this to the request. */
  get signal(): AbortSignal {
    return this.#abort.signal;
  }

  /** Fails the request without waiting for the timeout. */
  abort(error: Error): void {
    this.#abort.abort(error);
  }

  /** Awaits data from the controller. Throws the timeout error if the controller stops responding. */
  async wait<T>(pending: Promise<T>): Promise<T> {
    const stop = this.#watch();
    try {
      return await pending;
    } catch (error) {
      throw this.signal.aborted ? this.signal.reason : error;
    } finally {
      stop();
    }
  }

  /** Applies the timeout to each chunk of a response body. Time spent in the consumer does not count. */
  async *body(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
    const iterator = chunks[Symbol.asyncIterator]();
    try {
      for (let next = await this.wait(iterator.next()); next.done !== true; next = await this.wait(iterator.next())) {
        yield next.value;
      }
    } finally {
      await iterator.return?.();
    }
  }

  /** Counts ticks instead of reading a clock, so that time in which this process was suspended does not count. */
  #watch(): () => void {
    const { probe, timeoutMs, timeoutError } = this.#options;
    const limit = Math.max(2, Math.ceil(timeoutMs / 1_000));
    let seconds = 0;
    let probing: AbortController | undefined;
    const answered = (): void => {
      seconds = 0;
      probing = undefined;
    };
    const timer = setInterval(() => {
      seconds++;
      if (seconds >= limit) return this.#abort.abort(timeoutError());
      if (probing !== undefined || seconds < Math.min(PROBE_AFTER_SECONDS, Math.floor(limit / 2))) return;
      probing = new AbortController();
      // If the probe is refused, the controller has exited and the request fails by itself.
      probe(probing.signal).then(answered, answered);
    }, 1_000).unref();
    return () => {
      clearInterval(timer);
      probing?.abort();
    };
  }
}
