import { setTimeout as sleep } from 'node:timers/promises';
import { appliesResources, partsOfAssignment } from '@rolecall/protocol/id-parts';
import type { Database } from '../../store/core/database.ts';
import { findRun } from '../../store/runs/runs.ts';
import type { Link } from './link.ts';

/** Counted from the start of the connection, so that work that hangs does not delay every later plan. */
const MAX_WAIT_MS = 60_000;
const POLL_MS = 200;

/**
 * Waits for a host to finish the changes of a run that ended while the host was offline. Until then, a plan would see
 * only some of them.
 */
export async function waitForAbandonedWork(database: Database, link: Link): Promise<void> {
  const mayWait = (): boolean => link.isOpen && performance.now() < link.openedAt + MAX_WAIT_MS;
  for (const assignment of link.resumed) {
    const { run, stage } = partsOfAssignment(assignment);
    if (!appliesResources(stage) || (await findRun(database, run))?.finished === null) continue;
    while (link.resumed.has(assignment) && mayWait()) await sleep(POLL_MS);
  }
}
