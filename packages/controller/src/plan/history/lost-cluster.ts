import type { RunEventOf, SiteDocument } from '@rolecall/protocol';
import { BACKUPS_PARAM, type BackupSettings } from '@rolecall/protocol/backups/settings';
import { instanceId } from '@rolecall/protocol/id-parts';
import { filterAsync } from '../../async-arrays.ts';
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

/** Warns before an apply starts an empty service, whose next backup would become the latest. */
export async function lostClusterNotes(
  database: Database,
  site: SiteDocument,
  uses: readonly Placed[],
): Promise<readonly RunEventOf<'noted'>[]> {
  const backedUp = site.uses.filter(({ params }) => (params[BACKUPS_PARAM] as Partial<BackupSettings>)?.repository);
  const candidates = uses.filter(({ use }) => backedUp.some((document) => document.use === use));
  return (await filterAsync(candidates, (use) => isOnNewHosts(database, site.name, use))).map(({ use }) => ({
    event: 'noted',
    about: use,
    note: `warning: all its hosts were enrolled again. If they have lost their data, first run: controller restore ${use} --from latest (omit --from for a role that archives later changes, such as PostgreSQL)`,
  }));
}
