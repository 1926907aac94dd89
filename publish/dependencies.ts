import { cpSync, existsSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { type Manifest, type Package, ROOT, readJson } from './packages.ts';

/** Packages that are shipped separately, or needed only to build the agent, which is prebuilt. */
const LEFT_OUT = /^(@rolecall\/|node-(linux|darwin)-|node-pty$|systeminformation$)/;
/**
 * Files to omit: source maps, docs, tests, TypeScript sources (which Node does not run under node_modules), and ignore
 * files that npm would obey.
 */
const UNUSED =
  /\.map$|(?<!\.d)\.[cm]?ts$|^\.(npmignore|gitignore)$|^(?!licen[cs]e|copying|notice).*\.(md|markdown)$|^(test|docs|benchmarks?)$/i;
/** Launchers for esbuild and TypeScript, which the controller starts directly. */
const LAUNCHERS = ['esbuild/bin', 'typescript/dist', 'typescript/vendor'];

/**
 * Copies the packages' dependencies into `modules`, keeping npm's layout. Includes Node's types, so that sites are
 * type-checked as they are in a checkout.
 */
export function copyDependencies(packages: readonly Package[], modules: string): void {
  const own = new Map(packages.map(({ folder, manifest }) => [join(ROOT, folder), manifest.name]));
  const directories = new Set([join(ROOT, 'node_modules/@types/node')]);
  for (const folder of [...own.keys(), ...directories]) addNeeded(folder, directories);
  for (const folder of directories) {
    const [home = ROOT, name] = [...own].find(([from]) => folder.startsWith(`${from}/`)) ?? [];
    const into = name === undefined ? modules : join(modules, name, 'node_modules');
    const to = join(into, relative(join(home, 'node_modules'), folder));
    cpSync(folder, to, { recursive: true, dereference: true, filter: (path) => isUsed(folder, path) });
  }
}

/** Skips nested node_modules, whose packages are copied individually. */
const isUsed = (folder: string, path: string): boolean =>
  !UNUSED.test(basename(path)) &&
  !LAUNCHERS.some((launcher) => path.endsWith(`/node_modules/${launcher}`)) &&
  path !== join(folder, 'node_modules');

function addNeeded(folder: string, found: Set<string>): void {
  const { dependencies, optionalDependencies, peerDependencies } = readJson<Manifest>(join(folder, 'package.json'));
  for (const name of Object.keys({ ...dependencies, ...optionalDependencies, ...peerDependencies })) {
    const dependency = LEFT_OUT.test(name) ? undefined : resolvePackage(name, folder);
    if (dependency === undefined || found.has(dependency)) continue;
    found.add(dependency);
    addNeeded(dependency, found);
  }
}

/** Resolves a dependency's directory, or returns undefined if it is not installed, as for other platforms. */
function resolvePackage(name: string, from: string): string | undefined {
  for (let current = from; current.startsWith(ROOT); current = dirname(current)) {
    const folder = join(current, 'node_modules', name);
    if (existsSync(join(folder, 'package.json'))) return folder;
  }
  return undefined;
}
