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
  playbooks: 256 * 1024 ** 2,
  types: 16 * 1024 ** 2,
  downloads: Number.POSITIVE_INFINITY,
};

interface Entry {
  readonly path: string;
  readonly bytes: number;
  readonly used: number;
}

/**
 * Deletes CLI cache entries that have not been used for 30 days, and the least recently used entries of a directory
 * that is over its limit. Runs at most once an hour. Recent entries are kept, because another process may be using
 * them.
 */
export function sweepCache(cache: string, now = Date.now(), limits = LIMITS): void {
  try {
    const stamp = join(cache, 'swept');
    if (now - (statSync(stamp, { throwIfNoEntry: false })?.mtimeMs ?? 0) < HOUR_MS) return;
    writeFileSync(stamp, `${now}\n`);
    for (const dir of readdirSync(cache)) {
      const limit = limits[dir];
      if (limit !== undefined) sweepFolder(join(cache, dir), limit, now);
    }
  } catch {
    // Another process may be sweeping too. The command must not fail because of its cache.
  }
}

function sweepFolder(dir: string, limit: number, now: number): void {
  let total = 0;
  for (const { path, bytes, used } of entriesOf(dir).sort((a, b) => b.used - a.used)) {
    total += bytes;
    if (now - used > (total > limit ? HOUR_MS : MAX_AGE_MS)) rmSync(path, { recursive: true, force: true });
  }
}

function entriesOf(dir: string): Entry[] {
  return readdirSync(dir).flatMap((name) => {
    const path = join(dir, name);
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return [];
    if (!stats.isDirectory()) return [{ path, bytes: stats.size, used: Math.max(stats.atimeMs, stats.mtimeMs) }];
    const files = entriesOf(path);
    const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
    return [{ path, bytes, used: Math.max(stats.mtimeMs, ...files.map(({ used }) => used)) }];
  });
}
