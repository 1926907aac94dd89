import { backoffMs } from '@rolecall/protocol/backoff';

const FIRST_PAUSE_MS = 250;
const GROWTH = 1.6;
const MAX_PAUSE_MS = 5_000;

/** Most services are ready within this time, so it pays to probe them often until then. */
const EAGER_MS = 30_000;
const EAGER_PAUSE_MS = 500;
/** Eager probing adds at most this many probes per second, across all runs. */
const EAGER_PROBES_PER_SECOND = 50;

export interface ProbeHistory {
  /** How often the probe has failed. At least 1. */
  readonly failures: number;
  readonly elapsedMs: number;
  /** The duration of the last attempt. */
  readonly probeMs: number;
  /** How many members the whole controller is probing. */
  readonly fleetProbes: number;
}

/** Returns the pause before the next attempt, in milliseconds. */
export function probePause({ failures, elapsedMs, probeMs, fleetProbes }: ProbeHistory): number {
  const backoff = backoffMs(failures - 1, FIRST_PAUSE_MS, MAX_PAUSE_MS, GROWTH);
  if (elapsedMs >= EAGER_MS) return backoff;
  // A slow probe must leave the host most of its time for starting the service.
  return Math.min(backoff, Math.max(EAGER_PAUSE_MS, 2 * probeMs, (1000 * fleetProbes) / EAGER_PROBES_PER_SECOND));
}
