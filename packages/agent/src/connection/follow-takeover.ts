import { setTimeout as pause } from 'node:timers/promises';
import { codeOf } from '../error.ts';

/** How long a failed request waits for another controller to take over. */
const TAKEOVER_WAIT_MS = 10_000;

export interface TakeoverSource {
  /** Aborts when the agent has connected to another controller. Undefined if there are no standbys. */
  readonly takeover?: AbortSignal | undefined;
}

/** Sends a request that is safe to repeat. If another controller takes over before it succeeds, sends it again immediately. */
export async function followTakeover<T>(
  source: TakeoverSource,
  send: (signal: AbortSignal | undefined) => Promise<T>,
): Promise<T> {
  const signal = source.takeover;
  try {
    return await send(signal);
  } catch (error) {
    if (signal === undefined || codeOf(error) !== 'unreachable') throw error;
    await pause(TAKEOVER_WAIT_MS, undefined, { signal, ref: false }).catch(() => {});
    if (!signal.aborted) throw error;
    return send(source.takeover);
  }
}
