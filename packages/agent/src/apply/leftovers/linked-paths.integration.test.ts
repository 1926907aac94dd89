import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { directoriesOf } from './data-directories.ts';
import { linkedInto } from './linked-paths.ts';

const root = mkdtempSync(join(tmpdir(), 'rolecall-links-'));
mkdirSync(`${root}/real/app`, { recursive: true });
symlinkSync('real', `${root}/alias`);
afterAll(() => rmSync(root, { recursive: true }));

const host = {
  async query([program = '', ...args]: readonly string[]) {
    const { status, stdout, stderr } = spawnSync(program, args, { encoding: 'utf8' });
    return { exitCode: status, signal: null, timedOut: false, stdout, stderr };
  },
};

test.each([
  ['real/app', 'directory', 'alias/app/db', 'alias/app/db'],
  ['real/app', 'file', 'alias/app/a.conf', 'alias/app'],
  ['alias/app', 'git', 'real/app/code', 'real/app/code'],
  ['real/app', 'directory', 'alias/apple', undefined],
  ['real/app', 'directory', 'real/app/db', undefined],
  ['real/app', 'link', 'alias/app/current', 'alias/app'],
  ['real/app', 'swap', 'alias/app/swapfile', 'alias/app'],
  ['real/app', 'absent', 'alias/app/db', undefined],
])('deleting %s while %s %s is declared finds %s', async (tree, kind, path, expected) => {
  const others = Array.from({ length: 300 }, (_, index) => `${root}/other/${index}`);
  const declared = directoriesOf({ kind, key: `${root}/${path}`, params: {} } as never);
  const found = await linkedInto(host as never, `${root}/${tree}`, [...others, ...declared]);
  expect(found).toBe(expected && `${root}/${expected}`);
});

test.each([
  ['user', { home: '/srv/app' }, ['/srv/app']],
  ['user', {}, ['/home/app']],
  ['container', { volumes: ['/srv/db:/data:ro', '/srv/logs:/logs'] }, ['/srv/db', '/srv/logs']],
  ['package', {}, []],
  ['compose', { directory: '/srv/app' }, ['/srv/app']],
])('a %s with %j keeps its data in %j', (kind, params, expected) => {
  expect(directoriesOf({ kind, key: 'app', params } as never)).toEqual(expected);
});
