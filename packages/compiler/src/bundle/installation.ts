import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

/** Modules that ship with the CLI, so a site can import them without its own node_modules. */
export const BUNDLED_PACKAGES = /^(@rolecall\/[^/]+|zod)(\/.*)?$/;

/** The directory from which the CLI's own packages are resolved. */
export const ownFolder = import.meta.dirname;

/** Returns this installation's node_modules directories, nearest first. */
export function ownModules(): readonly string[] {
  const found: string[] = [];
  for (let current = realpathSync(ownFolder); current !== dirname(current); current = dirname(current)) {
    const dir = join(current, 'node_modules');
    if (existsSync(dir)) found.push(dir);
  }
  return found;
}

/** Returns the real paths of all our packages, including the bundled roles. */
export const packageFolders = (): readonly string[] =>
  ownModules()
    .map((dir) => join(dir, '@rolecall'))
    .flatMap((scope) => (existsSync(scope) ? readdirSync(scope).map((name) => join(scope, name)) : []))
    .filter((dir) => existsSync(dir))
    .map((dir) => realpathSync(dir));

/** Maps each entry point of `@rolecall/*` and zod to its declaration file, for TypeScript's `paths` option. */
export function ownEntryPoints(): Readonly<Record<string, readonly string[]>> {
  // The nearest directory takes precedence, so it comes last.
  const packages = ownModules()
    .toReversed()
    .flatMap((dir) => {
      const scope = join(dir, '@rolecall');
      return existsSync(scope)
        ? readdirSync(scope).map((name) => [`@rolecall/${name}`, join(scope, name)] as const)
        : [];
    });
  const zod = dirname(createRequire(join(ownFolder, 'x.js')).resolve('zod/package.json'));
  return Object.fromEntries([...packages.flatMap(([name, dir]) => entryPoints(name, dir)), ['zod', [zod]]]);
}

function entryPoints(name: string, dir: string): readonly (readonly [string, readonly string[]])[] {
  const file = join(dir, 'package.json');
  if (!existsSync(file)) return [];
  const { exports = {} } = JSON.parse(readFileSync(file, 'utf8')) as { exports?: Record<string, unknown> };
  const real = realpathSync(dir);
  return Object.entries(exports).flatMap(([path, target]) => {
    const typesFile = declaredIn(target);
    return typesFile === undefined ? [] : [[`${name}${path.slice(1)}`, [join(real, typesFile)]] as const];
  });
}

/** Returns the file that declares the types of an `exports` target. */
function declaredIn(target: unknown): string | undefined {
  if (typeof target === 'string') return target;
  if (typeof target !== 'object' || target === null) return undefined;
  const { types, default: rest } = target as { types?: unknown; default?: unknown };
  return declaredIn(types) ?? declaredIn(rest);
}
