import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { shellScript } from '@rolecall/roles';

const SCRIPT = shellScript(new URL('./plugins.sh', import.meta.url));

/** Stands in for the server's plugin tool. It rejects the zip file with the checksum "bad". */
const TOOL = `#!/bin/sh
cd "$(dirname "$0")/../plugins"
case "$1:$3" in
  remove:) rm -r "$2" ;;
  *bad/plugin.zip) exit 1 ;;
  *) mkdir icu && basename "$(dirname "$3")" >icu/checksum ;;
esac
`;
let home: string;

function run(task: string, scope: string, ...plugins: readonly string[]): number | null {
  const env = {
    PATH: process.env.PATH,
    ACCOUNT: `${userInfo().gid}`,
    CONFIG: join(home, 'config'),
    DOWNLOADS: '/zips',
  };
  return spawnSync('sh', ['-c', SCRIPT, 'plugins', task, scope, home, 'server', ...plugins], { env }).status;
}
const installed = (): string => readFileSync(join(home, 'plugins/icu/checksum'), 'utf8').trim();

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'rolecall-plugins-'));
  for (const folder of ['bin', 'plugins/own']) mkdirSync(join(home, folder), { recursive: true });
  writeFileSync(join(home, 'bin/server-plugin'), TOOL, { mode: 0o755 });
  expect([run('check', 'add', 'icu=one'), run('apply', 'add', 'icu=one')]).toEqual([1, 0]);
});
afterEach(() => rmSync(home, { recursive: true }));

test('staging neither replaces nor removes a plugin of the running server', () => {
  expect([run('apply', 'add', 'icu=two'), run('apply', 'add'), installed()]).toEqual([0, 0, 'one']);
});

test('a plugin is replaced, unless its replacement cannot be installed', () => {
  expect([run('apply', 'match', 'icu=bad'), installed(), run('check', 'match', 'icu=one')]).toEqual([1, 'one', 0]);
  expect([run('apply', 'match', 'icu=two'), installed(), run('check', 'match', 'icu=two')]).toEqual([0, 'two', 0]);
});

test('only plugins that the role has installed are removed', () => {
  expect([run('check', 'match'), run('apply', 'match')]).toEqual([1, 0]);
  expect(['icu', 'own'].map((name) => existsSync(join(home, 'plugins', name)))).toEqual([false, true]);
});

test('a bundled plugin must be in the archive', () => {
  expect([run('apply', 'add', 'own=bundled'), run('apply', 'add', 'other=bundled')]).toEqual([0, 1]);
});
