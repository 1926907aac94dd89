import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { addWatched, type WatchList, watchPaths } from './path-watcher.ts';

test.each([
  ['a file is replaced', 'conf/new', 'conf/app'],
  ['its directory is moved', 'conf', 'moved'],
])('notices that %s', async (_, from, to) => {
  const root = mkdtempSync(join(tmpdir(), 'watch-'));
  mkdirSync(join(root, 'conf'));
  for (const name of ['app', 'new']) writeFileSync(join(root, 'conf', name), name);
  const list: WatchList = new Map();
  addWatched(list, join(root, 'conf/app'));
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
