type Argv = readonly string[];

/**
 * The data to back up on a host, as returned by a role's `backup`. The commands run as root, also without the controller.
 * They get the backup's id in `BACKUP_ID`, and in `BACKUP_PREVIOUS` that of the backup whose unchanged files are reused.
 */
export interface BackupSource {
  /** The directories to back up, or a command that prints files and directories, one on each line. */
  readonly paths?: readonly string[] | { readonly printedBy: Argv };
  /** Names or patterns of files to omit, at any depth below `paths`, such as `cache` or `*.log`. */
  readonly exclude?: readonly string[];
  /** Writes the data to standard output. Use it instead of `paths`. */
  readonly dump?: Argv;
  /** Reads a dump from standard input, while the service runs. */
  readonly load?: Argv;
  /**
   * Prepares a consistent state, for example by taking a snapshot. It must cope with the leftovers of a killed backup.
   * Without `dump`, the files that it writes to `BACKUP_DIRECTORY` are backed up too.
   */
  readonly before?: Argv;
  /** Cleans up, even after a failure. */
  readonly after?: Argv;
  /**
   * Whether each member has its own share of the data, or any one has all of it. With `one`, the next member takes over
   * if a scheduled backup fails.
   * @default 'each'
   */
  readonly from?: 'each' | 'one';
  /** With `from: 'one'`, exits with 0 if this member may take a backup now, and with 10 if another one must. */
  readonly when?: Argv;
  /** With `from: 'one'`, the names of the members that `controller backup` may use, best first. */
  readonly prefer?: readonly string[];
  /** Set this if the paths are hard links that are made for each backup. They would otherwise be read again each time. */
  readonly hardLinks?: boolean;
  /**
   * Set this if `before` or `dump` writes the manifest to `BACKUP_MANIFEST`. Otherwise it comes from the role's `data`.
   * A backup fails if its members' manifests differ in the line `note agreement TEXT`.
   */
  readonly writesManifest?: boolean;
  /**
   * For a service whose own tool stores the data: deletes the backup `BACKUP_ID`, which may be unfinished or already
   * gone, except for what those in `BACKUP_KEPT` need. All commands then also get `BACKUP_REPOSITORY` (JSON) and
   * `BACKUP_KEY`, and the manifest's `note bytes N` and `note sent N` give the backup's size.
   */
  readonly expire?: Argv;
}
