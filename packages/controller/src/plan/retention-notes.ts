import type { RunEventOf } from '@rolecall/protocol';
import { BACKUPS_PARAM, type BackupSettings } from '@rolecall/protocol/backups/settings';
import type { Database } from '../store/core/database.ts';
import { backupSettings } from '../stored-backups/records.ts';
import type { PreparedUse } from './prepared.ts';

/** Warns of a lower `keep`, which deletes backups but may change no resource. */
export async function retentionNotes(
  database: Database,
  site: string,
  uses: readonly PreparedUse[],
): Promise<readonly RunEventOf<'noted'>[]> {
  const notes: RunEventOf<'noted'>[] = [];
  for (const { use, context } of uses) {
    const settings = (context?.params[BACKUPS_PARAM] || undefined) as BackupSettings | undefined;
    if (settings === undefined) continue;
    const before = (await backupSettings.get(database, `${site}/${use}`))?.settings.keep ?? 0;
    const note = `warning: \`keep\` drops from ${before} to ${settings.keep}, so older backups are deleted after the next one`;
    if (settings.keep < before) notes.push({ event: 'noted', about: use, note });
  }
  return notes;
}
