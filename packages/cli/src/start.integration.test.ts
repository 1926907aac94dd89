import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { commands } from './commands.ts';

/**
 * Script that imports a module and prints every module that was loaded as a result, including packages and built-ins.
 */
const LIST = `import { registerHooks } from 'node:module';
const seen = [];
registerHooks({ resolve: (name, context, next) => { const found = next(name, context); seen.push(found.url); return found; } });
await import(process.argv[1]);
console.log(JSON.stringify(seen));`;

const loadedWith = (command: string): readonly string[] =>
  loadedModules(join(import.meta.dirname, 'commands', `${command}.ts`));

function loadedModules(file: string): readonly string[] {
  const argv = ['--input-type=module', '--eval', LIST, file];
  return JSON.parse(execFileSync(process.execPath, argv, { encoding: 'utf8', env: { PATH: process.env.PATH } }));
}

/**
 * Packages that would dominate startup time. The controller does the schema validation, and the bundler is needed only
 * when a site has changed.
 */
const HEAVY = /node_modules\/(zod|esbuild|typescript|pino|ws)\//;

const CLIENT_COMMANDS = commands.map(({ name }) => name).filter((name) => name !== 'serve');

test.each(CLIENT_COMMANDS)('"controller %s" starts without loading a schema library, bundler or server', (name) => {
  const loaded = loadedWith(name);
  expect(loaded.length).toBeGreaterThan(0);
  expect(loaded.filter((url) => HEAVY.test(url))).toEqual([]);
  // Importing it as an ES module evaluates every export, which loads Node's second HTTP client.
  expect(loaded).not.toContain('node:http');
});

test('a command that shows no run loads only the tables of its own warnings', () => {
  const loaded = [...loadedModules(join(import.meta.dirname, 'main.ts')), ...loadedWith('hosts')];
  const tables = new Set(loaded.flatMap((url) => /\/codes\/(.*)$/.exec(url)?.[1] ?? []));
  expect([...tables].sort()).toEqual(['warnings/commands.ts', 'warnings/general.ts']);
});

test('bundling a site loads no schema library', () => {
  const file = join(import.meta.dirname, '../../compiler/src/bundle/build.ts');
  const loaded = loadedModules(file);
  expect(loaded.length).toBeGreaterThan(0);
  expect(loaded.filter((url) => /node_modules\/zod\//.test(url))).toEqual([]);
});
