import type { Sha256 } from '@rolecall/protocol';
import type { Blobs } from '../../content/blobs/blobs.ts';
import { scanFile } from '../../content/blobs/scan-file.ts';

/** A build output, served by its hash. */
export interface BuiltFile {
  readonly path: string;
  readonly sha256: Sha256;
}

interface RuntimeFile extends BuiltFile {
  readonly architecture: string;
  readonly id: string;
  /** The same package for hosts whose dpkg reads zstd. */
  readonly zstd?: BuiltFile;
}

/** The files that a new host receives, as built by the agent package. */
export interface AgentFiles {
  readonly bundle: BuiltFile;
  /** One runtime package for each supported architecture, identified by its Debian name. */
  readonly runtimes: readonly RuntimeFile[];
  /** systemd units and other support files. */
  readonly hostFiles: readonly { readonly path: string; readonly mode: number; readonly content: string }[];
}

/** Returns the prebuilt agent. In a source checkout, builds it or takes it from the cache. */
export async function buildAgentFiles(): Promise<AgentFiles> {
  const { agentForHosts, hostFiles } = await import('@rolecall/agent/build');
  return { ...(await agentForHosts()), hostFiles: hostFiles() };
}

/** Adds the packages that unpack faster. If one cannot be made, hosts get the original. */
export async function withZstdRuntimes(files: AgentFiles, onError: (error: unknown) => void): Promise<AgentFiles> {
  const { repackWithZstd } = await import('@rolecall/agent/build');
  const runtimes = files.runtimes.map(async (runtime) => {
    const zstd = await repackWithZstd(runtime).catch((error: unknown) => void onError(error));
    return { ...runtime, ...(zstd && { zstd }) };
  });
  return { ...files, runtimes: await Promise.all(runtimes) };
}

/** Stores the agent and its runtimes as blobs, and returns their hashes. Any host may download them. */
export async function publish(blobs: Blobs, { bundle, runtimes }: AgentFiles): Promise<ReadonlySet<Sha256>> {
  const files = [bundle, ...runtimes, ...runtimes.flatMap(({ zstd }) => zstd ?? [])];
  for (const { path, sha256 } of files) {
    if (!(await blobs.has(sha256))) await blobs.receive(sha256, scanFile(path));
  }
  return new Set(files.map(({ sha256 }) => sha256));
}
