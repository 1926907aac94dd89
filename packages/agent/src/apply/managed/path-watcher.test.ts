import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { addWatched, type WatchList, watchPaths } from './path-watcher.ts';

test.each([
  ['a file is replaced', 'conf/app', 'conf/new', 'conf/app'],
  ['its directory is moved', 'conf/app', 'conf', 'moved'],
  ['a file appears in a subdirectory of a watched tree', '*', 'conf/new', 'conf/extra'],
])('notices that %s', async (_, watched, from, to) => {
  const root = mkdtempSync(join(tmpdir(), 'watch-'));
  mkdirSync(join(root, 'conf'));
  for (const name of ['app', 'new']) writeFileSync(join(root, 'conf', name), name);
  const list: WatchList = new Map();
  addWatched(list, join(root, watched));
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  const stop = watchPaths(list, () => resolve('changed'), reject);
  try {
    renameSync(join(root, from), join(root, to));
    await expect(promise).resolves.toBe('changed');
  } finally {
    stop();
    rmSync(root, { recursive: true });
  }
});
