import { closeSync, constants, fstatSync, lstatSync, openSync, readlinkSync, type Stats } from 'node:fs';
import { ResourceError } from '@rolecall/resources/error';
import { codeOf } from '../../error.ts';
import { isExclusive, isOwn, moverOf } from './trust.ts';

/** The kernel's symlink limit for path resolution. */
const MAX_LINKS = 40;

const DIRECTORY_FLAGS = constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW;

/** An open directory. Its entries are accessed through the descriptor, so renaming it meanwhile has no effect. */
export interface OpenDirectory {
  readonly fd: number;
  /** The real path, with root-owned symlinks resolved. */
  readonly path: string;
  readonly stats: Stats;
  /**
   * The uid of a user who could replace this directory because they control an ancestor. Undefined if only root could.
   */
  readonly movableBy: number | undefined;
  /** Returns a path to an entry that goes through the descriptor. */
  entry(name: string): string;
}

/** Called for every directory along the path, including the last. */
export type Check = (folder: Stats, path: string) => Promise<void>;

/**
 * Opens the parent directory of `path` and calls `work` with it. Each component is opened separately, and symlinks are
 * only followed if nobody but root could have created them (such as `/lib` on a merged /usr). Returns undefined if an
 * ancestor is missing.
 */
export async function withParentDirectory<Result>(
  path: string,
  check: Check,
  work: (directory: OpenDirectory, name: string) => Result | Promise<Result>,
): Promise<Result | undefined> {
  const [segments, name] = split(path);
  const directory = await open(segments, path, check);
  if (directory === undefined) return undefined;
  try {
    return await work(directory, name);
  } finally {
    closeSync(directory.fd);
  }
}

/** Like `withParentDirectory`, but throws if the directory is missing. */
export async function withExistingParentDirectory<Result>(
  path: string,
  check: Check,
  work: (folder: OpenDirectory, name: string) => Promise<Result>,
): Promise<Result> {
  const boxed = await withParentDirectory(path, check, async (directory, name) => ({
    result: await work(directory, name),
  }));
  if (boxed !== undefined) return boxed.result;
  throw missingDirectory(path);
}

/** Opens the parent directory of `path`, which the caller must close. Throws if it is missing. */
export async function openParentDirectory(path: string, check: Check): Promise<OpenDirectory> {
  const directory = await open(split(path)[0], path, check);
  if (directory === undefined) throw missingDirectory(path);
  return directory;
}

/** Splits a path into its parent directory and last component. */
export function splitLastComponent(path: string): readonly [folder: string, name: string] {
  const [segments, name] = split(path);
  return [`/${segments.join('/')}`, name];
}

const missingDirectory = (path: string): ResourceError =>
  new ResourceError('no_folder', `the parent directory of ${path} does not exist`, {
    hint: 'Declare the directory before its contents.',
  });

function split(path: string): readonly [words: string[], name: string] {
  const segments = path.split('/').filter((segment) => segment !== '');
  const isInvalid = segments.some((segment) => segment === '.' || segment === '..') || path.includes('\0');
  const name = segments.pop();
  if (!path.startsWith('/') || isInvalid || name === undefined) {
    throw new ResourceError('bad_path', `${JSON.stringify(path)} must be an absolute path without "." or ".."`);
  }
  return [segments, name];
}

async function open(segments: readonly string[], fullPath: string, check: Check): Promise<OpenDirectory | undefined> {
  const todo = [...segments];
  let links = 0;
  let directory = openRoot();
  try {
    await check(directory.stats, directory.path);
    for (let segment = todo.shift(); segment !== undefined; segment = todo.shift()) {
      const next = segment === '..' ? openParent(directory) : openChild(directory, segment);
      if (next === undefined) {
        const target = readRootsLink(directory, segment, fullPath);
        if (++links > MAX_LINKS)
          throw new ResourceError('link_loop', `too many levels of symbolic links in ${fullPath}`);
        todo.unshift(...target.split('/').filter((part) => part !== '' && part !== '.'));
        if (target.startsWith('/')) directory = moveTo(directory, openRoot());
        continue;
      }
      directory = moveTo(directory, next);
      await check(directory.stats, directory.path);
    }
    return directory;
  } catch (thrown) {
    closeSync(directory.fd);
    if (codeOf(thrown) === 'ENOENT') return undefined;
    throw thrown;
  }
}

const openRoot = (): OpenDirectory => toOpenDirectory(openSync('/', DIRECTORY_FLAGS), '/', undefined);

/** `..` can only come from a root-owned symlink, and the result is checked like any other step. */
const openParent = (directory: OpenDirectory): OpenDirectory =>
  toOpenDirectory(
    openSync(directory.entry('..'), DIRECTORY_FLAGS),
    directory.path.slice(0, directory.path.lastIndexOf('/')) || '/',
    undefined,
    directory.movableBy,
  );

/** Opens a subdirectory. Returns undefined if the entry is a symlink or not a directory. */
function openChild(directory: OpenDirectory, name: string): OpenDirectory | undefined {
  try {
    return toOpenDirectory(openSync(directory.entry(name), DIRECTORY_FLAGS), joined(directory.path, name), directory);
  } catch (cause) {
    if (codeOf(cause) !== 'ENOTDIR' && codeOf(cause) !== 'ELOOP') throw cause;
    return undefined;
  }
}

/** Returns a symlink's target if only root could have created it. Throws for any other entry. */
function readRootsLink(directory: OpenDirectory, name: string, fullPath: string): string {
  const found = lstatSync(directory.entry(name));
  if (!found.isSymbolicLink()) {
    throw new ResourceError(
      'not_a_folder',
      `cannot access ${fullPath}: ${joined(directory.path, name)} is not a directory`,
    );
  }
  if (isOwn(found.uid) && isRootControlled(directory)) return readlinkSync(directory.entry(name));
  throw new ResourceError(
    'link_in_path',
    `cannot access ${fullPath}: ${joined(directory.path, name)} is a symlink that a non-root user could have created`,
    { hint: 'Use the real path, or replace the symlink with a directory.' },
  );
}

function toOpenDirectory(fd: number, path: string, parent: OpenDirectory | undefined, mover?: number): OpenDirectory {
  const stats = fstatSync(fd);
  const movableBy = parent === undefined ? mover : moverOf(parent, stats);
  return { fd, path, stats, movableBy, entry: (name) => `/proc/self/fd/${fd}/${name}` };
}

/** Returns true if only root could have replaced this directory or any of its entries. */
export const isRootControlled = ({ movableBy, stats }: OpenDirectory): boolean =>
  movableBy === undefined && isExclusive(stats);

function moveTo(from: OpenDirectory, to: OpenDirectory): OpenDirectory {
  closeSync(from.fd);
  return to;
}

export const joined = (directory: string, name: string): string =>
  directory === '/' ? `/${name}` : `${directory}/${name}`;
