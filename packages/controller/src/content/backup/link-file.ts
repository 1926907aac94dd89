import { link } from 'node:fs/promises';

/**
 * Hard-links an immutable file, unless it has been deleted. An existing `target` is always kept, because it may be the last
 * copy of a blob that the snapshot references.
 */
export async function linkFile(source: string, target: string): Promise<void> {
  try {
    await link(source, target);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT' && code !== 'EEXIST') throw error;
  }
}
