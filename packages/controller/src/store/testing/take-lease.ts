import type { RunId } from '@rolecall/protocol';
import { commit } from '../commit.ts';
import type { Database } from '../database.ts';
import { nextLease, setLease } from '../leases.ts';

/** Takes a site's lease without creating a run, and returns its term. */
export async function takeLease(database: Database, site: string, run: RunId): Promise<number> {
  const lease = await nextLease(database, site, run);
  await commit(database, setLease(lease));
  return lease.term;
}
