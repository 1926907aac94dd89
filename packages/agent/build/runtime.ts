import { existsSync } from 'node:fs';
import { mkdtemp, rename, rm, stat } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Sha256 } from '@rolecall/protocol';
import { AgentError } from '../src/error.ts';
import { type Artifact, cacheArtifact, DRAFT, findCachedArtifact, fingerprintFile, hashFile } from './artifact.ts';
import { packDeb } from './deb.ts';
import { modulePath } from './module-path.ts';
import { fillRuntime, type RuntimeParts } from './runtime-files.ts';

/** Debian names of the supported architectures. */
export type Architecture = 'amd64' | 'arm64';

/** npm's name for each architecture. */
export const NPM_NAMES = { amd64: 'x64', arm64: 'arm64' } as const satisfies Record<Architecture, string>;

export interface Runtime {
  readonly path: string;
  readonly sha256: Sha256;
  readonly size: number;
  readonly architecture: Architecture;
  readonly id: Sha256;
}

type RuntimeArtifact = Artifact & { readonly id: Sha256 };

/** Builds the runtime package for an architecture, or returns it from the cache. */
export async function buildRuntime(
  cache: string,
  architecture: Architecture,
  parts: RuntimeParts = partsFor(architecture),
  xzLevel?: number,
): Promise<Runtime> {
  const key = `runtime ${parts.node} ${await hashFile(RECIPE)} ${await hashFile(DEB_RECIPE)} ${xzLevel ?? ''}`;
  const artifact =
    (await findCachedArtifact<RuntimeArtifact>(cache, key)) ??
    (await makeRuntime(cache, key, architecture, parts, xzLevel));
  const { name, sha256, size, id } = artifact;
  return { path: join(cache, name), sha256, size, architecture, id };
}

const DESCRIPTION = 'Node runtime that the Rolecall agent carries with it';

const RECIPE = modulePath('./runtime-files');
const DEB_RECIPE = modulePath('./deb');

async function makeRuntime(
  cache: string,
  key: string,
  architecture: Architecture,
  parts: RuntimeParts,
  xzLevel: number | undefined,
): Promise<RuntimeArtifact> {
  const inputs = await Promise.all([parts.node, parts.pty].map(fingerprintFile));
  const draft = await mkdtemp(join(cache, DRAFT));
  try {
    const tree = join(draft, 'tree');
    const deb = join(draft, 'runtime.deb');
    const id = await fillRuntime(tree, parts);
    const version = `${parts.nodeVersion}-${id.slice(0, 12)}`;
    await packDeb(tree, deb, { name: 'rolecall-runtime', version, architecture, description: DESCRIPTION }, xzLevel);
    const sha256 = await hashFile(deb);
    const name = `rolecall-runtime-${sha256.slice(0, 12)}-${architecture}.deb`;
    await rename(deb, join(cache, name));
    const artifact = { name, sha256, size: (await stat(join(cache, name))).size, inputs, id };
    await cacheArtifact(cache, key, artifact);
    return artifact;
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}

/** Locates Node and the pty addon. Both are optional dependencies that npm selects by architecture. */
function partsFor(architecture: Architecture): RuntimeParts {
  const arch = NPM_NAMES[architecture];
  const node = packageDirectory(`node-linux-${arch}`, architecture);
  const pty = packageDirectory(`@lydell/node-pty-linux-${arch}`, architecture);
  return {
    node: join(node, 'bin/node'),
    nodeLicence: join(node, 'LICENSE'),
    nodeVersion: require(join(node, 'package.json')).version,
    pty: join(pty, 'pty.node'),
    ptyLicence: join(dirname(require.resolve('node-pty/package.json')), 'LICENSE'),
  };
}

const require = createRequire(import.meta.url);

/** Directory for packages of other architectures, which are only installed on request. */
export const FETCHED = join(import.meta.dirname, '../../../.cache/agent-parts');

/** Returns true if a runtime can be built for this architecture. */
export const hasParts = (architecture: Architecture): boolean =>
  findPackage(`node-linux-${NPM_NAMES[architecture]}`) !== undefined;

const findPackage = (name: string): string | undefined =>
  [...(require.resolve.paths(name) ?? []), join(FETCHED, 'node_modules')]
    .map((directory) => join(directory, name))
    .find((directory) => existsSync(join(directory, 'package.json')));

function packageDirectory(name: string, architecture: Architecture): string {
  const found = findPackage(name);
  if (found !== undefined) return found;
  throw new AgentError(
    'agent-build',
    `The agent's runtime for ${architecture} needs the npm package ${name}, which is not installed`,
    {
      hint: `in a clone of the repository, run: npm run agent -- ${architecture}`,
    },
  );
}
