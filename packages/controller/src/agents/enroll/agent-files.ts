import { createReadStream } from 'node:fs';
import type { Sha256 } from '@rolecall/protocol';
import type { Blobs } from '../../content/blobs/blobs.ts';

/** A build output, served by its hash. */
export interface BuiltFile {
  readonly path: string;
  readonly sha256: Sha256;
}

/** The files that a new host receives, as built by the agent package. */
export interface AgentFiles {
  readonly bundle: BuiltFile;
  /** One runtime package for each supported architecture, identified by its Debian name. */
  readonly runtimes: readonly (BuiltFile & { readonly architecture: string; readonly id: string })[];
  /** systemd units and other support files. */
  readonly hostFiles: readonly { readonly path: string; readonly mode: number; readonly content: string }[];
}

/** Returns the prebuilt agent. In a source checkout, builds it or takes it from the cache. */
export async function buildAgentFiles(): Promise<AgentFiles> {
  const { agentForHosts, hostFiles } = await import('@rolecall/agent/build');
  return { ...(await agentForHosts()), hostFiles: hostFiles() };
}

/** Stores the agent and its runtimes as blobs, and returns their hashes. Any host may download them. */
export async function publish(blobs: Blobs, { bundle, runtimes }: AgentFiles): Promise<ReadonlySet<Sha256>> {
  for (const { path, sha256 } of [bundle, ...runtimes]) {
    if (!(await blobs.has(sha256))) await blobs.receive(sha256, createReadStream(path));
  }
  return new Set([bundle, ...runtimes].map(({ sha256 }) => sha256));
}
