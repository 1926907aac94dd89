import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { runChecked } from './checked.ts';
import { requireRootOwnedPath } from './own-path.ts';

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

/**
 * Removes a directory recursively without crossing mount points. Throws if a user other than root could swap one of its
 * ancestors during the removal.
 */
export async function removeTree(host: Host, path: string): Promise<void> {
  await requireRootOwnedPath(host, path);
  const argv = ['rm', '-rf', '--one-file-system', '--', path];
  await runChecked(host, `failed to remove ${path} and its contents`, { argv, timeoutMs: TIMEOUT_MS });
}
