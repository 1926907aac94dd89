import { link, rename, rm } from 'node:fs/promises';

/**
 * Hard-links a file, replacing `target` atomically. If `source` no longer exists, `target` is kept, because it may be the
 * last copy of a blob that the snapshot references.
 */
export async function linkFile(source: string, target: string): Promise<void> {
  const temporary = `${target}.link`;
  try {
    await link(source, temporary);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return;
    throw error;
  }
  await rename(temporary, target);
  // rename() does nothing if both names already refer to the same file.
  await rm(temporary, { force: true });
}
