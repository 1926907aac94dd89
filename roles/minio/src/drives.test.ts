import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { programText } from '@rolecall/roles';

const DRIVES = programText(new URL('./drives.sh', import.meta.url));
const holds = (...words: readonly string[]): boolean =>
  spawnSync('sh', ['-c', DRIVES, 'drives', ...words]).status === 0;

let folder: string;
const drive = (name: string, format?: string): string => {
  const path = join(folder, name);
  mkdirSync(join(path, '.minio.sys'), { recursive: true });
  if (format !== undefined) writeFileSync(join(path, '.minio.sys/format.json'), `{"version":"1","format":"${format}"}`);
  return path;
};
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'drives of-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

test('drives without data are of every kind, others of the one that made them', () => {
  expect(holds('are-of', 'xl', drive('new'), drive('a', 'xl'), drive('b', 'xl'))).toBe(true);
  expect(holds('are-of', 'xl', drive('new'), drive('alone', 'xl-single'), drive('a', 'xl'))).toBe(false);
  expect(holds('are-of', 'xl-single', drive('alone', 'xl-single'))).toBe(true);
});

test('a drive that is not there yet is judged by the folder that it will be in', () => {
  expect(holds('are-mounted', '/proc/not/there')).toBe(true);
  expect(holds('are-mounted', '/proc/not/there', '/not/there')).toBe(false);
});

test('tells blank drives from formatted and unreadable ones', () => {
  const formatted = drive('formatted');
  writeFileSync(join(formatted, '.minio.sys/format.json'), '{"version":"1","format":"xl","id":"5f0c","xl":{}}');
  const broken = drive('broken');
  mkdirSync(join(broken, '.minio.sys/format.json'));
  const drives = [formatted, drive('blank'), join(folder, 'missing'), broken, drive('without-id', 'xl')];
  const { stdout } = spawnSync('sh', ['-c', DRIVES, 'drives', 'deployments', ...drives], { encoding: 'utf8' });
  expect(stdout).toBe('5f0c\nblank\nblank\nunreadable\nunreadable\n');
});

test('changes the owner of format.json last, and not at all if another file failed', () => {
  const own = drive('own', 'xl');
  writeFileSync(join(own, 'object'), '');
  const give = (status: number): string => {
    writeFileSync(join(folder, 'chown'), `#!/bin/sh\necho "$*"\nexit ${status}\n`, { mode: 0o755 });
    const env = { PATH: `${folder}:${process.env.PATH}` };
    return spawnSync('sh', ['-c', DRIVES, 'drives', 'give-to', 'minio', own], { encoding: 'utf8', env }).stdout;
  };
  expect(give(0)).toMatch(/^.*own\/object.*\n.*format\.json\n$/);
  expect(give(1)).not.toContain('format.json');
});

test('data belongs to an account, and the folder above it to root or another', () => {
  const own = drive('own', 'xl');
  expect(holds('are-owned-by', userInfo().username, own)).toBe(true);
  expect(holds('are-owned-by', 'nobody', own)).toBe(false);
  expect(holds('have-apart', '/', own)).toBe(true);
});
