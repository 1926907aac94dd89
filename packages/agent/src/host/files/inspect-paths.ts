import { createHash, hash as hashOnce } from 'node:crypto';
import { closeSync, fstatSync, lstatSync, read, readlinkSync, readSync, type Stats } from 'node:fs';
import { promisify } from 'node:util';
import type { Looked } from '@rolecall/resources';
import { inSmallGroups } from '@rolecall/resources/read-each';
import { codeOf, messageOf } from '../../error.ts';
import type { Accounts } from '../accounts.ts';
import { type Digests, haveSameStamp, isInMemory } from '../digests.ts';
import { type OpenDirectory, withParentDirectory } from './path.ts';
import { anyFolder, openNoFollow, statEntry, typeOf } from './read.ts';

/** Larger files aren't read. Matches the providers' limit. */
const MAX_FILE_BYTES = 16 * 1024 * 1024;
/** Yield to the event loop after this many directories, because inspecting thousands of files takes a while. */
const DIRECTORIES_PER_TURN = 64;
/** Likewise for hashed files. Yielding lets systemd queries go out and be answered on another core. */
const FILES_PER_TURN = 16;

/** Dependencies of `inspectPaths`. */
export interface InspectDeps {
  readonly accounts: Accounts;
  readonly digests: Digests;
  /** Returns the time in epoch milliseconds. Defaults to `Date.now`. */
  readonly now?: () => number;
}

/**
 * Inspects many paths and returns the results in order. Each directory is opened once with `withParentDirectory`, and its entries
 * are accessed through the descriptor. With `digests`, files are also hashed unless their hash is cached.
 */
export async function inspectPaths(
  paths: readonly string[],
  options: { readonly digests: boolean },
  deps: InspectDeps,
): Promise<readonly Looked[]> {
  const looker = new Looker(deps, options.digests);
  const found: Looked[] = [];
  const directories = Map.groupBy(paths.keys(), (index) => groupOf(paths[index] ?? ''));
  let turn = 0;
  for (const indices of directories.values()) {
    if (++turn % DIRECTORIES_PER_TURN === 0) await new Promise(setImmediate);
    const results = await looker.inOneFolder(indices.map((index) => paths[index] ?? ''));
    for (const [i, index] of indices.entries()) found[index] = results[i] ?? ABSENT;
  }
  return found;
}

/** Groups paths by directory. Irregular paths form their own group. */
const groupOf = (path: string): string => (isIrregular(path) ? 'odd' : directoryOf(path));

const ABSENT: Looked = { is: 'absent' };

const directoryOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Returns true if a path has no valid final component. Such paths are inspected individually. */
const isIrregular = (path: string): boolean => ['', '.', '..'].includes(nameOf(path)) || path.includes('\0');

class Looker {
  readonly #deps: InspectDeps;
  readonly #wantsDigests: boolean;
  /** Names by id, so that each is looked up only once. */
  readonly #users = new Map<number, string>();
  readonly #groups = new Map<number, string>();
  #hashed = 0;

  constructor(deps: InspectDeps, wantsDigests: boolean) {
    this.#deps = deps;
    this.#wantsDigests = wantsDigests;
  }

