import { link } from 'node:fs/promises';
import { ControllerError } from '@rolecall/protocol/controller-error';

/**
 * Hard-links an immutable file, unless it has been deleted. An existing `target` is always kept, because it may be the last
 * copy of a blob that the snapshot references.
 */
export async function linkFile(source: string, target: string): Promise<void> {
  try {
    await link(source, target);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'EEXIST') return;
    if (code !== 'EXDEV' && code !== 'EPERM') throw error;
    throw new ControllerError('incomplete', `cannot back up ${source}: creating a hard link failed with ${code}`, {
      hint: "Keep only regular files owned by the controller's user in blobs/.",
      cause: error,
    });
  }
}
