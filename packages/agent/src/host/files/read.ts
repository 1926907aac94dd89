import { closeSync, constants, fstatSync, lstatSync, openSync, readdirSync, readlinkSync, type Stats } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Entry, FileGuard } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { codeOf, messageOf } from '../../error.ts';
import type { Accounts } from '../accounts.ts';
import { hardLinkError } from './attributes.ts';
import { isRootControlled, type OpenDirectory, withParentDirectory } from './path.ts';

/** Larger files aren't configuration, and wouldn't fit in a diff, a catalog or this process's memory. */
export const MAX_FILE_BYTES = 64 * 1024 * 1024;

/** Accepts any directory, because reading is harmless. Other users' symlinks are still not followed. */
export const anyFolder = async (): Promise<void> => {};

/** Returns the entry at a path, or undefined if it doesn't exist. */
export async function statEntry(path: string, accounts: Accounts): Promise<Entry | undefined> {
  const found = path === '/' ? lstatSync('/') : undefined;
  if (found !== undefined) return describe(found, undefined, accounts);
  try {
    return await withParentDirectory(path, anyFolder, (directory, name) => {
      const stats = lstatSync(directory.entry(name), { throwIfNoEntry: false });
      if (stats === undefined) return undefined;
      return describe(stats, stats.isSymbolicLink() ? targetOf(directory.entry(name), path) : undefined, accounts);
    });
  } catch (thrown) {
    // An ancestor is a file, so nothing can exist below it.
    if (codeOf(thrown) === 'not_a_folder') return undefined;
    throw thrown;
  }
}

function targetOf(entry: string, path: string): string {
  try {
    return readlinkSync(entry);
  } catch (cause) {
    throw swapped(path, cause);
  }
}

const swapped = (path: string, cause?: unknown): ResourceError =>
  new ResourceError('unreadable', `${path} changed while it was being read`, { cause });

async function describe(stats: Stats, target: string | undefined, accounts: Accounts): Promise<Entry> {
  const [owner, group] = await Promise.all([accounts.userName(stats.uid), accounts.groupName(stats.gid)]);
  const entry = { type: typeOf(stats), mode: stats.mode & 0o7777, owner, group, size: stats.size };
  return target === undefined ? entry : { ...entry, target };
}

export function typeOf(stats: Stats): Entry['type'] {
  if (stats.isFile()) return 'file';
  if (stats.isDirectory()) return 'directory';
  return stats.isSymbolicLink() ? 'link' : 'other';
}

/** No configuration directory has more entries than this. */
const MAX_NAMES = 100_000;

/**
 * Returns the sorted names in a directory, or an empty array if it doesn't exist. A symlink to a directory is not
 * followed.
 */
export async function listDirectory(path: string): Promise<readonly string[]> {
  const names = await withParentDirectory(path, anyFolder, (directory, name) => {
    const found = lstatSync(directory.entry(name), { throwIfNoEntry: false });
    return found?.isDirectory() === true ? namesIn(directory.entry(name)) : [];
  });
  if ((names?.length ?? 0) <= MAX_NAMES) return names ?? [];
  throw new ResourceError('folder_too_large', `${path} contains more than ${MAX_NAMES} entries`);
}

function namesIn(entry: string): readonly string[] {
  const fd = openSync(entry, constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW);
  try {
    return readdirSync(`/proc/self/fd/${fd}`).sort();
  } finally {
    closeSync(fd);
  }
}

/** Reads a regular file of at most `MAX_FILE_BYTES`. Never blocks on a FIFO or a device. */
export async function readRegular(path: string, accounts: Accounts, only?: FileGuard): Promise<Uint8Array> {
  const uid = only?.owner === undefined ? undefined : (await accounts.user(only.owner)).uid;
  const content = await withParentDirectory(path, anyFolder, (directory, name) =>
    readOpenFile(openRegular(directory.entry(name), path), path, (found) => {
      if (only !== undefined) refuseForeignFile(found, directory, uid, path, only);
    }),
  );
  if (content === undefined) throw missing(path);
  return content;
}

/** Checks the open file's metadata, so that the path can't be swapped between the check and the read. */
function refuseForeignFile(
  { nlink, uid, mode }: Stats,
  directory: OpenDirectory,
  owner: number | undefined,
  path: string,
  only: FileGuard,
): void {
  if (only.sole === true && nlink > 1) throw hardLinkError(path, nlink);
  if (only.mode !== undefined && only.mode !== (mode & 0o7777)) throw swapped(path);
  if (owner === undefined || owner === uid || isRootControlled(directory)) return;
  throw new ResourceError('not_its_own', `refusing to change ${path}: it is owned by another user (UID ${uid})`, {
    hint: 'Find out who created it, then correct its owner or move it elsewhere.',
  });
}

async function readOpenFile(fd: number, path: string, check: (found: Stats) => void): Promise<Uint8Array> {
  try {
    const found = fstatSync(fd);
    check(found);
    const { size } = found;
    if (size > MAX_FILE_BYTES) {
      throw new ResourceError(
        'file_too_large',
        `${path} is too large to read (${size} bytes; the limit is ${MAX_FILE_BYTES})`,
      );
    }
    return await readFile(`/proc/self/fd/${fd}`);
  } finally {
    closeSync(fd);
  }
}

/** Opens a regular file for reading without following a symlink. */
export function openRegular(entry: string, path: string): number {
  const fd = openNoFollow(entry, path);
  if (fstatSync(fd).isFile()) return fd;
  closeSync(fd);
  throw new ResourceError('not_a_file', `${path} is not a regular file`);
}

/** Like `openRegular`, but leaves checking the file type to the caller. */
export function openNoFollow(entry: string, path: string): number {
  try {
    return openSync(entry, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  } catch (cause) {
    if (codeOf(cause) === 'ENOENT') throw missing(path);
    if (codeOf(cause) === 'ELOOP') throw new ResourceError('not_a_file', `${path} is a symlink, not a regular file`);
    throw new ResourceError('unreadable', `cannot read ${path}: ${messageOf(cause)}`, { cause });
  }
}

const missing = (path: string): ResourceError => new ResourceError('no_file', `${path} does not exist`);
