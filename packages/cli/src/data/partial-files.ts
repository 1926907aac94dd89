import { randomBytes } from 'node:crypto';
import { readdir, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';

const SUFFIX = /^(\.[0-9a-f]{16})?\.part$/;
const ABANDONED_MS = 6 * 3_600_000;

/** Returns a unique temporary path, so that a backup never renames the unfinished file of a concurrent one. */
export const partialPathFor = (path: string): string => `${path}.${randomBytes(8).toString('hex')}.part`;

/** Deletes the temporary files of backups to `path` that were killed. */
export async function removeAbandonedPartials(path: string): Promise<void> {
  const prefix = basename(path);
  // The caller reports an unusable directory when it creates its own file.
  for (const name of await readdir(dirname(path)).catch(() => [])) {
    if (!name.startsWith(prefix) || !SUFFIX.test(name.slice(prefix.length))) continue;
    const partial = join(dirname(path), name);
    const stats = await stat(partial).catch(() => undefined);
    if (stats !== undefined && Date.now() - stats.mtimeMs > ABANDONED_MS) await rm(partial, { force: true });
  }
}
