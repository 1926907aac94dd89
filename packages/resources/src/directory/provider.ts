import { ResourceError } from '../contract/error.ts';
import type { Host, Looked, PlacedDirectory } from '../contract/host.ts';
import type { Observed, Provider, Write } from '../contract/provider.ts';
import { errorOf } from '../host/error-of.ts';
import { lookAll } from '../host/look-all.ts';
import { type OwnershipText, ownershipAfter, ownershipText, statedText } from '../host/ownership.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { folderOf } from '../host/paths.ts';
import { precheckParentDirectory } from '../host/precheck-parent.ts';
import { unknownBecause } from '../host/read-each.ts';
import { insteadOf, needFolder } from '../host/regular-file.ts';
import { isNonEmptyDirectory, removeTree } from '../host/remove-tree.ts';
import { setgidWarnings } from '../host/setgid.ts';
import { followLink } from './follow-link.ts';
import type { DirectoryParams } from './resource.ts';

export interface DirectoryState extends OwnershipText {
  readonly type: 'directory';
}

const DEFAULT_MODE = 0o755;

function read({ path }: DirectoryParams, found: Looked): Observed<DirectoryState> {
  if (found.is !== 'there') return found;
  const { entry } = found;
  if (entry.type !== 'directory') return { is: 'unknown', reason: insteadOf('a directory', path, entry) };
  return { is: 'present', state: { type: 'directory', ...ownershipText(entry) } };
}

/** A link without a target is not repaired, because its volume is probably not mounted. */
async function readLinked(host: Host, { path }: DirectoryParams): Promise<Observed<DirectoryState>> {
  try {
    const target = await followLink(host, path);
    const entry = await host.stat(target);
    if (entry !== undefined) return read({ path: target }, { is: 'there', entry });
    const reason = `${path} is a symbolic link to ${target}, which does not exist. Mount its volume, or remove the link.`;
    return { is: 'unknown', reason };
  } catch (error) {
    return unknownBecause(error);
  }
}

async function readAll(
  host: Host,
  resources: readonly DirectoryParams[],
): Promise<readonly Observed<DirectoryState>[]> {
  const paths = resources.map(({ path }) => path);
  const found = await lookAll(host, paths, { digests: false });
  const observed: Observed<DirectoryState>[] = [];
  for (const [index, params] of resources.entries()) {
    const looked = found[index] ?? { is: 'absent' };
    const isLink = looked.is === 'there' && looked.entry.type === 'link';
    observed.push(isLink ? await readLinked(host, params) : read(params, looked));
  }
  return observed;
}

/** Returns a path's missing ancestors, outermost first. */
async function missingAncestors(host: Host, path: string, known: ReadonlySet<string>): Promise<readonly string[]> {
  const missing: string[] = [];
  for (let ancestor = folderOf(path); ancestor !== '/' && !known.has(ancestor); ancestor = folderOf(ancestor)) {
    if ((await host.stat(ancestor)) !== undefined) break;
    missing.unshift(ancestor);
  }
  return missing;
}

/**
 * Creates the directories in order, stopping at the first failure. They are batched so that the disk is synced only
 * once.
 */
async function write(host: Host, changes: readonly Write<DirectoryParams, DirectoryState>[]): Promise<void> {
  const known = new Set<string>();
  const batch: PlacedDirectory[] = [];
  const failure = await errorOf(async () => {
    for (const change of changes) {
      const { params, found } = change;
      const path = found.is === 'absent' ? params.path : await followLink(host, params.path);
      const ownership = ownershipAfter(change, DEFAULT_MODE);
      for (const ancestor of params.parents ? await missingAncestors(host, path, known) : []) {
        known.add(ancestor);
        batch.push({ path: ancestor, ...ownership });
      }
      if (found.is === 'absent' && !known.has(folderOf(path))) await needFolder(host, path);
      known.add(path);
      if (host.makeDirectories !== undefined || found.is === 'absent') batch.push({ path, ...ownership });
      else await host.setAttributes(path, ownership);
    }
  });
  if (host.makeDirectories !== undefined && batch.length > 0) await host.makeDirectories(batch);
  else for (const { path, ...ownership } of batch) await host.makeDirectory(path, ownership);
  if (failure !== undefined) throw failure.error;
}

export const directoryProvider: Provider<DirectoryParams, DirectoryState> = {
  simulates: true,
  want: (params) => ({ type: 'directory', ...statedText(params) }),
  read: readAll,
  together: true,
  canOverlap: () => true,
  write,
  affects: setgidWarnings,
  foresee: (host, change, folders) =>
    precheckParentDirectory(host, change.params.path, ownershipAfter(change, DEFAULT_MODE), folders),
  footprint: ({ parents = false }) => ({ createsParents: parents }),
  folder: (params) => params,
  holdsData: true,
  unsaved: async (host, { params: { path }, going }) =>
    going && (await isNonEmptyDirectory(host, path)) ? 'the contents of the directory' : undefined,
  capture: async (host, { path }) => ({
    paths: await capturePaths(host, [...new Set([path, await followLink(host, path)])]),
  }),
  restore: (host, _params, prior) => restorePaths(host, prior.paths ?? {}),
  async remove(host, { path }, how) {
    const entry = await host.stat(path);
    if (entry === undefined) return;
    if (entry.type === 'link') throw new ResourceError('link_in_path', insteadOf('a directory', path, entry));
    const isRecursive = how?.always === true && (await isNonEmptyDirectory(host, path));
    await (isRecursive ? removeTree(host, path) : host.removeEntry(path));
  },
};
