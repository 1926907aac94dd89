import type { IncomingMessage } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { paceFor } from '../../agents/hub/pace.ts';
import type { Services } from '../../contract/services.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { recordDisconnected, wasConnected } from '../../store/hosts/connection-events.ts';
import { listHosts } from '../../store/hosts/hosts.ts';
import { openRuns } from '../../store/runs/runs.ts';

const POLL_MS = 100;
/** How long to wait for the next host, in addition to the time over which agents spread their attempts. */
const QUIET_MS = 15_000;
const MAX_WAIT_MS = 180_000;
/** Streams that never end by themselves, or that their clients reopen. */
const RESUMABLE = /^\/api\/(runs\.events|runs\.logs|\w+\.follow)$/;

/** Returns whether a change of leader would interrupt a plan, an ad-hoc command or another request. Applies resume. */
export async function hasFragileWork(database: Database, pending: () => readonly IncomingMessage[]): Promise<boolean> {
  const hasRequests = (): boolean =>
    pending().some(({ method, url = '' }) => (method === 'GET' ? url.startsWith('/data') : !RESUMABLE.test(url)));
  // A request may create a plan, or arrive, while the store is being read.
  return hasRequests() || (await openRuns(database)).some(({ mode }) => mode === 'plan') || hasRequests();
}

/**
 * Waits until the previous leader's hosts have connected, or have stopped arriving. Until then, a plan or a query would
 * wrongly find them offline.
 */
export async function awaitFormerHosts(
  { database, hub }: Pick<Services, 'database' | 'hub'>,
  signal: AbortSignal,
): Promise<void> {
  const hosts = listHosts(database).flatMap(({ name, revoked }) => (revoked ? [] : [name]));
  const connected = await Promise.all(hosts.map((host) => wasConnected(database, host)));
  let missing = hosts.filter((_, index) => connected[index]);
  const quietMs = QUIET_MS + paceFor(missing.length).spreadMs;
  const latest = performance.now() + MAX_WAIT_MS;
  let deadline = performance.now() + quietMs;
  while (missing.length > 0 && performance.now() < Math.min(deadline, latest)) {
    await sleep(POLL_MS, undefined, { signal });
    const before = missing.length;
    missing = missing.filter((host) => !hub.isLinked(host));
    if (missing.length < before) deadline = performance.now() + QUIET_MS;
  }
  await Promise.all(missing.map((host) => commit(database, recordDisconnected(host, Date.now()))));
}
