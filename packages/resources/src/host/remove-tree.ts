import { posix } from 'node:path';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { runChecked, succeeded } from './checked.ts';
import { parseMountinfo } from './mountinfo.ts';
import { requireRootOwnedPath } from './own-path.ts';
import { folderOf } from './paths.ts';
import { textOf } from './regular-file.ts';

/** Long enough to delete millions of files. */
const TIMEOUT_MS = 3_600_000;

/** Returns true if `path` is a non-empty directory. */
export async function isNonEmptyDirectory(host: Host, path: string): Promise<boolean> {
  try {
    return (await host.stat(path))?.type === 'directory' && (await host.list(path)).length > 0;
  } catch (error) {
    if (error instanceof ResourceError && error.code === 'folder_too_large') return true;
    throw error;
  }
}

/** `rm --one-file-system` does not stop at a bind mount from the same file system, or at `path` itself. */
export async function refuseMountsIn(host: Host, path: string): Promise<void> {
  const name = `/${posix.basename(path)}/`;
  const mounts = parseMountinfo((await textOf(host, '/proc/1/mountinfo')) ?? '')
    .map((mount) => mount.path)
    .filter((mount) => `${mount}/`.includes(name));
  if (mounts.length === 0) return;
  const real = await host.query(['realpath', '--', folderOf(path)]);
  if (!succeeded(real)) throw new ResourceError('unreadable', `cannot resolve ${path}: ${real.stderr.trim()}`);
  const inside = mounts.find((mount) => `${mount}/`.startsWith(posix.join(real.stdout.replace(/\n$/, ''), name)));
  if (inside === undefined) return;
  throw new ResourceError('mounted', `refusing to delete ${path}: ${inside} is a mount point.`, {
    hint: 'Unmount it, and apply again.',
  });
}

/**
 * Removes a directory recursively. Throws if it contains a mount point, or if a user other than root could swap one of
 * its ancestors during the removal.
 */
export async function removeTree(host: Host, path: string): Promise<void> {
  await requireRootOwnedPath(host, path);
  await refuseMountsIn(host, path);
  const argv = ['rm', '-rf', '--one-file-system', '--', path];
  await runChecked(host, `failed to remove ${path} and its contents`, { argv, timeoutMs: TIMEOUT_MS });
}
