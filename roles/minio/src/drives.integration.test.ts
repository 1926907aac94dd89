import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { programText } from '@rolecall/roles';

const DRIVES = programText(new URL('./drives.sh', import.meta.url));
const holds = (...args: readonly string[]): boolean => spawnSync('sh', ['-c', DRIVES, 'drives', ...args]).status === 0;

let dir: string;
const drive = (name: string, format?: string): string => {
  const path = join(dir, name);
  mkdirSync(join(path, '.minio.sys'), { recursive: true });
  if (format !== undefined) writeFileSync(join(path, '.minio.sys/format.json'), `{"version":"1","format":"${format}"}`);
  return path;
};
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'drives of-'));
});
afterEach(() => rmSync(dir, { recursive: true }));

test('blank drives match any format, and formatted drives only their own', () => {
  expect(holds('are-of', 'xl', drive('new'), drive('a', 'xl'), drive('b', 'xl'))).toBe(true);
  expect(holds('are-of', 'xl', drive('new'), drive('alone', 'xl-single'), drive('a', 'xl'))).toBe(false);
  expect(holds('are-of', 'xl-single', drive('alone', 'xl-single'))).toBe(true);
});

test('a missing drive is checked by its nearest existing parent directory', () => {
  expect(holds('are-mounted', '/proc/not/there')).toBe(true);
  expect(holds('are-mounted', '/proc/not/there', '/not/there')).toBe(false);
});

test('distinguishes blank, formatted and unreadable drives', () => {
  const formatted = drive('formatted');
  writeFileSync(join(formatted, '.minio.sys/format.json'), '{"version":"1","format":"xl","id":"5f0c","xl":{}}');
  const broken = drive('broken');
  mkdirSync(join(broken, '.minio.sys/format.json'));
  const drives = [formatted, drive('blank'), join(dir, 'missing'), broken, drive('without-id', 'xl')];
  const { stdout } = spawnSync('sh', ['-c', DRIVES, 'drives', 'deployments', ...drives], { encoding: 'utf8' });
  expect(stdout).toBe('5f0c\nblank\nblank\nunreadable\nunreadable\n');
});

test('changes the owner of format.json last, and not at all if another file failed', () => {
  const own = drive('own', 'xl');
  writeFileSync(join(own, 'object'), '');
  const give = (status: number): string => {
    for (const name of ['chown', 'gnuchown'])
      writeFileSync(join(dir, name), `#!/bin/sh\necho "$*"\nexit ${status}\n`, { mode: 0o755 });
    const env = { PATH: `${dir}:${process.env.PATH}` };
    return spawnSync('sh', ['-c', DRIVES, 'drives', 'give-to', 'minio', own], { encoding: 'utf8', env }).stdout;
  };
  expect(give(0)).toMatch(/^.*own\/object.*\n.*format\.json\n$/);
  expect(give(1)).not.toContain('format.json');
});

test('checks the owner of the data and of its parent directory', () => {
  const own = drive('own', 'xl');
  expect(holds('are-owned-by', userInfo().username, own)).toBe(true);
  expect(holds('are-owned-by', 'nobody', own)).toBe(false);
  expect(holds('have-apart', '/', own)).toBe(true);
});
