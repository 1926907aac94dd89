import { ResourceError } from '../contract/error.ts';
import type { Entry, FileWrite, Host, PlacedFile } from '../contract/host.ts';
import { errorOf } from './error-of.ts';
import { folderOf } from './paths.ts';

/** Largest file that is read into memory. Configuration files are far below this limit. */
export const MAX_FILE_BYTES = 16 * 1024 * 1024;

/** Result of inspecting a path that should be a regular file. `bytes` is undefined if the file is too large to read. */
export type FileFound =
  | { readonly is: 'file'; readonly entry: Entry; readonly bytes: Uint8Array | undefined }
  | { readonly is: 'absent' }
  | { readonly is: 'unknown'; readonly reason: string };

/** Returns the error message for a path that has an unexpected type. */
export function insteadOf(expected: string, path: string, entry: Entry): string {
  const what = {
    file: 'a regular file',
    directory: 'a directory',
    link: `a symbolic link to ${entry.target ?? 'nowhere'}`,
    other: 'a device, socket or pipe',
  }[entry.type];
  const advice =
    entry.type === 'link'
      ? 'Declare the path that it points to instead. To replace the link and ignore its target, move it away.'
      : 'Move it away, or declare a resource of the matching kind.';
  return `${path} is ${what}, not ${expected}, so it was not changed. ${advice}`;
}

/** Inspects and reads a regular file without following symlinks. */
export async function lookAtFile(host: Host, path: string): Promise<FileFound> {
  const entry = await host.stat(path);
  if (entry === undefined) return { is: 'absent' };
  if (entry.type !== 'file') return { is: 'unknown', reason: insteadOf('a regular file', path, entry) };
  return { is: 'file', entry, bytes: await bytesOf(host, path, entry) };
}

/**
 * Returns the content of a file that was just inspected, or undefined if it is too large. Throws if the file has since
 * been swapped for one with another owner or mode, whose content could otherwise be displayed or rewritten as this
 * file's.
 */
export async function bytesOf(host: Host, path: string, entry: Entry): Promise<Uint8Array | undefined> {
  const { size, owner, mode } = entry;
  return size > MAX_FILE_BYTES ? undefined : host.readFile(path, { owner, mode });
}

/** Returns the text of a system file such as `/etc/passwd`, or undefined if it does not exist. */
export async function textOf(host: Host, path: string): Promise<string | undefined> {
  if ((await host.stat(path)) === undefined) return undefined;
  return new TextDecoder().decode(await host.readFile(path));
}

/**
 * Reads and parses a system file, or returns undefined if it does not exist. The host may cache the result until the
 * file changes, so always pass the same `parse` function.
 */
export async function parsedFile<Value>(
  host: Host,
  path: string,
  parse: (bytes: Uint8Array) => Value,
): Promise<Value | undefined> {
  if (host.parsed !== undefined) return host.parsed(path, parse);
  return (await host.stat(path)) === undefined ? undefined : parse(await host.readFile(path));
}

/** Throws if the parent directory does not exist, with a hint about what to declare. */
export async function needFolder(host: Host, path: string): Promise<void> {
  const parent = folderOf(path);
  if ((await host.stat(parent)) !== undefined) return;
  throw new ResourceError('no_directory', `cannot write ${path}: the directory ${parent} does not exist.`, {
    hint: `Declare directory('${parent}') before it, or the package that creates it.`,
  });
}

/** Writes a file atomically. The parent directory must exist. */
export async function putFile(host: Host, path: string, file: FileWrite): Promise<void> {
  await needFolder(host, path);
  await host.writeFile(path, file);
}

/** Writes files atomically and in order, stopping at the first failure. */
export async function putFiles(host: Host, files: readonly PlacedFile[]): Promise<void> {
  if (host.writeFiles === undefined) {
    for (const { path, file } of files) await putFile(host, path, file);
    return;
  }
  const checked = new Set<string>();
  const writable: PlacedFile[] = [];
  const failure = await errorOf(async () => {
    for (const placed of files) {
      if (!checked.has(folderOf(placed.path))) await needFolder(host, placed.path);
      checked.add(folderOf(placed.path));
      writable.push(placed);
    }
  });
  if (writable.length > 0) await host.writeFiles(writable);
  if (failure !== undefined) throw failure.error;
}
