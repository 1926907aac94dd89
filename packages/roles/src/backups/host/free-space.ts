import { stat, statfs } from 'node:fs/promises';
import { sizeText } from '@rolecall/protocol/byte-size';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { ProgramError } from '../../program/errors.ts';
import type { Context } from './session.ts';

/** The `statfs` types of Btrfs and ZFS. */
const MAY_COMPRESS = [0x9123683e, 0x2fc12fc1];

/**
 * Keeps a download from filling the disk of a running service. It only warns if the files may need less than `bytes`,
 * which counts each hard link as a copy.
 */
export async function requireSpace(
  context: Pick<Context, 'warn'>,
  directories: readonly string[],
  { bytes, hasHardLinks }: { readonly bytes: number; readonly hasHardLinks: boolean },
): Promise<void> {
  const byDevice = await Promise.all(
    directories.map(async (path) => [(await stat(path)).dev, await statfs(path)] as const),
  );
  const volumes = [...new Map(byDevice).values()];
  const free = volumes.reduce((sum, { bavail, bsize }) => sum + bavail * bsize, 0);
  if (bytes <= free) return;
  const problem = `the backup has ${sizeText(bytes)}, but only ${sizeText(free)} are free in ${directories.join(', ')}`;
  if (hasHardLinks || volumes.some(({ type }) => MAY_COMPRESS.includes(type)))
    return context.warn(diagnostic('restore_may_not_fit', problem));
  throw new ProgramError(
    `${problem}: add space, or move the present files elsewhere. Sparse files need their full size`,
  );
}
