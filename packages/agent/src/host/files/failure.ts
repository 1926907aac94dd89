import { statfsSync } from 'node:fs';
import { ResourceError } from '@rolecall/resources/error';
import { protectedError } from '@rolecall/resources/protection';
import { codeOf, messageOf } from '../../error.ts';
import { findProtections } from './protection.ts';

const DISK_FULL_CODES = new Set(['ENOSPC', 'EDQUOT']);

/** Converts a system error to a user-facing one. A `ResourceError` is returned unchanged. */
export function explainFileError(thrown: unknown, action: string, path: string, directory: string): Error {
  if (thrown instanceof ResourceError) return thrown;
  const code = codeOf(thrown);
  if (code !== undefined && DISK_FULL_CODES.has(code)) return diskFull(path, directory, thrown);
  if (code === 'EROFS') {
    return new ResourceError('read_only', `${path} is on a read-only file system`, { cause: thrown });
  }
  const [found] = code === 'EPERM' ? findProtections([path, directory]) : [];
  if (found !== undefined) return protectedError(...found);
  if (code === 'EBUSY') {
    const hint =
      'Unmount it, and apply again. A file is replaced as a whole, so a mount would keep showing the old one.';
    return new ResourceError('file_failed', `${action} ${path} failed: it is a mount point`, { hint, cause: thrown });
  }
  return new ResourceError('file_failed', `${action} ${path} failed: ${messageOf(thrown)}`, { cause: thrown });
}

function diskFull(path: string, directory: string, cause: unknown): ResourceError {
  const reason = codeOf(cause) === 'EDQUOT' ? 'disk quota exceeded' : 'no space left on device';
  return new ResourceError('disk_full', `cannot write ${path}: ${reason}; the existing content is unchanged`, {
    hint: `${freeSpace(directory)} Free some space and apply again.`,
    cause,
  });
}

function freeSpace(directory: string): string {
  try {
    const { bavail, bsize, blocks, ffree } = statfsSync(directory);
    const mebibytes = (count: number): string => `${((count * bsize) / 2 ** 20).toFixed(1)} MiB`;
    return `${directory} has ${mebibytes(bavail)} of ${mebibytes(blocks)} free, and ${ffree} free inodes.`;
  } catch {
    return `Could not determine the free space in ${directory}.`;
  }
}
