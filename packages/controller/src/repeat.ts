import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Calls `work` now or after a first pause, and again `pauseMs` after each call has ended. Returns a function that
 * aborts the signal, and waits for the current call.
 */
export function repeat(
  pauseMs: number,
  work: (signal: AbortSignal) => Promise<void>,
  onError: (error: unknown) => void,
  { pausesFirst = false } = {},
): () => Promise<void> {
  const stopping = new AbortController();
  const { signal } = stopping;
  const pause = () => sleep(pauseMs, true, { signal }).catch(() => false);
  const loop = async (): Promise<void> => {
    if (pausesFirst && !(await pause())) return;
    do {
      await work(signal).catch((error: unknown) => signal.aborted || onError(error));
    } while (await pause());
  };
  const ended = loop();
  return () => {
    stopping.abort();
    return ended;
  };
}
