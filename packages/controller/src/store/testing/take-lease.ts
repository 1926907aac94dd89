import type { RunId } from '@rolecall/protocol';
import { commit } from '../core/commit.ts';
import type { Database } from '../core/database.ts';
import { nextLease, setLease } from '../runs/leases.ts';

/** Takes a site's lease without creating a run, and returns its term. */
export async function takeLease(database: Database, site: string, run: RunId): Promise<number> {
  const lease = await nextLease(database, site, run);
  await commit(database, setLease(lease));
  return lease.term;
}
