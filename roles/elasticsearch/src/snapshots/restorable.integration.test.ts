import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, statfsSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { shellScript } from '@rolecall/roles';

const SCRIPT = shellScript(new URL('./restorable.sh', import.meta.url));

function check(change: object) {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'rolecall-restorable-'));
  const at = (name: string): string => join(directory.path, name);
  const notes = { product: 'elasticsearch', version: '8.19.21', storage: 'repository', bytes: 1, ...change };
  const lines = Object.entries(notes).map(([key, value]) => `note ${key} ${value}\n`);
  writeFileSync(at('manifest'), lines.join(''));
  const args = [at('manifest'), 'elasticsearch', '8.19.21', ...['data/new', 'work', 'repository'].map(at)];
  const { status, stderr } = spawnSync('sh', ['-c', SCRIPT, 'restorable', ...args], {
    encoding: 'utf8',
  });
  return [status, stderr];
}

test.each(['8.19.21', '8.9.0', '7.17.1'])('accepts a backup of %s', (version) => {
  expect(check({ version })).toEqual([0, '']);
});

test.each([
  [{ version: '8.19.100' }, 'cannot restore a snapshot of 8.19.100'],
  [{ version: '6.8.23' }, 'cannot restore a snapshot of 6.8.23'],
  [{ product: 'opensearch' }, 'the backup is from opensearch'],
])('refuses a backup with %j', (change, message) => {
  expect(check(change)).toEqual([1, expect.stringContaining(message)]);
});

test('adds up the copies that share a file system', () => {
  const { bavail, bsize } = statfsSync(tmpdir());
  const bytes = Math.floor(bavail * bsize * 0.6);
  expect(check({ bytes })).toEqual([0, '']);
  expect(check({ bytes, storage: 'controller' })).toEqual([1, expect.stringContaining('Free some space')]);
});
