import { BACKUPS_PARAM, type BackupSettings } from '@rolecall/protocol/backups/settings';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { filterAsync } from '../../../async-arrays.ts';
import { isOnNewHosts } from '../../../plan/history/lost-cluster.ts';
import { warned } from '../../../plan/notes.ts';
import { appliedUses, type Check } from './check.ts';

/** Warns before an apply starts an empty service, whose next backup would become the latest. */
export const hostsEnrolledAgain: Check = {
  async report(plan) {
    const { site } = plan.prepared;
    const backedUp = site.uses.filter(({ params }) => (params[BACKUPS_PARAM] as Partial<BackupSettings>)?.repository);
    const candidates = appliedUses(plan).filter(({ use }) => backedUp.some((document) => document.use === use));
    const found = await filterAsync(candidates, (use) => isOnNewHosts(plan.planning.services.database, site.name, use));
    return found.map(({ use }) => {
      const hint = `if they have lost their data, first run: controller restore ${use} --from latest (omit --from for a role that archives later changes, such as PostgreSQL)`;
      return warned(use, diagnostic('hosts_enrolled_again', 'all its hosts were enrolled again', hint));
    });
  },
};