  async inOneFolder(paths: readonly string[]): Promise<readonly Looked[]> {
    const [first = ''] = paths;
    if (isIrregular(first)) return this.#oneByOne(paths);
    try {
      const found = await withParentDirectory(first, anyFolder, (directory) =>
        inSmallGroups(paths, (path) => this.#inspect(directory, path)),
      );
      return found ?? [];
    } catch (thrown) {
      // An ancestor is a file, so nothing can exist below it.
      if (codeOf(thrown) === 'not_a_folder') return [];
      return paths.map(() => ({ is: 'unknown', reason: messageOf(thrown) }));
    }
  }

  #oneByOne(paths: readonly string[]): Promise<readonly Looked[]> {
    return inSmallGroups(paths, async (path): Promise<Looked> => {
      try {
        const entry = await statEntry(path, this.#deps.accounts);
        return entry === undefined ? ABSENT : { is: 'there', entry };
      } catch (thrown) {
        return { is: 'unknown', reason: messageOf(thrown) };
      }
    });
  }

  async #inspect(directory: OpenDirectory, path: string): Promise<Looked> {
    try {
      // Take the time before the stat. Any later write then either changes the stamp or prevents caching.
      const now = (this.#deps.now ?? Date.now)();
      const entryPath = directory.entry(nameOf(path));
      const stats = lstatSync(entryPath, { throwIfNoEntry: false });
      if (stats === undefined) return ABSENT;
      const entry = {
        type: typeOf(stats),
        mode: stats.mode & 0o7777,
        owner: this.#users.get(stats.uid) ?? (await this.#userName(stats.uid)),
        group: this.#groups.get(stats.gid) ?? (await this.#groupName(stats.gid)),
        size: stats.size,
      };
      if (stats.isSymbolicLink()) return { is: 'there', entry: { ...entry, target: readlinkSync(entryPath) } };
      if (!this.#wantsDigests || !stats.isFile() || stats.size > MAX_FILE_BYTES) return { is: 'there', entry };
      const cached = this.#deps.digests.get(path, stats);
      return { is: 'there', entry, sha256: cached ?? (await this.#hash(entryPath, path, stats, now)) };
    } catch (thrown) {
      return { is: 'unknown', reason: messageOf(thrown) };
    }
  }

  /** Hashes a file's content. Returns undefined if the file was replaced or modified meanwhile. */
  async #hash(entryPath: string, path: string, stats: Stats, now: number): Promise<string | undefined> {
    const fd = openNoFollow(entryPath, path);
    try {
      if (!haveSameStamp(fstatSync(fd), stats)) return undefined;
      // A directory may hold thousands of small files, and the connection must stay alive meanwhile.
      if (++this.#hashed % FILES_PER_TURN === 0) await new Promise(setImmediate);
      const sha256 = hashOfSmall(fd, stats.size) ?? (await hashOf(fd, stats.size));
      if (!haveSameStamp(fstatSync(fd), stats)) return undefined;
      if (!isInMemory(fd)) this.#deps.digests.keep(path, stats, now, sha256);
      return sha256;
    } finally {
      closeSync(fd);
    }
  }

  async #userName(uid: number): Promise<string> {
    const name = await this.#deps.accounts.userName(uid);
    this.#users.set(uid, name);
    return name;
  }

  async #groupName(gid: number): Promise<string> {
    const name = await this.#deps.accounts.groupName(gid);
    this.#groups.set(gid, name);
    return name;
  }
}

/** For files up to this size, the thread pool costs more than a synchronous read. */
const SMALL_BYTES = 4096;

const small = Buffer.alloc(SMALL_BYTES + 1);

/**
 * Hashes a small file synchronously. Returns undefined if it is larger or its size is wrong. Files in /proc report 0,
 * and reading them may block.
 */
function hashOfSmall(fd: number, size: number): string | undefined {
  if (size === 0 || size > SMALL_BYTES || readSync(fd, small, 0, size + 1, 0) !== size) return undefined;
  return hashOnce('sha256', small.subarray(0, size));
}

const readInto = promisify(read);

/** Hashes a file to its end. A single read is enough if it fits in the buffer and the size is accurate. */
async function hashOf(fd: number, size: number): Promise<string> {
  const hash = createHash('sha256');
  const chunk = Buffer.allocUnsafe(Math.min(size + 1, 256 * 1024));
  for (let total = 0; ;) {
    const { bytesRead } = await readInto(fd, chunk, 0, chunk.length, null);
    if (bytesRead === 0) return hash.digest('hex');
    hash.update(chunk.subarray(0, bytesRead));
    total += bytesRead;
    // Files in /proc and /sys report the wrong size, so they are read until EOF.
    if (total === size && bytesRead < chunk.length) return hash.digest('hex');
  }
}
