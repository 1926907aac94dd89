import { closeSync, fstatSync, fsync, lstatSync, type Stats, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import type { Completed, FileWrite, PlacedFile } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import type { Accounts } from '../accounts.ts';
import { applyPolicyLabel, copyLabel, descriptorPath } from '../selinux/labels.ts';
import { type Attributes, applyTo, copyExtendedAttributes, hardLinkError } from './attributes.ts';
import { explainFileError } from './failure.ts';
import type { OpenDirectories } from './open-directories.ts';
import { isRootControlled, joined, type OpenDirectory } from './path.ts';
import { openRegular } from './read.ts';
import { createTemporary, removeQuietly, temporaryName } from './temporary.ts';
import { isOwn } from './trust.ts';

/** Runs the program that validates a new file before it replaces the old one. */
export type Validate = (argv: readonly string[]) => Promise<Completed>;

/** A file being written under a temporary name. */
export interface PendingFile {
  readonly folder: OpenDirectory;
  readonly name: string;
  readonly temporary: string;
  readonly file: FileWrite;
  /** Open until it is synced. */
  fd: number | undefined;
  isPlaced: boolean;
}

const sync = promisify(fsync);

/**
 * Writes a temporary file next to its destination, with its final content and attributes, but doesn't sync it. Cleans
 * up on failure.
 */
export async function beginFileWrite(
  { path, file }: PlacedFile,
  folders: OpenDirectories,
  accounts: Accounts,
): Promise<PendingFile> {
  const [owner, group] = await Promise.all([accounts.user(file.owner), accounts.group(file.group)]);
  const attributes: Attributes = { uid: owner.uid, gid: group.gid, mode: file.mode };
  const [folder, name] = await folders.of(path, { uid: owner.uid, gid: group.gid, primaryGid: owner.gid });
  const found = lstatSync(folder.entry(name), { throwIfNoEntry: false });
  assertReplaceable(found, joined(folder.path, name), file);
  const pending: PendingFile = { folder, name, temporary: temporaryName(name), file, fd: undefined, isPlaced: false };
  folders.temporaries.add(pending.temporary);
  try {
    const fd = createTemporary(folder, pending.temporary);
    pending.fd = fd;
    writeFileSync(fd, file.content);
    if (found?.isFile()) await keepAttributes(folder, name, fd, attributes);
    else await applyPolicyLabel(descriptorPath(fd), joined(folder.path, name), 'file');
    applyTo(fd, attributes);
    return pending;
  } catch (thrown) {
    discard(pending);
    throw explainFileError(thrown, 'Writing', joined(folder.path, name), folder.path);
  }
}

/** Syncs and closes the files. An executable can't be run while it is open for writing. */
export async function syncAndClose(pending: readonly PendingFile[]): Promise<void> {
  const synced = await Promise.allSettled(pending.map(({ fd }) => (fd === undefined ? undefined : sync(fd))));
  for (const file of pending) close(file);
  for (const [i, { folder, name }] of pending.entries()) {
    const outcome = synced[i];
    if (outcome?.status === 'rejected')
      throw explainFileError(outcome.reason, 'Writing', joined(folder.path, name), folder.path);
  }
}

/** Closes the file and deletes it unless it was renamed into place. */
export function discard(pending: PendingFile): void {
  close(pending);
  if (!pending.isPlaced) removeQuietly(pending.folder.entry(pending.temporary));
}

function close(pending: PendingFile): void {
  if (pending.fd !== undefined) closeSync(pending.fd);
  pending.fd = undefined;
}

/** Copies the old file's extended attributes, but only if its owner is trusted with the new content anyway. */
async function keepAttributes(folder: OpenDirectory, name: string, fd: number, attributes: Attributes): Promise<void> {
  const path = joined(folder.path, name);
  const old = openRegular(folder.entry(name), path);
  try {
    const { uid } = fstatSync(old);
    const isSafe = isRootControlled(folder) || uid === attributes.uid || isOwn(uid);
    if (!isSafe) return await applyPolicyLabel(descriptorPath(fd), path, 'file');
    await copyExtendedAttributes(old, fd, path);
    await copyLabel(old, fd, path);
  } finally {
    closeSync(old);
  }
}

export function assertReplaceable(found: Stats | undefined, path: string, { replacesLink }: FileWrite): void {
  if (found === undefined || (found.isSymbolicLink() && replacesLink)) return;
  if (!found.isFile()) {
    throw new ResourceError('not_a_file', `${path} exists and is ${kindOf(found)}; refusing to replace it`, {
      hint: 'Remove it, or choose a different path for the file.',
    });
  }
  if (found.nlink > 1) throw hardLinkError(path, found.nlink);
}

function kindOf(found: Stats): string {
  if (found.isDirectory()) return 'a directory';
  return found.isSymbolicLink() ? 'a symlink' : 'neither a file nor a directory';
}

export async function refuseInvalid(
  temporary: string,
  path: string,
  argv: readonly string[] | undefined,
  validate: Validate,
): Promise<void> {
  if (argv === undefined) return;
  const { exitCode, signal, timedOut, stdout, stderr } = await validate(
    argv.map((arg) => (arg === '{}' ? temporary : arg)),
  );
  if (exitCode === 0) return;
  const outcome = timedOut ? 'timed out' : `exited with ${exitCode ?? signal}`;
  throw new ResourceError('invalid_content', `the new content of ${path} failed validation: ${argv[0]} ${outcome}`, {
    command: argv,
    lastLines: `${stdout}\n${stderr}`.trim().replaceAll(temporary, path).split('\n').slice(-20),
    hint: 'The file is unchanged.',
  });
}
