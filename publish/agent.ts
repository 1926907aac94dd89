import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { buildAgents } from '../packages/agent/build/build-agent.ts';
import { fetchParts } from '../packages/agent/build/fetch-parts.ts';
import { ROOT } from './packages.ts';

export interface BuildOptions {
  /** xz level for the host runtimes. 1 is fast; 6 saves about 5 MB each and takes half a minute. */
  readonly xzLevel?: number;
  /** Builds only for this machine's architecture, so that nothing is downloaded. */
  readonly onlyOwn?: true;
  /** Includes the manual. Tests and installations from git omit it, because it is slow to build. */
  readonly withManual?: true;
}

/** Adds prebuilt agents for both architectures to the published package, so that controllers need not build them. */
export async function packAgent({ xzLevel, onlyOwn }: BuildOptions): Promise<void> {
  if (onlyOwn !== true) for (const architecture of ['amd64', 'arm64'] as const) fetchParts(architecture);
  const { bundle, runtimes } = await buildAgents({ cache: join(ROOT, '.cache/agent'), xzLevel, onlyOwn });
  const target = join(ROOT, 'packages/agent/dist/packed');
  mkdirSync(target, { recursive: true });
  const copyToTarget = <T extends { readonly path: string }>(file: T): T => {
    const path = basename(file.path);
    cpSync(file.path, join(target, path));
    return { ...file, path };
  };
  writeFileSync(
    join(target, 'agent.json'),
    `${JSON.stringify({ bundle: copyToTarget(bundle), runtimes: runtimes.map(copyToTarget) }, null, 2)}\n`,
  );
}
