import { type RecipeRequest, type RunEventOf, Sha256 } from '@rolecall/protocol';
import { artifactTitle } from '@rolecall/protocol/artifact-title';
import { sizeText } from '@rolecall/protocol/byte-size';
import { artifactOf, artifactsOfVersion, isIncompleteBackup } from '../../store/content/artifacts.ts';
import type { Database } from '../../store/core/database.ts';

/**
 * Describes the backup that a restore or drill uses, with its date and size, so that the operator can spot a wrong
 * choice.
 */
export async function backupNotes(
  database: Database,
  { recipe, use, given }: RecipeRequest,
): Promise<readonly RunEventOf<'noted'>[]> {
  const from = Sha256.safeParse(given.from).data;
  const backup = from && (recipe === 'restore' || recipe === 'drill') ? await artifactOf(database, from) : undefined;
  if (backup === undefined) return [];
  const siblings = backup.version === null ? [] : await artifactsOfVersion(database, backup.version);
  const files = [backup, ...siblings.filter(({ name, sha256 }) => sha256 !== from && name.startsWith(`${use}.`))];
  const size = sizeText(files.reduce((sum, file) => sum + file.size, 0));
  const date = `${new Date(backup.added).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
  const notes = [
    `uses the backup ${artifactTitle(backup)}, stored on ${date} (${size}${files.length > 1 ? ` in ${files.length} files` : ''})`,
    ...((await isIncompleteBackup(database, backup.sha256))
      ? ['warning: the run that made this backup did not succeed, so it may be incomplete']
      : []),
  ];
  return notes.map((note) => ({ event: 'noted', about: use, note }));
}
