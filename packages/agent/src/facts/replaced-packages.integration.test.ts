import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { replacedPackages } from './replaced-packages.ts';

let proc: string;
beforeEach(() => {
  proc = mkdtempSync(join(tmpdir(), 'proc-'));
  for (const pid of ['1', '2']) mkdirSync(join(proc, pid));
});
afterEach(() => rmSync(proc, { recursive: true }));

test('finds the package of a replaced program, and ignores a process that has exited', async () => {
  writeFileSync(join(proc, '1/maps'), '0-1 r-xp 0 0:0 1 /usr/bin/dpkg (deleted)\n0-1 r-xp 0 0:0 2 /usr/bin/env\n');
  symlinkSync('gone', join(proc, '2/maps'));
  expect([...(await replacedPackages(true, proc))]).toEqual(['dpkg']);
});

test('rejects if a process cannot be read', async () => {
  mkdirSync(join(proc, '1/maps'));
  await expect(replacedPackages(true, proc)).rejects.toThrow('1/maps');
});

test('rejects if no process is visible', async () => {
  await expect(replacedPackages(true, proc)).rejects.toThrow('No such file');
});
