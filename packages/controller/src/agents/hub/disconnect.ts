import { setTimeout as sleep } from 'node:timers/promises';
import type { HostName } from '@rolecall/protocol';
import type { StoreWrite } from '../../store/core/commit.ts';
import { recordDisconnected } from '../../store/hosts/connection-events.ts';
import { recordLastSeen } from '../../store/hosts/hosts.ts';
import type { Link } from './link.ts';

/** Time that agents get to disconnect after `goAway`, before their sockets are terminated. */
const SHUTDOWN_GRACE_MS = 2_000;

export function disconnectWrites(host: HostName, isOffline: boolean): readonly StoreWrite[] {
  const now = Date.now();
  return [recordLastSeen(host, now), ...(isOffline ? [recordDisconnected(host, now)] : [])];
}

/** Waits for `work`, but no longer than the grace period. */
export const withinGrace = (work: Promise<void>): Promise<void> =>
  Promise.race([work, sleep(SHUTDOWN_GRACE_MS, undefined, { ref: false })]);

/** Waits until a live collection of connections is empty, and terminates them after the grace period. */
export async function waitUntilClosed(open: Iterable<Link> & { readonly size: number }): Promise<void> {
  const end = performance.now() + SHUTDOWN_GRACE_MS;
  while (open.size > 0 && performance.now() < end) await sleep(20);
  for (const link of open) link.cut();
  while (open.size > 0) await sleep(5);
}
