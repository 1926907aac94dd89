import type {
  Answer,
  Ask,
  Change,
  Fault,
  FromAgentOf,
  HostName,
  InstanceId,
  OutputChunk,
  Report,
  SealedSecret,
  SecretVersion,
  Sha256,
  Simulation,
  ToAgentOf,
  Warning,
} from '@rolecall/protocol';
import type { ExclusiveRules } from '@rolecall/protocol/exclusive-rules';
import type { PackageRules } from '@rolecall/protocol/package-rules';
import type { StoreWrite } from '../store/core/commit.ts';

/** The result of comparing a host with one catalog. */
export interface Planned {
  readonly changes: readonly Change[];
  readonly okCount: number;
  readonly warnings: readonly Warning[];
  /** The simulation result, if one was requested. */
  readonly simulated: Simulation | null;
  readonly fault?: Fault;
}

/** Receives connection events, reports and output from the hub. */
export interface HubListener {
  linked(host: HostName): void;
  unlinked(host: HostName): void;
  /**
   * Called for each new report. The returned writes are committed with the host's high-water mark, so they are stored
   * exactly once, before the report is acknowledged. Other effects belong in `afterCommit`. Throwing rejects the report
   * and closes the connection.
   */
  report(host: HostName, report: Report): readonly StoreWrite[];
  /**
   * Called for new output of an assignment or an ad hoc command. The output is already stored (see `store/commands/output.ts`),
   * so only listeners that stream it live need this.
   */
  output(host: HostName, chunk: OutputChunk): void;
  /** Called for output that was not stored: a duplicate, a chunk after a gap, or output of an unknown command. */
  outputSkipped?(host: HostName, chunk: OutputChunk): void;
  /** Called when a managed file or unit has changed on a host. */
  touched?(host: HostName, edit: FromAgentOf<'touched'>): void;
  /** Called when a host acknowledges shell input. */
  typed?(host: HostName, taken: FromAgentOf<'typed'>): void;
}

/** A request to compare a host with a catalog. */
export interface HostPlanRequest {
  readonly instance: InstanceId;
  readonly catalog: Sha256;
  readonly sealed: readonly SealedSecret[];
  /** Whether to also apply the catalog to a copy of the host. */
  readonly simulate: boolean;
  /** The agent runs no program that is not already applied on its host. */
  readonly unapproved?: true;
  /** The catalog that the instance was last applied with. Its guards count as already applied. */
  readonly applied?: Sha256 | undefined;
  readonly siblings?: ToAgentOf<'plan'>['siblings'];
  /** The packages of the host's other roles. */
  readonly packages?: PackageRules;
  readonly exclusive?: ExclusiveRules;
}

/** The connections to all agents. Requests reject with `ControllerError` `unreachable` or `no_answer`. */
export interface Hub {
  isLinked(host: HostName): boolean;
  /** Whether the host only looks offline because the run's operator has no access to it. */
  isOutOfScope?(host: HostName): boolean;
  /**
   * Returns the addresses of the machines that share this host's certificate, if there are several. Such a host counts
   * as offline.
   */
  clonesOf?(host: HostName): readonly string[] | undefined;
  /** Whether the host's agent last reported that its disk is full. */
  isDiskFull?(host: HostName): boolean;
  /** Returns the protocol revision of the host's agent, or undefined if the host is offline. */
  revisionOf(host: HostName): number | undefined;
  /** Sends read-only queries and returns the results in the same order. `withinMs` shortens the default timeout. */
  question(
    host: HostName,
    asks: readonly Ask[],
    sealed: readonly SealedSecret[],
    withinMs?: number,
  ): Promise<readonly Answer[]>;
  plan(host: HostName, wanted: HostPlanRequest): Promise<Planned>;
  /**
   * Sends a message if the host is connected, and returns whether it was. Callers must resend durable work on `linked`.
   */
  send(
    host: HostName,
    message: ToAgentOf<
      'apply' | 'cancel' | 'command' | 'outputRead' | 'type' | 'resize' | 'hangUp' | 'gather' | 'packs'
    >,
  ): boolean;
  /** Sends a small catalog ahead of the assignment that refers to it, which saves the host a download. */
  preload?(host: HostName, catalog: Sha256): Promise<void>;
  listen(listener: HubListener): void;
}

/** The blobs that a host must download along with a catalog. */
export interface Needs {
  readonly granted: readonly Sha256[];
  /** Artifacts that the catalog references. Used to track which artifacts are in use. */
  readonly named: readonly Sha256[];
  /** The catalog's use. Catalogs of one use are similar, and share their storage. */
  readonly use?: string;
}

/**
 * Blob storage with per-host access. A host may download a blob (`GET /blobs/SHA256` with its certificate) only if it
 * was granted.
 */
export interface BlobGrants {
  /** Stores content and returns its hash. */
  put(content: Uint8Array): Promise<Sha256>;
  /** Stores a catalog, and grants the host access to it and to the blobs that it needs. */
  putCatalog(host: HostName, content: Uint8Array, needs: Needs): Promise<Sha256>;
  /** Like `putCatalog`, but batched into one commit with other hosts' writes. */
  putCatalogTogether(host: HostName, content: Uint8Array, needs: Needs): Promise<Sha256>;
  get(hash: Sha256): Promise<Uint8Array | undefined>;
  has(hash: Sha256): Promise<boolean>;
  /** Returns the size of an existing blob, in bytes. */
  sizeOf(hash: Sha256): Promise<number>;
  /** Returns a catalog's content if it is small enough to send inline in a message. */
  small(hash: Sha256): Promise<Uint8Array | undefined>;
  /** Returns the path of an artifact, a pack or the agent. The file must not be modified. */
  pathOf(hash: Sha256): Promise<string>;
  grant(host: HostName, ...hashes: readonly Sha256[]): Promise<void>;
  /** Like `grant`, but batched into one commit with other hosts' writes. */
  grantTogether(host: HostName, hash: Sha256): Promise<void>;
  isGranted(host: HostName, hash: Sha256): Promise<boolean>;
}

/** Provides secret values, encrypted so that only the target host can read them. */
export interface SecretSealer {
  /**
   * Returns the current version of each secret. Throws `ControllerError` `unknown_secret` if one is neither set nor
   * generated.
   */
  versions(names: readonly string[]): readonly { readonly name: string; readonly version: number }[];
  /**
   * Calls `at` with a secret's value and returns its result, which must not reveal the value. Returns undefined if the
   * secret is not set.
   */
  look<T>(name: string, at: (value: string) => T): T | undefined;
  /** Stores a value of 1 to 32,768 bytes as a new version. Setting the current value again keeps its version. */
  set(name: string, value: string): Promise<number>;
  /**
   * Seals the current values of `names`. Pass only the secrets that the host's work refers to, so that it receives no
   * others.
   */
  sealFor(host: HostName, names: readonly string[]): Promise<readonly SealedSecret[]>;
  /** Seals the versions that a stored catalog names, which may have been replaced since. */
  sealVersions(host: HostName, versions: readonly SecretVersion[]): Promise<readonly SealedSecret[]>;
  /** Generates each secret that does not exist yet, with `length` random characters. Resolves once they are stored. */
  ensureGenerated(wanted: readonly { readonly name: string; readonly length: number }[]): Promise<void>;
}
