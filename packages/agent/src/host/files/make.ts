import { fsyncSync, lstatSync, renameSync, rmdirSync, symlinkSync, unlinkSync } from 'node:fs';
import { ResourceError } from '@rolecall/resources/error';
import { codeOf } from '../../error.ts';
import type { Accounts } from '../accounts.ts';
import { applyPolicyLabel, descriptorPath } from '../selinux/labels.ts';
import { setInPlace } from './attributes.ts';
import { explainFileError } from './failure.ts';
import { joined, type OpenDirectory, withExistingParentDirectory, withParentDirectory } from './path.ts';
import { removeQuietly, temporaryName } from './temporary.ts';
import { refuseForeign, refuseMoved } from './trust.ts';

export interface Ownership {
  readonly owner: string;
  readonly group: string;
  readonly mode: number;
}

/** Creating links and removing entries only affects the entry itself, so any directory is acceptable. */
const anyDirectory = async (): Promise<void> => {};

/** Sets the owner, group and mode of an existing file or directory. */
export async function setAttributes(
  path: string,
  { owner, group, mode }: Ownership,
  accounts: Accounts,
): Promise<void> {
  const [user, { gid }] = await Promise.all([accounts.user(owner), accounts.group(group)]);
  const trusted = { uid: user.uid, gid, primaryGid: user.gid };
  await withExistingParentDirectory(
    path,
    (directory, at) => refuseForeign(directory, at, accounts, trusted),
    async (directory, name) =>
      changeEntry(directory, name, () => setInPlace(directory, name, { uid: user.uid, gid, mode })),
  );
}

/** Atomically creates or retargets a symlink. */
export async function makeLink(path: string, target: string): Promise<void> {
  await withExistingParentDirectory(path, anyDirectory, async (directory, name) => {
    const found = lstatSync(directory.entry(name), { throwIfNoEntry: false });
    if (found !== undefined && !found.isSymbolicLink()) {
      throw new ResourceError(
        'not_a_link',
        `${joined(directory.path, name)} exists and is not a symlink; refusing to replace it`,
      );
    }
    changeEntry(directory, name, () => placeLink(directory, name, target));
    await applyPolicyLabel(`${descriptorPath(directory.fd)}/${name}`, joined(directory.path, name), 'lnk_file');
  });
}

function placeLink(directory: OpenDirectory, name: string, target: string): void {
  const temporary = temporaryName(name);
  symlinkSync(target, directory.entry(temporary));
  try {
    renameSync(directory.entry(temporary), directory.entry(name));
  } catch (thrown) {
    removeQuietly(directory.entry(temporary));
    throw thrown;
  }
}

/** Removes a file, a link or an empty directory. Does nothing if it doesn't exist. */
export async function removeEntry(path: string): Promise<void> {
  await withParentDirectory(path, anyDirectory, (directory, name) => {
    const found = lstatSync(directory.entry(name), { throwIfNoEntry: false });
    if (found === undefined) return;
    changeEntry(directory, name, () =>
      found.isDirectory() ? removeDirectory(directory, name) : unlinkSync(directory.entry(name)),
    );
  });
}

function removeDirectory(directory: OpenDirectory, name: string): void {
  try {
    rmdirSync(directory.entry(name));
  } catch (cause) {
    if (codeOf(cause) !== 'ENOTEMPTY' && codeOf(cause) !== 'EEXIST') throw cause;
    throw new ResourceError('not_empty', `cannot remove directory ${joined(directory.path, name)}: it is not empty`, {
      cause,
    });
  }
}

/** Changes an entry and syncs its directory. */
function changeEntry(directory: OpenDirectory, name: string, change: () => void): void {
  refuseMoved(directory);
  try {
    change();
    fsyncSync(directory.fd);
  } catch (thrown) {
    throw explainFileError(thrown, 'Changing', joined(directory.path, name), directory.path);
  }
}
