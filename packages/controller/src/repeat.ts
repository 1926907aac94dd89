import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Calls `work` now, and again `pauseMs` after each call has ended. Returns a function that aborts the signal, and waits
 * for the current call.
 */
export function repeat(
  pauseMs: number,
  work: (signal: AbortSignal) => Promise<void>,
  onError: (error: unknown) => void,
): () => Promise<void> {
  const stopping = new AbortController();
  const { signal } = stopping;
  const loop = async (): Promise<void> => {
    do {
      await work(signal).catch((error: unknown) => signal.aborted || onError(error));
    } while (await sleep(pauseMs, true, { signal }).catch(() => false));
  };
  const ended = loop();
  return () => {
    stopping.abort();
    return ended;
  };
}
