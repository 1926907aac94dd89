/** Catalog entries and manifests are small. restic and the services' own tools move the data. */
export const MAX_TEXT_BYTES = 16 * 1024 ** 2;
export const MAX_LISTED = 100_000;

/** The text files of a backup repository, by relative path. */
export interface Storage {
  readonly location: string;
  /** Returns undefined only if the storage is there and the file is not. */
  read(path: string): Promise<string | undefined>;
  /** Replaces a file atomically. */
  write(path: string, content: string): Promise<void>;
  remove(path: string): Promise<void>;
  /** Returns the names of the files and directories in a directory. The path of the top one is empty. */
  list(directory: string): Promise<readonly string[]>;
}
