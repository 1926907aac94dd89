import { backoffMs } from '@rolecall/protocol/backoff';

/** Initial and maximum backoff. A fleet reconnects within a minute of its controller coming back. */
const INITIAL_BACKOFF_MS = 1_000;
const MAX_BACKOFF_MS = 30_000;
/** A connection that lasts this long resets the backoff. */
export const STABLE_AFTER_MS = 60_000;

/**
 * Returns the delay before the next attempt. The first is random within the spread that the controller requested. Later
 * ones use full jitter with a doubling bound that is never below that spread, so that a fleet never reconnects all at
 * once.
 */
export function reconnectDelay(failures: number, spreadMs: number, random: () => number): number {
  if (failures === 0) return random() * spreadMs;
  return random() * Math.max(spreadMs, backoffMs(failures - 1, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS));
}

/** Randomizes a period by up to 20% in either direction. */
export const jittered = (periodMs: number, random: () => number): number => periodMs * (0.8 + 0.4 * random());
