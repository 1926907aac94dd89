import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  existsSync,
  globSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const PACKAGE = join(import.meta.dirname, '../../..');

/** A copy of the package, whose sources a test may change. */
let folder: string;
let cache: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'compiled ü-'));
  for (const name of ['src', 'bin', 'package.json'])
    cpSync(join(PACKAGE, name), join(folder, 'copy', name), { recursive: true });
  symlinkSync(join(PACKAGE, '../../node_modules'), join(folder, 'node_modules'));
  if (existsSync(join(PACKAGE, 'node_modules')))
    symlinkSync(join(PACKAGE, 'node_modules'), join(folder, 'copy/node_modules'));
});
beforeEach(async () => {
  cache = mkdtempSync(join(folder, 'cache-'));
  // Nothing is cached of files that have just been written.
  await sleep(100);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function node(...words: string[]) {
  const env = { PATH: process.env.PATH, XDG_CACHE_HOME: cache, ROLECALL_DATA: join(folder, 'no-data') };
  const { status, stdout, stderr } = spawnSync(process.execPath, words, {
    cwd: join(folder, 'copy'),
    env,
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

const HELP = `import { loadCompiled } from './src/cli/launch/compiled.ts';
const compiled = await loadCompiled(process.argv[1]);
await compiled.main([process.argv[1], '--help']);
compiled.keepBytecode();`;

const help = (command = 'apply') => node('--input-type=module', '--eval', HELP, command);
const controller = (...words: string[]) => node('bin/controller.js', ...words);
const kept = (extension: string) => globSync(`${cache}/rolecall/commands/*.${extension}`)[0] ?? '';
const stamps = () => ['cjs', 'v8'].map((extension) => statSync(kept(extension)).mtimeMs);
const replaceIn = (file: string, from: string, to: string) =>
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));

test.each(['plan', 'apply'])('%s prints what its sources print, and is compiled only once', (command) => {
  const expected = controller(command, '--help');
  expect(expected.stdout).toContain(`Usage: controller ${command}`);
  expect(kept('cjs')).toBe('');
  expect(help(command)).toEqual(expected);
  const first = stamps();
  expect(help(command)).toEqual(expected);
  expect(stamps()).toEqual(first);
});

test('a changed source takes effect at the next start, even with the same length', () => {
  expect(help().stdout).toContain('start the run and return');
  replaceIn(join(folder, 'copy/src/cli/commands/apply.ts'), 'start the run and return', 'START the run and return');
  expect(help().stdout).toContain('START the run and return');
});

test.each(['cjs', 'v8'])('a truncated .%s file is made again', (extension) => {
  const expected = help();
  truncateSync(kept(extension), 1000);
  expect(help()).toEqual(expected);
  expect(statSync(kept(extension)).size).toBeGreaterThan(1000);
});

test('a script that others can write is not run', () => {
  help();
  replaceIn(kept('cjs'), 'what a failed run left', 'what somebody put here instead');
  expect(help().stdout).toContain('somebody');
  chmodSync(kept('cjs'), 0o666);
  expect(help().stdout).toContain('what a failed run left');
});

test('the sources run where no cache can be written', () => {
  const expected = controller('apply');
  expect(expected.stderr).toContain('no controller answers');
  expect(kept('cjs')).not.toBe('');
  cache = '/dev/null/cache';
  expect(controller('apply')).toEqual(expected);
});

test('the stack of --debug names source files', () => {
  expect(controller('--debug', 'apply').stderr).toContain('src/cli/client/address.ts:');
});
