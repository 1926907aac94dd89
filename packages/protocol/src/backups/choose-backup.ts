import type { ArtifactRow } from '../api/artifacts.ts';
import type { BackupList, BackupRow } from '../api/backups.ts';
import { backupParts } from '../backup-parts.ts';
import { ControllerError } from '../controller-error.ts';
import { BACKUP_ID } from './record.ts';

export const LATEST = 'latest';

type Given = Readonly<Record<string, string>>;

interface Sources {
  readonly artifacts: readonly ArtifactRow[];
  /** Returns the backups of the use. */
  readonly list: () => BackupList | Promise<BackupList>;
}

function refuse(message: string, hint: string): never {
  throw new ControllerError('no_backup', message, { hint });
}

/** Returns the reason why the list may lack backups, if there is one. */
export const doubtAbout = ({ uses }: BackupList): string | undefined =>
  uses.flatMap(({ problems }) => problems).find(({ kind }) => ['unknown', 'stale', 'unreadable'].includes(kind))
    ?.message;

function findLatest(list: BackupList, use: string): BackupRow {
  const newest = list.backups.find(({ state, storage }) => state === 'complete' && storage !== 'host');
  const doubt = doubtAbout(list);
  if (doubt !== undefined)
    refuse(
      `cannot tell which backup of ${use} is the latest: ${doubt}`,
      newest ? `to use the newest known one, pass --from ${newest.id}` : 'give the controller access to the repository',
    );
  const elsewhere = list.uses.flatMap(({ problems }) => problems).find(({ kind }) => kind === 'elsewhere');
  if (elsewhere !== undefined)
    refuse(
      `cannot use the latest backup of ${use}: ${elsewhere.message}`,
      `pass --site with a site that has that repository${newest ? `, or use an older backup: --from ${newest.id}` : ''}`,
    );
  return newest ?? refuse(`${use} has no complete backup`, `list its backups: controller backups ${use}`);
}

function findById(list: BackupList, use: string, id: string): BackupRow {
  const backup = list.backups.find((row) => row.id === id && row.storage !== 'host');
  if (backup?.state === 'complete') return backup;
  const doubt = doubtAbout(list);
  const hint =
    doubt === undefined
      ? `list the backups: controller backups ${use}`
      : 'if the repository has it, name the hosts that were backed up: --with part-1=HOST --with part-2=HOST';
  if (backup !== undefined)
    refuse(`the backup ${id} of ${use} is not complete (${backup.error ?? backup.state})`, hint);
  return refuse(doubt === undefined ? `${use} has no backup ${id}` : `cannot find the backup ${id}: ${doubt}`, hint);
}

/**
 * Returns a recipe's options for `--from`, which is a backup's id, `latest`, or an artifact's name or checksum.
 * @throws ControllerError `no_backup`
 */
export async function withBackup(sources: Sources, use: string, reference: string, given: Given): Promise<Given> {
  const { artifacts } = sources;
  const ofArtifact = (name: string): Given => {
    const { from, parts } = backupParts(artifacts, use, name);
    return { ...parts, ...given, from };
  };
  const isId = BACKUP_ID.test(reference);
  if ((!isId && reference !== LATEST) || artifacts.some(({ name }) => name === reference)) return ofArtifact(reference);
  const list = await sources.list();
  // The hosts check these parts against the repository before they change anything.
  if (isId && 'part-1' in given && doubtAbout(list) !== undefined) return { ...given, from: reference };
  const { id, members, storage, artifact } = isId ? findById(list, use, reference) : findLatest(list, use);
  if (storage === 'external')
    refuse(`the backup ${id} is in the role's own storage`, `see the role's manual for how to select it`);
  if (storage === 'controller')
    return ofArtifact(
      artifact ?? refuse(`the backup ${id} has several files`, 'pass the main one from: controller artifacts list'),
    );
  return { ...Object.fromEntries(members.map((host, index) => [`part-${index + 1}`, host])), ...given, from: id };
}
