import type { Client } from './client/client.ts';

const CHECK_MS = 5_000;

const FULL = "The controller's disk is full. The run is paused until there is room in its data folder.";
const RECOVERED = "The controller's disk has room again.";

/** Reports when a full disk on the controller stalls a run, which the run cannot store as an event. Returns how to stop. */
export function watchDisk(client: Client, say: (line: string) => void): () => void {
  const stopped = new AbortController();
  let wasFull = false;
  const check = async (): Promise<void> => {
    // Following the run's events reports a controller that does not answer.
    const status = await client.call('status', {}, stopped.signal).catch(() => undefined);
    if (stopped.signal.aborted) return;
    timer = schedule();
    if (status === undefined || (status.disk?.state === 'full') === wasFull) return;
    wasFull = !wasFull;
    say(wasFull ? FULL : RECOVERED);
  };
  const schedule = (): NodeJS.Timeout => setTimeout(() => void check(), CHECK_MS).unref();
  let timer = schedule();
  return () => {
    clearTimeout(timer);
    stopped.abort();
  };
}
