import { instanceId } from '@rolecall/protocol/id-parts';
import { appliedState } from '../../store/applied/applied-state.ts';
import type { Database } from '../../store/core/database.ts';
import { enrolledAt } from '../../store/hosts/hosts.ts';
import type { PreparedUse } from '../prepared.ts';

type Placed = Pick<PreparedUse, 'use' | 'hosts'>;

/** Returns whether every host that had a use has been enrolled again since. */
export async function isOnNewHosts(database: Database, site: string, { use, hosts }: Placed): Promise<boolean> {
  let wasApplied = false;
  for (const host of hosts) {
    const applied = await appliedState(database, site, instanceId(use, host));
    if (applied !== undefined && applied.at >= enrolledAt(database, host)) return false;
    wasApplied ||= applied !== undefined;
  }
  return wasApplied;
}
