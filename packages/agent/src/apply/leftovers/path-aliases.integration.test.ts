import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FakeHost } from '@rolecall/resources/fake-host';
import { deletionsOf, usesOf } from '@rolecall/resources/path-conflicts';
import { pathResource } from '../../testing/shared-host.ts';
import { conflictsOnHost } from './path-aliases.ts';

const root = realpathSync(mkdtempSync(join(tmpdir(), 'rolecall-links-')));
mkdirSync(`${root}/real/app`, { recursive: true });
symlinkSync('real', `${root}/alias`);
symlinkSync('real/app/db', `${root}/db`);
afterAll(() => rmSync(root, { recursive: true }));

const mounts = [`1 0 8:1 / /`, `2 1 8:1 ${root}/real ${root}/bound`, `3 1 8:2 ${root}/real ${root}/disk`];
const host = Object.assign(new FakeHost({ files: { '/proc/1/mountinfo': mounts.join('\n') } }), {
  async query([program = '', ...args]: readonly string[]) {
    const { status, stdout, stderr } = spawnSync(program, args, { encoding: 'utf8' });
    return { exitCode: status, signal: null, timedOut: false, stdout, stderr };
  },
});

test.each([
  ['real/app', 'directory', 'alias/app/db', true],
  ['real/app', 'file', 'alias/app/a.conf', true],
  ['real/app', 'link', 'alias/app/current', true],
  ['real/app', 'directory', 'db', true],
  ['alias/app', 'git', 'real/app/code', true],
  ['real/app', 'directory', 'bound/app/db', true],
  ['bound/app', 'directory', 'alias/app/db', true],
  ['real/app', 'directory', 'disk/app/db', false],
  ['real/app', 'directory', 'alias/apple', false],
  ['real/app', 'link', 'db', false],
  ['alias', 'directory', 'real/app', false],
])('deleting %s deletes %s %s: %s', async (tree, kind, path, expected) => {
  const others = Array.from({ length: 300 }, (_, index) => pathResource('file', `${root}/other/${index}`));
  const uses = [...others, pathResource(kind, `${root}/${path}`)].flatMap((resource) => usesOf(resource));
  const conflicts = await conflictsOnHost(host, deletionsOf(pathResource('absent', `${root}/${tree}`), 'apply'), uses);
  expect(conflicts.map(({ use }) => use.path)).toEqual(expected ? [`${root}/${path}`] : []);
});
