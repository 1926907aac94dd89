import { BACKUPS_PARAM, type BackupSettings } from '@rolecall/protocol/backups/settings';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { flatMapAsync } from '../../../async-arrays.ts';
import { warned } from '../../../plan/notes.ts';
import { backupSettings } from '../../../stored-backups/records.ts';
import { appliedUses, type Check } from './check.ts';

/** Warns of a lower `keep`, which deletes backups but may change no resource. */
export const lowerRetention: Check = {
  report: (plan) =>
    flatMapAsync(appliedUses(plan), async ({ use, context }) => {
      const settings = (context?.params[BACKUPS_PARAM] || undefined) as BackupSettings | undefined;
      if (settings === undefined) return [];
      const stored = await backupSettings.get(plan.planning.services.database, `${plan.created.site}/${use}`);
      const before = stored?.settings.keep ?? 0;
      const message = `\`keep\` drops from ${before} to ${settings.keep}, so older backups are deleted after the next one`;
      return settings.keep < before ? [warned(use, diagnostic('retention_lowered', message))] : [];
    }),
};
