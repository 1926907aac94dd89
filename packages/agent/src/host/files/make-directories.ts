import { closeSync, fsync, lstatSync, mkdirSync, renameSync, rmdirSync, statfsSync } from 'node:fs';
import { promisify } from 'node:util';
import type { PlacedDirectory } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { codeOf } from '../../error.ts';
import type { Accounts } from '../accounts.ts';
import { applyPolicyLabel, descriptorPath } from '../selinux/labels.ts';
import { type Attributes, openChanged } from './attributes.ts';
import { explainFileError } from './failure.ts';
import { OpenDirectories } from './open-directories.ts';
import { joined, type OpenDirectory } from './path.ts';
import { temporaryDirectoryName } from './temporary.ts';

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
    const attributes = { uid: user.uid, gid, mode };
    if (!exists(parent, name) && !isVirtual(parent)) await createOnce(parent, name, attributes);
    if (makeEntry(parent, name)) await label(parent, name);
    return openChanged(parent, name, attributes);
  } catch (thrown) {
    throw explainFileError(thrown, 'Changing', joined(parent.path, name), parent.path);
  }
}

const exists = (parent: OpenDirectory, name: string): boolean =>
  lstatSync(parent.entry(name), { throwIfNoEntry: false }) !== undefined;

/** In cgroupfs or configfs, a directory is a kernel object and must be created under its real name. */
const isVirtual = (parent: OpenDirectory): boolean => statfsSync(parent.entry('.')).blocks === 0;

const creations = new Map<string, Promise<void>>();

/** If two roles create the same directory at once, the second waits for the first. */
function createOnce(parent: OpenDirectory, name: string, attributes: Attributes): Promise<void> {
  const path = joined(parent.path, name);
  const creation =
    creations.get(path) ?? tryAtomicCreate(parent, name, attributes).finally(() => creations.delete(path));
  creations.set(path, creation);
  return creation;
}

/**
 * Prepares a directory under a temporary name. If a crash left it half-made under its real name, the next apply would
 * take it for an existing directory and preserve its wrong mode.
 */
async function tryAtomicCreate(parent: OpenDirectory, name: string, attributes: Attributes): Promise<void> {
  const path = joined(parent.path, name);
  const temporary = temporaryDirectoryName(name);
  removeIfEmpty(parent.entry(temporary));
  try {
    mkdirSync(parent.entry(temporary), 0o700);
    await applyPolicyLabel(`${descriptorPath(parent.fd)}/${temporary}`, path, 'dir');
    closeSync(openChanged(parent, temporary, attributes));
    if (!exists(parent, name)) renameSync(parent.entry(temporary), parent.entry(name));
  } catch {
    // Some file systems cannot rename directories. The caller then creates it in place, and reports any error.
  }
  removeIfEmpty(parent.entry(temporary));
}

function removeIfEmpty(entry: string): void {
  try {
    rmdirSync(entry);
  } catch {
    // It does not exist, or is not ours to remove.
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
