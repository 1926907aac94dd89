import { type Stats, statfsSync } from 'node:fs';

/** Returns a stamp of the metadata that changes with a file's content. Comparing stamps avoids reading the file. */
export const stampOf = ({ dev, ino, size, mtimeMs, ctimeMs }: Stats): string =>
  `${dev} ${ino} ${size} ${mtimeMs} ${ctimeMs}`;

/** Compares two stamps without formatting them. */
export const haveSameStamp = (stats: Stats, other: Stats): boolean =>
  stats.dev === other.dev &&
  stats.ino === other.ino &&
  stats.size === other.size &&
  stats.mtimeMs === other.mtimeMs &&
  stats.ctimeMs === other.ctimeMs;

/**
 * A file modified this recently may change again without getting a new timestamp. Kernel ticks last up to 10 ms, and
 * some file systems have a resolution of 1 or 2 s.
 */
const MIN_AGE_MS = 2_500;

/**
 * Returns true if the file is old enough at `now` (epoch milliseconds) for its stamp to be reliable. Setting the clock
 * back makes files look too new, which is safe.
 */
export const isSettled = ({ mtimeMs, ctimeMs }: Stats, now: number): boolean =>
  now - Math.max(mtimeMs, ctimeMs) > MIN_AGE_MS;

/**
 * Only the first write to a mapped page sets the file's times, until the kernel has written the page back. By default,
 * that takes up to 35 s. Forcing it with fdatasync costs far more than hashing again.
 */
const WRITEBACK_MS = 40_000;

/** Maximum number of cached hashes, at about 300 bytes each. The oldest are evicted. */
const MAX_ENTRIES = 32_768;

/** The magic numbers of tmpfs, ramfs and hugetlbfs. */
const IN_MEMORY = [0x01021994, 0x858458f6, 0x958458f6];

/** Whether an open file is on an in-memory file system, where writes through a shared mapping keep its stamp. */
export const isInMemory = (fd: number): boolean => IN_MEMORY.includes(statfsSync(`/proc/self/fd/${fd}`).type);

/** Caches file hashes by path, for as long as a file's stamp is unchanged. */
export class Digests {
  readonly #cache = new Map<string, { readonly stamp: string; readonly sha256: string }>();

  /** Returns the cached hash if the file's stamp still matches. */
  get(path: string, stats: Stats): string | undefined {
    const cached = this.#cache.get(path);
    return cached !== undefined && cached.stamp === stampOf(stats) ? cached.sha256 : undefined;
  }

  /**
   * Caches a hash. `now` must be taken before the stat and the read, and `stats` must be the same before and after the
   * read.
   */
  keep(path: string, stats: Stats, now: number, sha256: string): void {
    this.#cache.delete(path);
    if (!isSettled(stats, now - WRITEBACK_MS)) return;
    this.#cache.set(path, { stamp: stampOf(stats), sha256 });
    if (this.#cache.size > MAX_ENTRIES) this.#cache.delete(this.#cache.keys().next().value ?? '');
  }
}
