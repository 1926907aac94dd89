import { closeSync, fsync, lstatSync, mkdirSync, rmdirSync } from 'node:fs';
import { promisify } from 'node:util';
import type { PlacedDirectory } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { codeOf } from '../../error.ts';
import type { Accounts } from '../accounts.ts';
import { applyPolicyLabel, descriptorPath } from '../selinux/labels.ts';
import { openChanged } from './attributes.ts';
import { explainFileError } from './failure.ts';
import { OpenDirectories } from './open-directories.ts';
import { joined, type OpenDirectory } from './path.ts';

const sync = promisify(fsync);

/** Maximum number of directories held open at a time. */
const BATCH_SIZE = 64;

/**
 * Creates directories in order, stopping at the first failure. An existing directory gets the requested owner, group
 * and mode. Everything created is synced in a batch before this settles, even after a failure.
 */
export async function ensureDirectories(desired: readonly PlacedDirectory[], accounts: Accounts): Promise<void> {
  for (let start = 0; start < desired.length; start += BATCH_SIZE) {
    await makeBatch(desired.slice(start, start + BATCH_SIZE), accounts);
  }
}

async function makeBatch(desired: readonly PlacedDirectory[], accounts: Accounts): Promise<void> {
  using parents = new OpenDirectories([], accounts);
  const descriptors: number[] = [];
  try {
    for (const placed of desired) descriptors.push(await make(placed, parents, accounts));
  } finally {
    const synced = await Promise.allSettled([...descriptors.map((fd) => sync(fd)), parents.sync()]);
    for (const fd of descriptors) closeSync(fd);
    const failed = synced.find(({ status }) => status === 'rejected');
    if (failed?.status === 'rejected') refuse(failed.reason, desired[0]?.path ?? '/');
  }
}

function refuse(reason: unknown, path: string): never {
  throw explainFileError(reason, 'Changing', path, path);
}

async function make(
  { path, owner, group, mode }: PlacedDirectory,
  parents: OpenDirectories,
  accounts: Accounts,
): Promise<number> {
  const [user, { gid }] = await Promise.all([accounts.user(owner), accounts.group(group)]);
  const [parent, name] = await parents.of(path, { uid: user.uid, gid, primaryGid: user.gid });
  try {
    parents.noteChanged(parent);
    if (makeEntry(parent, name)) await label(parent, name);
    return openChanged(parent, name, { uid: user.uid, gid, mode });
  } catch (thrown) {
    throw explainFileError(thrown, 'Changing', joined(parent.path, name), parent.path);
  }
}

/** Removes the new directory on failure, because the next apply would accept it with the wrong label. */
async function label(parent: OpenDirectory, name: string): Promise<void> {
  try {
    await applyPolicyLabel(`${descriptorPath(parent.fd)}/${name}`, joined(parent.path, name), 'dir');
  } catch (error) {
    rmdirSync(parent.entry(name));
    throw error;
  }
}

/** Creates a directory that only its owner can enter. Returns false if it exists already. */
function makeEntry(parent: OpenDirectory, name: string): boolean {
  try {
    mkdirSync(parent.entry(name), 0o700);
    return true;
  } catch (thrown) {
    const found = lstatSync(parent.entry(name), { throwIfNoEntry: false });
    if (codeOf(thrown) === 'EEXIST' && found?.isDirectory() === true) return false;
    if (codeOf(thrown) !== 'EEXIST') throw thrown;
    throw new ResourceError('not_a_folder', `${joined(parent.path, name)} exists and is not a directory`);
  }
}
