import { closeSync, constants, fstatSync, openSync, readSync } from 'node:fs';
import { codeOf } from '../error.ts';
import { at, type FactSource } from './source.ts';

/** Finds a file without opening it (open(2)); node has no name for it. The same number on both of our architectures. */
const O_PATH = 0o10_000_000;
const MAX_BYTES = 256 * 1024;

/**
 * A file that somebody else than root may have put there: only a regular one is opened, so that no pipe holds us up and no device is touched.
 * Nothing where there is none. Throws for anything else and for what is too large.
 */
export function readRegularBytes(
  source: Pick<FactSource, 'root'>,
  path: string,
  maxBytes = MAX_BYTES,
): Buffer | undefined {
  const place = openIfAny(at(source, path));
  if (place === undefined) return undefined;
  try {
    const stats = fstatSync(place);
    if (!stats.isFile()) throw new Error(`${path} is no file`);
    if (stats.size > maxBytes) throw new Error(`${path} is larger than ${maxBytes / 1024} KiB`);
    return contentAt(`/proc/self/fd/${place}`, stats.size);
  } finally {
    closeSync(place);
  }
}

/** Like `readRegularBytes`, as UTF-8. */
export const readRegular = (source: Pick<FactSource, 'root'>, path: string, maxBytes = MAX_BYTES): string | undefined =>
  readRegularBytes(source, path, maxBytes)?.toString('utf8');

/** No more than it held a moment ago. */
function contentAt(path: string, size: number): Buffer {
  const [file, content] = [openSync(path, 'r'), Buffer.alloc(size)];
  try {
    return content.subarray(0, readSync(file, content));
  } finally {
    closeSync(file);
  }
}

function openIfAny(path: string): number | undefined {
  try {
    return openSync(path, constants.O_RDONLY | O_PATH);
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(codeOf(error) ?? '')) return undefined;
    throw error;
  }
}
