import { subRepository } from '@rolecall/protocol/backups/settings';
import { type BackupRepository, openStorage, type S3Repository, type Storage } from '@rolecall/roles/backup-repository';
import { directoryTransfer } from './directory-transfer.ts';
import { s3Transfer } from './s3-transfer.ts';
import type { Transfer } from './transfer.ts';

/** The directory of a repository that holds the controller's backups. */
export type Archive = Pick<Storage, 'location' | 'list' | 'remove'> & Transfer;

/** No use can have this name. */
export const archivePath = (site: string): string => `${site}/_controller`;

export const openArchive = (repository: BackupRepository, site: string): Archive => ({
  ...openStorage(repository, archivePath(site)),
  ...(repository.type === 'directory'
    ? directoryTransfer(`${repository.path}/${archivePath(site)}`)
    : s3Transfer(subRepository(repository, archivePath(site)) as S3Repository)),
});

/** One backup of a controller. A file gets its name only once it is complete. */
export interface ArchivedBackup {
  /** `DATE-TIME-CONTROLLER`, in UTC. */
  readonly id: string;
  readonly at: number;
  readonly controller: string;
}

const FILE = /^(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)-([0-9a-f]{12})\.age$/;

export const shortFingerprint = (fingerprint: string): string => fingerprint.slice(0, 12);
export const fileOf = (id: string): string => `${id}.age`;
export const archiveId = (at: number, fingerprint: string): string =>
  `${new Date(at).toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-')}-${shortFingerprint(fingerprint)}`;

/** Returns the backups of all controllers, newest first. */
export const listArchive = async (archive: Archive): Promise<readonly ArchivedBackup[]> =>
  (await archive.list(''))
    .filter((name) => FILE.test(name))
    .map((name) => ({
      id: name.replace(/\.age$/, ''),
      at: Date.parse(name.replace(FILE, '$1-$2-$3T$4:$5:$6Z')),
      controller: name.replace(FILE, '$7'),
    }))
    .filter(({ at }) => !Number.isNaN(at))
    .sort((a, b) => b.at - a.at);
