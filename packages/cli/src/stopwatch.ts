import type { CommandStep } from '@rolecall/protocol';

const laps = new Map<string, number>();
/** When the current lap began, in milliseconds since the process started. */
let lapStart = 0;

/** Adds the time since the previous lap to the step `name`, for `runs show --timings`. */
export function lap(name: string): void {
  const now = performance.now();
  laps.set(name, (laps.get(name) ?? 0) + now - lapStart);
  lapStart = now;
}

/** Returns the steps so far, and restarts the stopwatch. */
export function takeLaps(): CommandStep[] {
  const steps = [...laps].map(([name, ms]) => ({ name, ms: Math.round(ms) }));
  laps.clear();
  lapStart = performance.now();
  return steps;
}

/** Stops the stopwatch while the user answers a prompt. */
export async function untimed<T>(prompt: () => Promise<T>): Promise<T> {
  const askedAt = performance.now();
  try {
    return await prompt();
  } finally {
    lapStart += performance.now() - askedAt;
  }
}
