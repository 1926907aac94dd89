import type { Sha256 } from '@rolecall/protocol';
import { openCache } from './artifact.ts';
import { buildBundle } from './bundle.ts';
import { modulePath } from './module-path.ts';
import { type Architecture, buildRuntime, hasParts } from './runtime.ts';

export interface BuildOptions {
  /** Content-addressed cache directory. Defaults to `$XDG_CACHE_HOME/rolecall` or `~/.cache/rolecall`. */
  readonly cache?: string;
  /** Debian name of the target architecture. Defaults to this machine's. */
  readonly architecture?: Architecture;
  /** The agent's entry point. */
  readonly entry?: string;
}

/** The agent bundle, with a runtime for each available architecture. */
export interface AgentForHosts {
  readonly bundle: AgentBuild['bundle'];
  readonly runtimes: readonly AgentBuild['runtime'][];
}

export interface BuildAgentsOptions extends Pick<BuildOptions, 'cache'> {
  /** Build only for this machine's architecture. */
  readonly onlyOwn?: true | undefined;
  /** xz compression level. Raise it for runtimes that are packed once and downloaded often. */
  readonly xzLevel?: number | undefined;
}

/** The cached files that a controller serves to new hosts. Sizes are in bytes. */
export interface AgentBuild {
  /** The agent as one CommonJS file. */
  readonly bundle: { readonly path: string; readonly sha256: Sha256; readonly size: number };
  /**
   * A Debian package containing Node, the pty addon and policy-rc.d. `dpkg-deb -x` extracts them to
   * `runtimeFolder(id)`.
   */
  readonly runtime: {
    readonly path: string;
    readonly sha256: Sha256;
    readonly size: number;
    readonly architecture: Architecture;
    /** Hash of the contents, independent of how they were packed. */
    readonly id: Sha256;
  };
}

const ENTRY = modulePath('../src/main');

/**
 * Builds the bundle and the runtime, or returns them from the cache. Takes about 10 s the first time and milliseconds
 * afterwards.
 * @throws AgentError
 */
export async function buildAgent(options: BuildOptions = {}): Promise<AgentBuild> {
  const cache = await openCache(options.cache);
  const [bundle, runtime] = await Promise.all([
    buildBundle(cache, options.entry ?? ENTRY),
    buildRuntime(cache, options.architecture ?? NATIVE_ARCHITECTURE),
  ]);
  return { bundle, runtime };
}

/**
 * Like `buildAgent`, but builds a runtime for each architecture that npm has installed or `npm run agent` has fetched.
 */
export async function buildAgents(options: BuildAgentsOptions = {}): Promise<AgentForHosts> {
  const cache = await openCache(options.cache);
  const available = options.onlyOwn ? [] : ARCHITECTURES.filter(hasParts);
  // npm installs no Linux runtime on macOS. Building one then fails, and says how to fetch it.
  const architectures = available.length > 0 ? available : [NATIVE_ARCHITECTURE];
  const [bundle, ...runtimes] = await Promise.all([
    buildBundle(cache, ENTRY),
    ...architectures.map((architecture) => buildRuntime(cache, architecture, undefined, options.xzLevel)),
  ]);
  return { bundle, runtimes };
}

const ARCHITECTURES: readonly Architecture[] = ['amd64', 'arm64'];
const NATIVE_ARCHITECTURE: Architecture = process.arch === 'arm64' ? 'arm64' : 'amd64';
