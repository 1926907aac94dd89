import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { parseLocalCopies } from '@rolecall/protocol/backups/local-copies';
import type { LocalCopies } from './local-copies.ts';
import { programFiles } from './testing/program-files.ts';

const TIMER = { argv: ['true'], calendar: 'daily' };
const timers = { daily: TIMER, weekly: TIMER };
let root: string;
const path = (name: string) => join(root, name);
const inDirectory = () => ({ timers, directory: path('copies'), pattern: 'c*', keep: 1 });

function install(localCopies: LocalCopies): void {
  const set = { name: 'db', unit: 'db.service', paths: [root], count: ['echo', 'rows', '10'], localCopies };
  const files = programFiles(set, { dump: ['cat', 'source'], extension: 'dump' });
  for (const [name, text] of Object.entries({ 'rolecall-guard-db': '#!/bin/sh', ...files }))
    writeFileSync(path(basename(name)), text.replaceAll(/\/var\/lib|\/usr\/local\/sbin/g, root), { mode: 0o755 });
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'local-copies-'));
  mkdirSync(path('copies/.manifests'), { recursive: true });
  install(inDirectory());
});
afterEach(() => rmSync(root, { recursive: true }));

const run = (name: string, ...args: string[]) => spawnSync(path(`rolecall-${name}-db`), args, { cwd: root }).status;
const take = (script: string, timer = 'daily') => run('copies', 'take', timer, 'sh', '-c', script);
const copy = (name: string, rows = 10) =>
  `echo data >copies/${name}; printf 'format 1\nidentity a\ncount rows ${rows}\nnote bytes 99\n' >copies/.manifests/${name}`;
const report = () => parseLocalCopies(readFileSync(path('rolecall-backups/.db.copies'), 'utf8'));
const names = () => report()?.copies.map(({ name }) => name);

test('deletes old copies, and reports the others with their holds', () => {
  expect([take(copy('c1')), take(copy('c2')), take(copy('c3', 1))]).toEqual([0, 0, 0]);
  const recent = { taken: expect.closeTo(Date.now(), -5), bytes: 5 };
  expect(report()).toEqual({
    copies: [
      { ...recent, name: 'c3', held: null },
      { ...recent, name: 'c2', held: 'c3 is much smaller (rows: 1 instead of 10)' },
    ],
    omitted: 0,
    failures: [],
  });
  expect(run('data', 'release', 'copies', 'c2')).toBe(0);
  expect(report()?.copies).toMatchObject([{ held: null }, { held: null }]);
});

test.each([
  ['fails', 'exit 3', 3, ['c1']],
  ['creates nothing', 'true', 1, ['c1']],
  // The command must still be running, or Node.js may report its exit before the signal.
  ['is stopped', 'kill $PPID; exec sleep 60', 143, ['c1']],
  ['fails before it writes the manifest', 'echo data >copies/c2; exit 3', 3, ['c2', 'c1']],
  ['fails after it has finished its copy', `${copy('c2')}; exit 3`, 3, ['c2']],
])('reports a command that %s until the same timer succeeds', (_, script, status, remaining) => {
  take(copy('c1'));
  expect([take(script), names()]).toEqual([status, remaining]);
  take(copy('c3'), 'weekly');
  expect(report()?.failures).toMatchObject([{ message: expect.stringContaining(`exit status ${status}.`) }]);
  take(copy('c4'));
  expect(report()?.failures).toEqual([]);
});

test('writes a copy from the dump, and keeps it if the next one fails', () => {
  install({ timers: { daily: { calendar: 'daily' } }, directory: path('copies'), prefix: 'db', keep: 1 });
  writeFileSync(path('source'), 'rows');
  expect(run('copies', 'take', 'daily')).toBe(0);
  rmSync(path('source'));
  expect([run('copies', 'take', 'daily'), names()]).toEqual([1, [expect.stringMatching(/^db-\d{8}T\d{6}Z\.dump$/)]]);
  expect(readFileSync(path(`copies/${names()?.[0]}`), 'utf8')).toBe('rows');
  expect(readFileSync(path(`copies/.manifests/${names()?.[0]}`), 'utf8')).toContain('count rows 10\n');
});

test('does not follow a link in place of its lock', () => {
  install({ timers: { daily: { calendar: 'daily' } }, directory: path('copies'), prefix: 'db', keep: 1 });
  writeFileSync(path('source'), 'rows');
  symlinkSync(path('source'), path('copies/.db.part.lock'));
  expect([run('copies', 'take', 'daily'), readFileSync(path('source'), 'utf8')]).toEqual([1, 'rows']);
});

test('rotates after a copy that was taken by hand', () => {
  take(copy('c1'));
  spawnSync('sh', ['-c', copy('c2')], { cwd: root });
  expect([run('copies', 'rotate'), names()]).toEqual([0, ['c2']]);
});

test('keeps a copy until its delete command has succeeded', () => {
  install({ ...inDirectory(), delete: ['rmdir'] });
  expect([take(copy('c1')), take(copy('c2')), names()]).toEqual([0, 1, ['c2', 'c1']]);
  expect(take(`mkdir c1 c2; ${copy('c3')}`)).toBe(0);
  expect(report()?.copies).toMatchObject([{ name: 'c3', bytes: 99 }]);
});

test("reports a tool's copies, and keeps the last list if the tool fails", () => {
  install({ timers, list: ['cat', 'list'] });
  const copies = [{ name: 'full', taken: 7000, bytes: 20, held: 'it is needed' }];
  expect(take('echo full 7 20 it is needed >list')).toBe(0);
  expect(report()).toMatchObject({ copies, failures: [] });
  for (const script of ['echo error >list', 'rm list']) {
    take(script);
    expect(report()).toMatchObject({ copies, failures: [{ message: expect.stringContaining('could not be listed') }] });
  }
});

test('limits the size of the report', () => {
  install({ timers, list: ['seq', '-f', `${'c'.repeat(87)} %g 1`, '101', '700'] });
  expect(run('copies', 'report')).toBe(0);
  expect([report()?.copies[0]?.taken, names()?.length, report()?.omitted]).toEqual([700_000, 500, 100]);
});
