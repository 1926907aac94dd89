import type { ControllerBackupStatus } from '../../store/controller-backups.ts';

/** Remembers an unfinished upload, so that the next one can remove it after a crash. */
export interface UploadJournal {
  readonly unfinished: ControllerBackupStatus['upload'];
  record(upload: NonNullable<ControllerBackupStatus['upload']>): Promise<void>;
}

/** Moves large files to and from a directory of a repository. */
export interface Transfer {
  /** Stores a file, which appears only once it is complete. Returns its size. */
  upload(name: string, content: AsyncIterable<Uint8Array>, journal: UploadJournal): Promise<number>;
  download(name: string): AsyncIterable<Uint8Array>;
}
