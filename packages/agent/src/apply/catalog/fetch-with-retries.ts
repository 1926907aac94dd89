import { setTimeout as pause } from 'node:timers/promises';
import { backoffMs } from '@rolecall/protocol/backoff';
import { codeOf } from '../../error.ts';

const DEFAULT_ATTEMPTS = 4;

/**
 * Retries with exponential backoff while the controller is unreachable. Refusals are not retried. `tries` is either the
 * maximum number of attempts, or a predicate that decides whether to continue, in which case the delay is capped at 8
 * s.
 */
export async function fetchWithRetries<T>(
  fetch: () => Promise<T>,
  tries: number | (() => boolean) = DEFAULT_ATTEMPTS,
): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await fetch();
    } catch (thrown) {
      const shouldRetry = typeof tries === 'number' ? attempt < tries : tries();
      if (codeOf(thrown) !== 'unreachable' || !shouldRetry) throw thrown;
      await pause(Math.random() * backoffMs(attempt, 1_000, typeof tries === 'number' ? Infinity : 8_000));
    }
  }
}
