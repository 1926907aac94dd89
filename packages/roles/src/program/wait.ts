import { backoffMs } from '@rolecall/protocol/backoff';
import { durationText } from '@rolecall/protocol/duration';
import { type Duration, toMilliseconds } from './duration.ts';
import { ConnectionError, ProgramError } from './errors.ts';

export interface WaitOptions {
  /** No attempt starts after this time. A running attempt is not interrupted, so clients need their own timeouts. */
  readonly timeout: Duration;
  /** @default '1s' */
  readonly interval?: Duration;
  /** If set, the interval doubles after each attempt, up to this value. */
  readonly maxInterval?: Duration;
}

export interface RetryOptions extends WaitOptions {
  /** Selects the errors to retry. By default, that is every `ConnectionError`. */
  readonly when?: (error: unknown) => boolean;
}

export interface Waiting {
  /**
   * Repeats `work` until it succeeds, and throws its last error after the timeout. The work must be safe to repeat.
   * @example await retry(() => server.flush(), { timeout: '1m' })
   */
  retry<T>(work: () => Promise<T>, options: RetryOptions): Promise<T>;
  /**
   * Polls until `check` returns something other than false, null or undefined. A `ConnectionError` counts as "not yet".
   * @throws ProgramError after the timeout
   * @example await until('the replica is in sync', () => replica.isInSync(), { timeout: '30s' })
   */
  until<T>(condition: string, check: () => Promise<T | false | null | undefined>, options: WaitOptions): Promise<T>;
}

class NotYet extends Error {}

const isConnectionError = (error: unknown): error is ConnectionError => error instanceof ConnectionError;

export function waitingOn(clock: { now(): number; sleep(ms: number): Promise<void> }): Waiting {
  const retry: Waiting['retry'] = async (work, options) => {
    const { timeout, interval = '1s', maxInterval = interval, when = isConnectionError } = options;
    const deadline = clock.now() + toMilliseconds(timeout);
    for (let attempt = 0; ; attempt++) {
      try {
        return await work();
      } catch (error) {
        const remainingMs = deadline - clock.now();
        if (remainingMs <= 0 || !when(error)) throw error;
        const pauseMs = backoffMs(attempt, Math.max(1, toMilliseconds(interval)), toMilliseconds(maxInterval));
        await clock.sleep(Math.min(pauseMs, remainingMs));
      }
    }
  };
  const until: Waiting['until'] = async (condition, check, options) => {
    const when = (error: unknown): boolean => error instanceof NotYet || isConnectionError(error);
    const attempt = async () => {
      const value = await check();
      if (value === false || value === undefined || value === null) throw new NotYet();
      return value;
    };
    try {
      return await retry(attempt, { ...options, when });
    } catch (cause) {
      if (!when(cause)) throw cause;
      const timeout = typeof options.timeout === 'string' ? options.timeout : durationText(options.timeout);
      const reason = isConnectionError(cause) ? `: ${cause.message}` : '';
      throw new ProgramError(`timed out after ${timeout} waiting until ${condition}${reason}`, { cause });
    }
  };
  return { retry, until };
}
