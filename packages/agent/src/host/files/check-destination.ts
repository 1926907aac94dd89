import { lstatSync } from 'node:fs';
import type { PlacedDirectory } from '@rolecall/resources';
import { codeOf } from '../../error.ts';
import type { Accounts } from '../accounts.ts';
import { hardLinkError } from './attributes.ts';
import { OpenDirectories } from './open-directories.ts';

/** Errors that an earlier resource may still fix: a missing directory, user or group. */
const NOT_YET: readonly (string | undefined)[] = ['no_folder', 'unknown_user', 'unknown_group'];

/** Throws the error that a write would if the path's directories are unsafe, or it has hard links. Changes nothing. */
export async function refusePlace(
  path: string,
  { owner, group }: Pick<PlacedDirectory, 'owner' | 'group'>,
  accounts: Accounts,
): Promise<void> {
  using directories = new OpenDirectories([], accounts);
  try {
    const [user, { gid }] = await Promise.all([accounts.user(owner), accounts.group(group)]);
    await directories.of(path, { uid: user.uid, gid, primaryGid: user.gid });
    const found = lstatSync(path, { throwIfNoEntry: false });
    if (found?.isFile() && found.nlink > 1) throw hardLinkError(path, found.nlink);
  } catch (thrown) {
    if (!NOT_YET.includes(codeOf(thrown))) throw thrown;
  }
}
