import { existsSync, type FSWatcher, readdirSync, watch } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { codeOf } from '../../error.ts';

/** inotify watches are shared with all other programs that run as root. */
const MAX_DIRECTORIES = 2_000;

/** The watched names in each directory. `*` stands for everything below it. */
export type WatchList = Map<string, Set<string>>;

/** Adds a path and its parents, so that replacing a parent directory is noticed too. */
export function addWatched(list: WatchList, path: string): void {
  for (let current = path; current !== dirname(current); current = dirname(current))
    list.set(dirname(current), (list.get(dirname(current)) ?? new Set<string>()).add(basename(current)));
}

/**
 * Watches directories rather than files, because editors replace files. It does not descend into the directories in
 * `avoided`. Returns a function that stops watching.
 */
export function watchPaths(
  list: WatchList,
  onChange: () => void,
  onError: (error: unknown) => void,
  avoided: readonly string[] = [],
): () => void {
  const watchers: FSWatcher[] = [];
  let failure: unknown;
  // Subdirectories are appended, so they are the first to be skipped at the limit.
  const queue = [...list];
  for (const [directory, names] of queue) {
    try {
      if (watchers.length === MAX_DIRECTORIES) throw new Error(`more than ${MAX_DIRECTORIES} directories`);
      if (!existsSync(directory)) continue;
      const watcher = watch(directory, { persistent: false }, (_, name) => {
        if (name === null || names.has(name) || names.has('*')) onChange();
      });
      watchers.push(watcher.on('error', onError));
      if (!names.has('*')) continue;
      for (const entry of readdirSync(directory, { withFileTypes: true })) {
        const path = join(directory, entry.name);
        if (entry.isDirectory() && !avoided.includes(path)) queue.push([path, names]);
      }
    } catch (error) {
      // The parent's watcher reports a directory that has just been removed.
      if (codeOf(error) !== 'ENOENT') failure = error;
    }
  }
  if (failure !== undefined) onError(failure);
  return () => {
    for (const watcher of watchers) watcher.close();
  };
}
