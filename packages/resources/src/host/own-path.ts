import { posix } from 'node:path';
import { ResourceError } from '../contract/error.ts';
import type { Entry, Host } from '../contract/host.ts';
import { folderOf } from './paths.ts';

const OTHERS_WRITE = 0o022;
/** Maximum number of symlinks to follow while resolving a path. */
const MAX_LINKS = 8;

const isRootControlled = ({ type, owner, mode }: Entry): boolean =>
  owner === 'root' && (type === 'link' || (type === 'directory' && (mode & OTHERS_WRITE) === 0));

/**
 * Throws if a user other than root could swap one of the ancestor directories of `path` while a command accesses it by
 * name. Missing ancestors are safe, because only root can create them.
 */
export async function requireRootOwnedPath(host: Host, path: string, links = 0): Promise<void> {
  for (let directory = folderOf(path); ; directory = folderOf(directory)) {
    const entry = await host.stat(directory);
    if ((entry !== undefined && !isRootControlled(entry)) || links > MAX_LINKS) {
      throw new ResourceError(
        'unsafe_folder',
        `refusing to change ${path}: ${directory} is not controlled only by root.`,
        {
          hint: `Another user could replace it during the change. Make ${directory} owned by root and writable only by root, or use another path. If it is to be deleted, you can do that by hand.`,
        },
      );
    }
    if (entry?.target !== undefined) {
      const target = posix.resolve(folderOf(directory), entry.target);
      await requireRootOwnedPath(host, posix.join(target, 'x'), links + 1);
    }
    if (directory === '/') return;
  }
}
