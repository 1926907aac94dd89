import { statfsSync } from 'node:fs';

/** With less than this many bytes free, a disk counts as full. */
const MIN_FREE_BYTES = 16 * 1024 * 1024;

/** Whether the file system of `folder` is out of space or inodes. Blocks that are reserved for root do not count as free. */
export function isDiskFull(folder: string): boolean {
  try {
    const { bavail, bsize, files, ffree } = statfsSync(folder);
    return bavail * bsize < MIN_FREE_BYTES || (files > 0 && ffree === 0);
  } catch {
    // The folder is deleted while the agent is being uninstalled. Other failures stop the journal, which reports them.
    return false;
  }
}
