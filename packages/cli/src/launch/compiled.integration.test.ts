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

const PACKAGE = join(import.meta.dirname, '../..');

/** Contains a copy of the package, so that tests can modify its sources. */
let dir: string;
let cache: string;
beforeAll(() => {
  dir = mkdtempSync(join(tmpdir(), 'compiled ü-'));
  for (const name of ['src', 'package.json']) cpSync(join(PACKAGE, name), join(dir, 'copy', name), { recursive: true });
  writeFileSync(
    join(dir, 'copy/main.js'),
    "import { launch } from './src/launch/launch.ts';\nawait launch(process.argv.slice(2));\n",
  );
  symlinkSync(join(PACKAGE, '../../node_modules'), join(dir, 'node_modules'));
  if (existsSync(join(PACKAGE, 'node_modules')))
    symlinkSync(join(PACKAGE, 'node_modules'), join(dir, 'copy/node_modules'));
});
beforeEach(async () => {
  cache = mkdtempSync(join(dir, 'cache-'));
  // The cache ignores files that were written moments ago.
  await sleep(100);
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

function node(...args: string[]) {
  const env = { PATH: process.env.PATH, XDG_CACHE_HOME: cache, ROLECALL_DATA: join(dir, 'no-data') };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: join(dir, 'copy'),
    env,
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

const HELP = `import { loadCompiled } from './src/launch/compiled.ts';
const compiled = await loadCompiled(process.argv[1]);
await compiled.main([process.argv[1], '--help']);
compiled.keepBytecode();`;

const help = (command = 'apply') => node('--input-type=module', '--eval', HELP, command);
const controller = (...args: string[]) => node('main.js', ...args);
const cachedFile = (extension: string) => globSync(`${cache}/rolecall/commands/*.${extension}`)[0] ?? '';
const stamps = () => ['cjs', 'v8'].map((extension) => statSync(cachedFile(extension)).mtimeMs);
const replaceIn = (file: string, from: string, to: string) =>
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));

test.each(['plan', 'apply'])('%s prints the same output as from source, and is compiled only once', (command) => {
  const expected = controller(command, '--help');
  expect(expected.stdout).toContain(`Usage: controller ${command}`);
  expect(cachedFile('cjs')).toBe('');
  expect(help(command)).toEqual(expected);
  // Only a site with a type error needs the kinds, which would almost double the script.
  expect(readFileSync(cachedFile('cjs'), 'utf8').includes('resources/src/')).toBe(false);
  const first = stamps();
  expect(help(command)).toEqual(expected);
  expect(stamps()).toEqual(first);
});

test('a changed source takes effect at the next start, even with the same length', () => {
  expect(help().stdout).toContain('start the run without waiting');
  replaceIn(join(dir, 'copy/src/commands/apply.ts'), 'start the run without waiting', 'START the run without waiting');
  expect(help().stdout).toContain('START the run without waiting');
});

test.each(['cjs', 'v8'])('rebuilds a truncated .%s file', (extension) => {
  const expected = help();
  truncateSync(cachedFile(extension), 1000);
  expect(help()).toEqual(expected);
  expect(statSync(cachedFile(extension)).size).toBeGreaterThan(1000);
});

test('does not run a cached script that other users can write', () => {
  help();
  replaceIn(cachedFile('cjs'), 'apply a second time', 'what somebody put here instead');
  expect(help().stdout).toContain('somebody');
  chmodSync(cachedFile('cjs'), 0o666);
  expect(help().stdout).toContain('apply a second time');
});

test('falls back to the sources if the cache is not writable', () => {
  const expected = controller('apply');
  expect(expected.stderr).toContain('no controller is running');
  expect(cachedFile('cjs')).not.toBe('');
  cache = '/dev/null/cache';
  expect(controller('apply')).toEqual(expected);
});

test('--debug stack traces refer to source files', () => {
  expect(controller('--debug', 'apply').stderr).toContain('src/client/address.ts:');
});
