import { existsSync, type FSWatcher, watch } from 'node:fs';
import { basename, dirname } from 'node:path';

/** inotify watches are shared with all other programs that run as root. */
const MAX_DIRECTORIES = 2_000;

/** The watched names in each directory. `*` stands for all of its entries. */
export type WatchList = Map<string, Set<string>>;

/** Adds a path and its parents, so that replacing a parent directory is noticed too. */
export function addWatched(list: WatchList, path: string): void {
  for (let current = path; current !== dirname(current); current = dirname(current))
    list.set(dirname(current), (list.get(dirname(current)) ?? new Set<string>()).add(basename(current)));
}

/** Watches directories rather than files, because editors replace files. Returns a function that stops watching. */
export function watchPaths(list: WatchList, onChange: () => void, onError: (error: unknown) => void): () => void {
  const watchers: FSWatcher[] = [];
  let failure: unknown;
  for (const [directory, names] of list) {
    try {
      if (watchers.length === MAX_DIRECTORIES) throw new Error(`more than ${MAX_DIRECTORIES} directories`);
      if (!existsSync(directory)) continue;
      const watcher = watch(directory, { persistent: false }, (_, name) => {
        if (name === null || names.has(name) || names.has('*')) onChange();
      });
      watchers.push(watcher.on('error', onError));
    } catch (error) {
      failure = error;
    }
  }
  if (failure !== undefined) onError(failure);
  return () => {
    for (const watcher of watchers) watcher.close();
  };
}
