import type { Database } from '../../store/database.ts';
import { endedSince } from '../../store/runs.ts';
import type { Notify } from './notify.ts';

const POLL_INTERVAL_MS = 5_000;
const FAILED: ReadonlySet<string> = new Set(['failed', 'unreachable']);

/** Sends a notice for each apply that fails from now on. Returns a function that stops watching. */
export function watchFailures(database: Database, notify: Notify): () => void {
  let seen = Date.now();
  const poll = async (): Promise<void> => {
    for (const { run, site, outcome, finished } of await endedSince(database, seen)) {
      seen = Math.max(seen, finished);
      if (FAILED.has(outcome)) notify({ event: 'run-failed', site, run, outcome });
    }
  };
  let isPolling = false;
  const done = (): void => {
    isPolling = false;
  };
  const timer = setInterval(() => {
    if (isPolling) return;
    isPolling = true;
    // A failed read leaves `seen` unchanged, so the next poll catches up.
    void poll().then(done, done);
  }, POLL_INTERVAL_MS);
  return () => clearInterval(timer);
}
