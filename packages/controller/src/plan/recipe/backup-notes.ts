import { type JsonObject, type RecipeRequest, type RunEventOf, Sha256 } from '@rolecall/protocol';
import { artifactTitle } from '@rolecall/protocol/artifact-title';
import { BACKUP_ID } from '@rolecall/protocol/backups/record';
import { BACKUPS_PARAM, type BackupSettings } from '@rolecall/protocol/backups/settings';
import { sizeText } from '@rolecall/protocol/byte-size';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { Services } from '../../contract/services.ts';
import { artifactOf, artifactsOfVersion, isIncompleteBackup, listArtifacts } from '../../store/content/artifacts.ts';
import { diskBackups } from '../../stored-backups/disk-backups.ts';
import { listingName, listings, type Subject } from '../../stored-backups/records.ts';
import { dateText, type Row, repositoryRows } from '../../stored-backups/repository-rows.ts';
import { noted } from '../notes.ts';
import { laterJobWarnings } from './later-jobs.ts';

/** After a loss, the newest backup may be one of an empty cluster. */
function holdWarnings({ scope }: Services, rows: readonly Row[], chosen: Row | undefined): readonly string[] {
  const [earlier] = rows
    .filter(({ held, started }) => held !== null && started < (chosen?.started ?? 0))
    .filter(({ members }) => members.every((host) => scope?.sees(host) ?? true))
    .sort((a, b) => b.started - a.started);
  if (earlier === undefined) return [];
  const message = `this backup may lack data. The earlier one of ${dateText(earlier.started)} is held, because ${earlier.held?.slice(0, 200)}`;
  return [diagnostic('backup_may_lack_data', message, `to use that one, pass --from ${earlier.id}`)];
}

async function repositoryNotes(
  services: Services,
  { site, use, settings }: Subject,
  id: string,
  isRestore: boolean,
): Promise<readonly string[]> {
  const listing = await listings.get(services.database, listingName(site, use, settings));
  const rows = listing?.hosts.every((host) => services.scope?.sees(host) ?? true) ? repositoryRows(listing) : [];
  const backup = rows.find((row) => row.id === id);
  const jobWarnings = isRestore ? await laterJobWarnings(services, site, backup?.started) : [];
  if (backup?.bytes == null) return [`uses the backup ${id}, whose size the controller does not know`, ...jobWarnings];
  return [
    `uses the backup ${id}, taken on ${dateText(backup.started)} (${sizeText(backup.bytes)})`,
    ...holdWarnings(services, rows, backup),
    ...jobWarnings,
  ];
}

async function artifactNotes(
  services: Services,
  subject: Subject,
  checksum: string,
  isRestore: boolean,
): Promise<readonly string[]> {
  const { database } = services;
  const { use } = subject;
  const from = Sha256.safeParse(checksum).data;
  const backup = from && (await artifactOf(database, from));
  if (backup === undefined) return [];
  const siblings = backup.version === null ? [] : await artifactsOfVersion(database, backup.version);
  const files = [backup, ...siblings.filter(({ name, sha256 }) => sha256 !== from && name.startsWith(`${use}.`))];
  const size = sizeText(files.reduce((sum, file) => sum + file.size, 0));
  const rows = (await diskBackups(services, subject, await listArtifacts(database))).map(({ row }) => row);
  const row = rows.find(({ id }) => id === backup.version);
  return [
    `uses the backup ${artifactTitle(backup)}, stored on ${dateText(backup.added)} (${size}${files.length > 1 ? ` in ${files.length} files` : ''})`,
    ...((await isIncompleteBackup(database, backup.sha256))
      ? [diagnostic('backup_may_lack_data', 'the run that made this backup did not succeed, so it may be incomplete')]
      : []),
    ...holdWarnings(services, rows, row),
    ...(isRestore ? await laterJobWarnings(services, subject.site, row?.started ?? backup.added) : []),
  ];
}

/** Parses the target of a point-in-time restore. Returns undefined unless it has a time zone. */
const parseTime = (time: string): number | undefined =>
  (/(Z|[+-]\d\d:\d\d)$/.test(time) && Date.parse(time)) || undefined;

/**
 * Describes the backup that a restore or drill uses, with its date and size, so that the operator can spot a wrong
 * choice.
 */
export async function backupNotes(
  services: Services,
  { recipe, use, given: { from, time = '' } }: RecipeRequest,
  { site, hosts, params }: Pick<Subject, 'site' | 'hosts'> & { readonly params: JsonObject },
): Promise<readonly RunEventOf<'noted'>[]> {
  if (from === undefined && recipe === 'restore')
    return (await laterJobWarnings(services, site, parseTime(time))).map((text) => noted(use, text));
  if (from === undefined || (recipe !== 'restore' && recipe !== 'drill')) return [];
  const settings = (params[BACKUPS_PARAM] || undefined) as BackupSettings | undefined;
  const notes = await (BACKUP_ID.test(from) ? repositoryNotes : artifactNotes)(
    services,
    { site, use, hosts, settings },
    from,
    recipe === 'restore',
  );
  return notes.map((text) => noted(use, text));
}
