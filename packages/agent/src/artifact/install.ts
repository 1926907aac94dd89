import { randomBytes } from 'node:crypto';
import { constants, existsSync, fsyncSync, lstatSync, mkdirSync, readdirSync, renameSync, unlinkSync } from 'node:fs';
import { chmod, chown, type FileHandle, open, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Unpacking } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import {
  ARTIFACT_PREFIX,
  ARTIFACT_RECORD,
  type ArtifactRecord,
  layoutOf,
  recordedEntries,
} from '@rolecall/resources/providers';
import { Accounts } from '../host/accounts.ts';
import { explainFileError } from '../host/files/failure.ts';
import { type OpenDirectory, withExistingParentDirectory } from '../host/files/path.ts';
import { refuseForeign } from '../host/files/trust.ts';
import { query } from '../host/query.ts';
import { hasSelinux } from '../host/selinux/labels.ts';
import { download } from './download.ts';
import { claimDownload, holdingPath } from './holding-area.ts';
import { openArchive } from './open-archive.ts';
import { sourceOf } from './source.ts';
import { Tree } from './tree.ts';

const PART_FLAGS = constants.O_RDWR | constants.O_CREAT | constants.O_NOFOLLOW;
/** Removing or syncing large trees takes minutes on slow disks. */
const TREE_TIMEOUT_MS = 600_000;

type LogLine = (line: string) => void;

/**
 * Downloads and verifies an artifact, unpacks it next to its destination, and renames it into place atomically. An
 * interrupted download is resumed. The parent directory must be writable only by root.
 */
export async function install(request: Unpacking, log: LogLine): Promise<void> {
  const { folder: path, sha256, downloadOnly } = request;
  if (downloadOnly && !existsSync(dirname(path))) {
    const part = await open(holdingPath(sha256, path), PART_FLAGS, 0o600);
    return fetchInto(part, request, log).finally(() => part.close());
  }
  const accounts = new Accounts();
  const owner = downloadOnly
    ? undefined
    : { uid: (await accounts.user(request.owner)).uid, gid: (await accounts.group(request.group)).gid };
  await withExistingParentDirectory(
    path,
    (folder, at) => refuseForeign(folder, at, accounts, undefined),
    async (folder, name) => {
      try {
        await sweep(folder, partOf(request));
        claimDownload(sha256, folder.entry(partOf(request)));
        const part = await open(folder.entry(partOf(request)), PART_FLAGS, 0o600);
        try {
          await fetchInto(part, request, log);
          if (owner === undefined) return;
          await unpack(folder, name, part, request, owner);
        } finally {
          await part.close();
        }
        unlinkSync(folder.entry(partOf(request)));
        log(`installed ${path}`);
      } catch (thrown) {
        throw explainFileError(thrown, 'Unpacking', path, folder.path);
      }
    },
  );
}

const partOf = ({ sha256 }: Unpacking): string => `${ARTIFACT_PREFIX}part-${sha256.slice(0, 16)}`;

/** Removes the leftovers of interrupted installs, except for the partial download being resumed. */
async function sweep(folder: OpenDirectory, part: string): Promise<void> {
  const leftovers = readdirSync(`/proc/self/fd/${folder.fd}`).filter(
    (name) => name.startsWith(ARTIFACT_PREFIX) && name !== part,
  );
  for (const name of leftovers) await removeTree(`${folder.path}/${name}`);
  if (lstatSync(folder.entry(part), { throwIfNoEntry: false })?.isFile() === false)
    await removeTree(`${folder.path}/${part}`);
}

async function fetchInto(part: FileHandle, request: Unpacking, log: LogLine): Promise<void> {
  let loggedAt = performance.now();
  const onProgress = (bytes: number): void => {
    if (performance.now() - loggedAt < 2_000) return;
    loggedAt = performance.now();
    log(`${(bytes / 2 ** 20).toFixed(1)} MiB downloaded`);
  };
  const { sha256, maxBytes, timeoutMs } = request;
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    await download(part, { source: sourceOf(request), sha256, maxBytes, signal, onProgress });
  } catch (thrown) {
    if (!signal.aborted) throw thrown;
    throw new ResourceError('fetch_timeout', `the artifact download timed out after ${timeoutMs / 1000} s.`, {
      hint: 'The next apply will resume the download. Increase `timeoutMs` to allow more time.',
    });
  }
}

async function unpack(
  folder: OpenDirectory,
  name: string,
  part: FileHandle,
  request: Unpacking,
  owner: { readonly uid: number; readonly gid: number },
): Promise<void> {
  const fresh = `${ARTIFACT_PREFIX}new-${randomBytes(8).toString('hex')}`;
  const root = folder.entry(fresh);
  // Only root can enter the directory until it is complete.
  mkdirSync(root, 0o700);
  try {
    const names = await new Tree(root, { ...request, ...owner }).take(await openArchive(part, request));
    const record: ArtifactRecord = {
      sha256: request.sha256,
      at: new Date().toISOString(),
      ...recordedEntries(names),
      layout: layoutOf(request),
    };
    await writeFile(`${root}/${ARTIFACT_RECORD}`, JSON.stringify(record), { flag: 'wx', mode: 0o644 });
    await chown(root, owner.uid, owner.gid);
    await chmod(root, 0o755);
    await runOrThrow(['sync', '-f', `${folder.path}/${fresh}`]);
    await swapIn(folder, fresh, name);
    // The policy's labels depend on the final path.
    if (hasSelinux()) await runOrThrow(['restorecon', '-R', `${folder.path}/${name}`]);
  } catch (thrown) {
    await removeTree(`${folder.path}/${fresh}`);
    throw thrown;
  }
}

/** A directory can't be renamed over a non-empty one, so the old one is briefly moved aside first. */
async function swapIn(folder: OpenDirectory, fresh: string, name: string): Promise<void> {
  const old = `${ARTIFACT_PREFIX}old-${randomBytes(8).toString('hex')}`;
  const exists = lstatSync(folder.entry(name), { throwIfNoEntry: false }) !== undefined;
  if (exists) renameSync(folder.entry(name), folder.entry(old));
  renameSync(folder.entry(fresh), folder.entry(name));
  fsyncSync(folder.fd);
  if (exists) await removeTree(`${folder.path}/${old}`);
}

/**
 * `rm` traverses by file descriptor and never follows symlinks, even if the owner of part of the tree modifies it
 * concurrently.
 */
const removeTree = (path: string): Promise<void> => runOrThrow(['rm', '-rf', '--one-file-system', '--', path]);

async function runOrThrow(argv: readonly string[]): Promise<void> {
  const { exitCode, stderr } = await query(argv, TREE_TIMEOUT_MS);
  if (exitCode === 0) return;
  throw new ResourceError('file_failed', `${argv[0]} failed: ${stderr.trim()}`, { command: argv });
}
