import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Plugin } from 'esbuild';
import { ownModules } from './installation.ts';

let roots: readonly string[] | undefined;
let placeholders: ReadonlyMap<string, string> = new Map();

/**
 * Limits every later build of this process to a directory and our own packages. A site that the controller builds could
 * otherwise copy the controller's keys to a host.
 * @param unavailable The error for each file that only stands in for its content, by path relative to `directory`.
 */
export function confineTo(directory: string, unavailable: readonly (readonly [string, string])[] = []): void {
  const base = realpathSync(directory);
  placeholders = new Map(unavailable.map(([path, error]) => [join(base, path), error]));
  const scopes = ownModules()
    .map((modules) => join(modules, '@rolecall'))
    .filter((scope) => existsSync(scope));
  const linked = scopes.flatMap((scope) => readdirSync(scope).map((name) => join(scope, name)));
  roots = [directory, ...ownModules(), ...linked].filter((root) => existsSync(root)).map((root) => realpathSync(root));
}

/** @throws Error if the build is confined, and may not read this file */
export function checkConfined(path: string): void {
  if (roots === undefined) return;
  const real = realpathSync(path);
  if (placeholders.has(real)) throw new Error(placeholders.get(real));
  if (!roots.some((root) => `${real}/`.startsWith(`${root}/`)))
    throw new Error(`${relative(process.cwd(), path)} is outside the repository`);
}

/** Checks imports before they are parsed, because a syntax error would quote the file. */
export const confineImports: Plugin = {
  name: 'confine-imports',
  setup(build) {
    if (roots !== undefined) build.onLoad({ filter: /./, namespace: 'file' }, ({ path }) => void checkConfined(path));
  },
};
