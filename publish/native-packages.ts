import { join } from 'node:path';
import { ROOT, readJson } from './packages.ts';

/** The platforms on which the command runs, as `process.platform`-`process.arch`. */
export const PLATFORMS = ['darwin-arm64', 'darwin-x64', 'linux-arm64', 'linux-x64'] as const;

/** The platform whose binaries a build contains. */
export const OWN_PLATFORM = `${process.platform}-${process.arch}`;

interface Lock {
  readonly packages: Readonly<Record<string, { readonly name?: string; readonly version: string }>>;
}

/**
 * Returns Node, esbuild and TypeScript for the other platforms, as optional dependencies with the lock file's versions.
 * npm installs only those that fit the machine. Node gets a name of ours, so that controller.sh finds no other version.
 */
export function otherPlatformPackages(): Readonly<Record<string, string>> {
  const { packages } = readJson<Lock>(join(ROOT, 'package-lock.json'));
  const locked = (name: string): { readonly name: string; readonly version: string } => {
    const entry = packages[`node_modules/${name}`];
    if (entry === undefined) throw new Error(`package-lock.json does not list ${name}; run npm install`);
    return { name, ...entry };
  };
  return Object.fromEntries(
    PLATFORMS.filter((platform) => platform !== OWN_PLATFORM).flatMap((platform) => {
      const node = locked(`node-${platform}`);
      const tools = [`@esbuild/${platform}`, `@typescript/typescript-${platform}`];
      return [
        [`rolecall-node-${platform}`, `npm:${node.name}@${node.version}`],
        ...tools.map((name) => [name, locked(name).version]),
      ];
    }),
  );
}
