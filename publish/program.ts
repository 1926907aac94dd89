import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { copyStripped } from '../packages/agent/build/runtime-files.ts';
import type { BuildOptions } from './agent.ts';
import { buildPackages } from './build.ts';
import { copyDependencies } from './dependencies.ts';
import { OWN_PLATFORM, otherPlatformPackages } from './native-packages.ts';
import { type Manifest, publishedPackages, ROOT, readJson } from './packages.ts';

/** Output directory: `bin/controller`, and its dependencies in `lib`. */
export const PROGRAM = join(ROOT, 'dist/program');

/** The names under which the program is installed. */
export const PROGRAM_NAMES = ['controller', 'rolecall'] as const;

/** Returns the `bin` field of a package.json. */
export const binField = (path: string): Record<string, string> =>
  Object.fromEntries(PROGRAM_NAMES.map((name) => [name, path]));

/**
 * Builds a self-contained controller for this platform, with its roles, Node and dependencies. The result is both the
 * content of the Debian package, and an npm package that needs the registry only on other platforms.
 */
export async function buildProgram(options?: BuildOptions): Promise<void> {
  await buildPackages(options);
  rmSync(PROGRAM, { recursive: true, force: true });
  const modules = join(PROGRAM, 'lib/node_modules');
  const packages = publishedPackages();
  for (const { folder, manifest } of packages)
    cpSync(join(ROOT, folder, 'dist'), join(modules, manifest.name), {
      recursive: true,
      // Sites never import these packages, so omit their declarations.
      filter: (path) => !/^packages\/(agent|cli|compiler|controller)$/.test(folder) || !path.endsWith('.d.ts'),
    });
  copyDependencies(packages, modules);
  await copyNode(join(PROGRAM, 'lib'));
  mkdirSync(join(PROGRAM, 'bin'));
  cpSync(join(import.meta.dirname, 'controller.sh'), join(PROGRAM, 'bin/controller'));
  cpSync(join(ROOT, 'LICENSE'), join(PROGRAM, 'LICENSE'));
  writeFileSync(join(PROGRAM, 'package.json'), `${JSON.stringify(manifestOf(packages[0]?.manifest), null, 2)}\n`);
  // Make permissions independent of the builder's umask.
  execFileSync('chmod', ['-R', 'u=rwX,go=rX', PROGRAM]);
}

async function copyNode(target: string): Promise<void> {
  const folder = dirname(createRequire(import.meta.url).resolve(`node-${OWN_PLATFORM}/package.json`));
  await copyStripped(join(folder, 'bin/node'), join(target, 'node'));
  cpSync(join(folder, 'LICENSE'), join(target, 'LICENSE.node'));
}

const manifestOf = (workspaceManifest: Manifest | undefined): object => {
  const { name, description, license } = readJson<Manifest>(join(ROOT, 'package.json'));
  return {
    ...{ name, version: workspaceManifest?.version, description, license },
    bin: binField('bin/controller'),
    man: ['lib/node_modules/@rolecall/controller/man/controller.1'],
    // With `libc`, npm would refuse macOS.
    ...{ os: ['darwin', 'linux'], cpu: ['arm64', 'x64'] },
    optionalDependencies: otherPlatformPackages(),
  };
};
