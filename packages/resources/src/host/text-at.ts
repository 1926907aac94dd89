import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { commandFailed, succeeded } from './checked.ts';
import { decodeLossless } from './lossless-text.ts';
import { lookAtFile } from './regular-file.ts';

/**
 * Returns the text of a system file that other programs also edit, or undefined if it does not exist.
 * @throws ResourceError if the path is not a regular file or the file is too large
 */
export async function textAt(host: Host, path: string): Promise<string | undefined> {
  const found = await lookAtFile(host, path);
  if (found.is === 'absent') return undefined;
  if (found.is === 'unknown') throw new ResourceError('not_a_file', found.reason);
  if (found.bytes !== undefined) return decodeLossless(found.bytes);
  throw new ResourceError('file_too_large', `${path} has ${found.entry.size} bytes, which is too large to edit`);
}

/** Like `textAt`, but follows a symlink. Do not use it for a file that will be written. */
export async function linkedTextAt(host: Host, path: string): Promise<string | undefined> {
  if ((await host.stat(path))?.type !== 'link') return textAt(host, path);
  const argv = ['cat', '--', path];
  const completed = await host.query(argv);
  if (succeeded(completed)) return completed.stdout;
  throw commandFailed(`could not read ${path}`, argv, completed);
}
