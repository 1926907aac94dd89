import { type BackupRepository, subRepository } from '@rolecall/protocol/backups/settings';
import { directoryStorage } from './directory.ts';
import { s3Storage } from './s3.ts';
import type { S3Repository } from './s3-request.ts';
import type { Storage } from './storage.ts';

/** Opens a directory of a repository, such as a cluster's. */
export const openStorage = (repository: BackupRepository, directory: string): Storage =>
  repository.type === 'directory'
    ? directoryStorage(repository.path, directory)
    : s3Storage(subRepository(repository, directory) as S3Repository);
