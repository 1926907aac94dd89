import type { Declared } from '../declared.ts';

/** Selects what to read from a backup. */
export interface StoredFile {
  /** The backed-up member. Defaults to the first. */
  readonly member?: string;
  /** An absolute path, or the name of a file from `BACKUP_DIRECTORY`. Defaults to the output of `dump`. */
  readonly file?: string;
}

/** A backup in a repository, for a role's `restore` and `drill`. Its commands work on every member, even a blank one. */
export interface StoredBackup {
  readonly id: string;
  /** The names of the hosts that were backed up. */
  readonly members: readonly string[];
  /**
   * The path of the program behind these commands, for a script that chooses what to read. Its tasks are
   * `manifest ID MEMBER TARGET`, `download ID MEMBER FILE TARGET`, `extract ID MEMBER DIRECTORY [PATTERN…]`,
   * `pipe ID MEMBER FILE COMMAND…` and `native ID MEMBER COMMAND…`.
   */
  readonly program: string;
  /** Downloads one file, which only root can read. */
  download(target: string, options?: StoredFile): Declared<'command'>;
  /** Downloads a member's manifest. */
  manifest(target: string, options?: Pick<StoredFile, 'member'>): Declared<'command'>;
  /** Restores a member's files below `directory`, under their absolute paths and with their numeric owners. */
  extract(directory: string, options?: Pick<StoredFile, 'member'>): Declared<'command'>;
  /** Runs the service's own tool with `BACKUP_ID`, `BACKUP_REPOSITORY` and `BACKUP_KEY`. */
  native(argv: readonly string[]): Declared<'command'>;
}
