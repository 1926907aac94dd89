import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const HOUR_MS = 3_600_000;
const MAX_AGE_MS = 30 * 24 * HOUR_MS;
/** Size limits in bytes. An unfinished download is as large as its artifact, so it only expires. */
const LIMITS: Readonly<Record<string, number>> = {
  bundles: 512 * 1024 ** 2,
  library: 128 * 1024 ** 2,
  commands: 128 * 1024 ** 2,
  made: 128 * 1024 ** 2,
  types: 16 * 1024 ** 2,
  downloads: Number.POSITIVE_INFINITY,
};

interface Entry {
  readonly path: string;
  readonly bytes: number;
  readonly used: number;
}

/**
 * Deletes entries of the command line's cache that were not used for 30 days, and the least recently used ones of a
 * folder that is over its limit. Runs at most once an hour. Another process may be using a recent entry, so those stay.
 */
export function sweepCache(cache: string, now = Date.now(), limits = LIMITS): void {
  try {
    const stamp = join(cache, 'swept');
    if (now - (statSync(stamp, { throwIfNoEntry: false })?.mtimeMs ?? 0) < HOUR_MS) return;
    writeFileSync(stamp, `${now}\n`);
    for (const folder of readdirSync(cache)) {
      const limit = limits[folder];
      if (limit !== undefined) sweepFolder(join(cache, folder), limit, now);
    }
  } catch {
    // Another process may be sweeping too. The command must not fail because of its cache.
  }
}

function sweepFolder(folder: string, limit: number, now: number): void {
  let total = 0;
  for (const { path, bytes, used } of entriesOf(folder).sort((a, b) => b.used - a.used)) {
    total += bytes;
    if (now - used > (total > limit ? HOUR_MS : MAX_AGE_MS)) rmSync(path, { recursive: true, force: true });
  }
}

function entriesOf(folder: string): Entry[] {
  return readdirSync(folder).flatMap((name) => {
    const path = join(folder, name);
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return [];
    if (!stats.isDirectory()) return [{ path, bytes: stats.size, used: Math.max(stats.atimeMs, stats.mtimeMs) }];
    const files = entriesOf(path);
    const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
    return [{ path, bytes, used: Math.max(stats.mtimeMs, ...files.map(({ used }) => used)) }];
  });
}
