import { createHash } from 'node:crypto';
import { ResourceError } from '../contract/error.ts';
import type { Entry, Host } from '../contract/host.ts';
import type { FileContent, PathPrior, Prior } from '../contract/prior.ts';

/** For larger files, only the size and hash are stored. Configuration files are far below this limit. */
export const MAX_KEPT_BYTES = 8 * 1024 * 1024;
/** Largest file that is hashed. The agent's `readFile` rejects anything larger. */
const MAX_HASHED_BYTES = 64 * 1024 * 1024;

type Paths = NonNullable<Prior['paths']>;

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');

async function contentOf(host: Host, path: string, { size, owner, mode }: Entry): Promise<FileContent> {
  if (size > MAX_HASHED_BYTES) return { kept: false, bytes: size, sha256: null };
  // The content will be restored with this owner and mode, so check that the file has not been swapped since the stat.
  const bytes = await host.readFile(path, { owner, mode });
  if (bytes.length > MAX_KEPT_BYTES) return { kept: false, bytes: bytes.length, sha256: sha256(bytes) };
  return { kept: true, base64: Buffer.from(bytes).toString('base64') };
}

async function captureOne(host: Host, path: string): Promise<PathPrior | null> {
  const entry = await host.stat(path);
  if (entry === undefined) return null;
  const { owner, group, mode } = entry;
  switch (entry.type) {
    case 'file':
      return { type: 'file', owner, group, mode, content: await contentOf(host, path, entry) };
    case 'directory':
      return { type: 'directory', owner, group, mode };
    case 'link':
      return { type: 'link', target: entry.target ?? '' };
    case 'other':
      return { type: 'other' };
  }
}

/** Takes a snapshot of these paths for a provider's `capture`. Does not follow symlinks or descend into directories. */
export async function capturePaths(host: Host, paths: readonly string[]): Promise<Paths> {
  const captured: Record<string, PathPrior | null> = {};
  for (const path of paths) captured[path] = await captureOne(host, path);
  return captured;
}

const depth = (path: string): number => path.split('/').length;

/**
 * Restores a snapshot for a provider's `restore`, touching no other paths. First removes entries, deepest first, then
 * recreates the captured ones, outermost first. Throws if a directory to be removed is not empty.
 */
export async function restorePaths(host: Host, paths: Paths, validate?: readonly string[]): Promise<void> {
  const entries = Object.entries(paths).sort(([first], [second]) => depth(first) - depth(second));
  for (const [path, prior] of entries) await assertRestorable(host, path, prior);
  for (const [path, prior] of entries.toReversed()) {
    const current = await host.stat(path);
    if (current !== undefined && current.type !== prior?.type) await host.removeEntry(path);
  }
  for (const [path, prior] of entries) if (prior !== null) await restorePath(host, path, prior, validate);
}

/** Throws if the entry was not stored in the snapshot and has changed since. Called before anything is modified. */
async function assertRestorable(host: Host, path: string, prior: PathPrior | null): Promise<void> {
  if (prior === null || prior.type === 'directory' || prior.type === 'link') return;
  const current = await captureOne(host, path);
  if (prior.type === 'other') {
    if (current?.type !== 'other') throw notRestorable(path, 'it was a device, socket or pipe');
  } else if (!prior.content.kept && !isSameContent(prior.content, current)) {
    throw notRestorable(path, `the file was too large to back up (${prior.content.bytes} bytes)`);
  }
}

const isSameContent = (content: FileContent, current: PathPrior | null): boolean =>
  current?.type === 'file' && contentHash(content) !== null && contentHash(current.content) === contentHash(content);

/** Returns the SHA-256 of captured content, or null if it was too large to hash. */
export const contentHash = (content: FileContent): string | null =>
  content.kept ? sha256(Buffer.from(content.base64, 'base64')) : content.sha256;

const notRestorable = (path: string, reason: string): ResourceError =>
  new ResourceError('no_prior', `the old state of ${path} cannot be restored: ${reason}.`, {
    hint: 'Restore it from a backup, or leave this resource unchanged.',
  });

async function restorePath(host: Host, path: string, prior: PathPrior, validate?: readonly string[]): Promise<void> {
  switch (prior.type) {
    case 'file': {
      const { owner, group, mode, content } = prior;
      if (!content.kept) return host.setAttributes(path, { owner, group, mode });
      return host.writeFile(path, { content: Buffer.from(content.base64, 'base64'), owner, group, mode, validate });
    }
    case 'directory':
      return host.makeDirectory(path, { owner: prior.owner, group: prior.group, mode: prior.mode });
    case 'link':
      return host.makeLink(path, prior.target);
    case 'other':
      return;
  }
}

/** Returns `capture` and `restore` for a kind whose resources consist only of file system entries. */
export const filePriors = <Params>(pathsOf: (params: Params) => readonly string[]) => ({
  capture: async (host: Host, params: Params): Promise<Prior> => ({ paths: await capturePaths(host, pathsOf(params)) }),
  restore: (host: Host, _params: Params, prior: Prior): Promise<void> => restorePaths(host, prior.paths ?? {}),
});
