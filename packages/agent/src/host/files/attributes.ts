import { spawn } from 'node:child_process';
import {
  closeSync,
  constants,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsyncSync,
  openSync,
  readdirSync,
  readFileSync,
} from 'node:fs';
import { ResourceError } from '@rolecall/resources/error';
import { codeOf } from '../../error.ts';
import { isRootControlled, joined, type OpenDirectory } from './path.ts';
import { isOwn, isSticky } from './trust.ts';

export interface Attributes {
  readonly uid: number;
  readonly gid: number;
  readonly mode: number;
}

/** Sets the owner before the mode, because chown clears the setuid and setgid bits. */
export function applyTo(fd: number, { uid, gid, mode }: Attributes): void {
  fchownSync(fd, uid, gid);
  fchmodSync(fd, mode);
}

/**
 * Copies ACLs and extended attributes from the old file to the new one. Node can't read them, so this runs `cp` (2 ms).
 * It works on descriptors so that the paths can't be swapped meanwhile.
 */
export async function copyExtendedAttributes(oldFd: number, newFd: number, path: string): Promise<void> {
  const argv = ['--attributes-only', '--preserve=mode,ownership,xattr', '/proc/self/fd/3', '/proc/self/fd/4'];
  const child = spawn('cp', argv, { stdio: ['ignore', 'ignore', 'pipe', oldFd, newFd], env: { LC_ALL: 'C.UTF-8' } });
  let stderr = '';
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    stderr = (stderr + text).slice(-4096);
  });
  const exitCode = await new Promise<number | null>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', resolve);
  });
  if (exitCode === 0) return;
  throw new ResourceError('attributes_failed', `failed to preserve the ACL and attributes of ${path}`, {
    command: 'cp --attributes-only',
    lastLines: stderr.trim().split('\n').slice(-5),
  });
}

/** Changes the owner and mode of a file or directory in place. Never follows symlinks. */
export function setInPlace(directory: OpenDirectory, name: string, desired: Attributes): void {
  const fd = openChanged(directory, name, desired);
  try {
    fsyncSync(fd);
  } finally {
    closeSync(fd);
  }
}

/** Like `setInPlace`, but returns the open descriptor for the caller to sync and close. */
export function openChanged(directory: OpenDirectory, name: string, desired: Attributes): number {
  const path = joined(directory.path, name);
  const fd = openEntry(directory.entry(name), path);
  try {
    refuseShared(fd, path, directory, desired);
    const found = fstatSync(fd);
    if (found.uid !== desired.uid || found.gid !== desired.gid) fchownSync(fd, desired.uid, desired.gid);
    fchmodSync(fd, desired.mode);
    return fd;
  } catch (thrown) {
    closeSync(fd);
    throw thrown;
  }
}

function openEntry(entry: string, path: string): number {
  try {
    return openSync(entry, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  } catch (cause) {
    if (codeOf(cause) !== 'ELOOP') throw cause;
    throw new ResourceError('not_a_file', `${path} is a symlink; refusing to change the owner or mode of its target`);
  }
}

/**
 * Refuses to change an entry's owner unless only root could have put it there. A directory's owner can rename anything
 * into place within it, including root's files and whole subtrees.
 */
function refuseShared(fd: number, path: string, directory: OpenDirectory, desired: Attributes): void {
  const found = fstatSync(fd);
  if (!found.isDirectory() && !found.isFile()) {
    throw new ResourceError('not_a_file', `${path} is neither a file nor a directory`);
  }
  if (found.isFile() && found.nlink > 1) throw hardLinkError(path, found.nlink);
  if (found.uid === desired.uid || isRootControlled(directory)) return;
  // An empty directory, such as one we just created, holds nothing that could be given away.
  if (found.isDirectory() && isEmpty(fd, found.dev !== directory.stats.dev)) return;
  // In a root-owned sticky directory, a root-owned file could only be planted as a hard link, which the kernel forbids
  // by default.
  if (isOwn(directory.stats.uid) && isSticky(directory.stats) && areHardLinksProtected()) return;
  throw new ResourceError(
    'unsafe_folder',
    `refusing to change the owner of ${path}: it belongs to another user, ` +
      'and anyone with write access to its directory could have moved it there',
    { hint: 'Inspect it and change its owner manually, or make root the owner of its directory.' },
  );
}

const isEmpty = (fd: number, isMountPoint: boolean): boolean =>
  readdirSync(`/proc/self/fd/${fd}`).every((name) => isMountPoint && name === 'lost+found');

export const hardLinkError = (path: string, count: number): ResourceError =>
  new ResourceError('many_names', `${path} has ${count} hard links, and changing it would affect all of them`, {
    hint: 'Remove the other links, or the file itself, and apply again.',
  });

function areHardLinksProtected(): boolean {
  try {
    return readFileSync('/proc/sys/fs/protected_hardlinks', 'utf8').trim() === '1';
  } catch {
    return false;
  }
}
