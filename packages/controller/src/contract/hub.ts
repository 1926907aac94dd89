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

/** What a host read and compared for one catalog. */
export interface Planned {
  readonly changes: readonly Change[];
  readonly okCount: number;
  readonly warnings: readonly Warning[];
  /** What a copy of the host shows, where that was asked for. */
  readonly simulated: Simulation | null;
  readonly fault?: Fault;
}

/** What the hub tells those who drive runs. */
export interface HubListener {
  linked(host: HostName): void;
  unlinked(host: HostName): void;
  /**
   * A report that was not seen before. Called inside the transaction that also moves the host's high-water mark: what the
   * listener stores here is stored exactly once, and only then acknowledged. Throwing refuses the report and closes the link.
   */
  report(host: HostName, report: Report): void;
  /**
   * Output that was not seen before, of an assignment's command or an ad-hoc one. It is stored already (`store/output.ts`
   * reads it back), so this is only for those who show it while it comes.
   */
  output(host: HostName, chunk: OutputChunk): void;
  /** Output that was not stored: a repeat, a chunk after a gap, or one of an unknown command. */
  outputSkipped?(host: HostName, chunk: OutputChunk): void;
  /** A host tells how much of what was typed it has taken. */
  typed?(host: HostName, taken: FromAgentOf<'typed'>): void;
}

/** A catalog that a host is to compare itself with. */
export interface PlanWanted {
  readonly instance: InstanceId;
  readonly catalog: Sha256;
  readonly sealed: readonly SealedSecret[];
  /** Carried out on a copy of the host as well. */
  readonly simulate: boolean;
  /** The agent runs no program that is not already applied on its host. */
  readonly unapproved?: true;
  /** The catalog that the instance was last applied with. Its guards count as already applied. */
  readonly applied?: Sha256 | undefined;
}

/** The links to all agents. Asking rejects with a `ControllerError`: `unreachable` or `no_answer`. */
export interface Hub {
  isLinked(host: HostName): boolean;
  /** Whether the host only looks offline because the run's operator has no access to it. */
  isOutOfScope?(host: HostName): boolean;
  /** The addresses of the machines that use this host's certificate, if there are several. The host is then not linked. */
  clonesOf?(host: HostName): readonly string[] | undefined;
  /** Whether the host's agent last reported that its disk is full. */
  isDiskFull?(host: HostName): boolean;
  /** Of the messages that its agent speaks; nothing while it is away. */
  revisionOf(host: HostName): number | undefined;
  /** Read-only questions, answered in their order; `withinMs` where somebody does not wait as long as they may take. */
  question(
    host: HostName,
    asks: readonly Ask[],
    sealed: readonly SealedSecret[],
    withinMs?: number,
  ): Promise<readonly Answer[]>;
  plan(host: HostName, wanted: PlanWanted): Promise<Planned>;
  /** Sends if the host is linked, and says whether it was; whoever sends durable work sends it again on `linked`. */
  send(
    host: HostName,
    message: ToAgentOf<
      'apply' | 'cancel' | 'command' | 'outputRead' | 'type' | 'resize' | 'hangUp' | 'gather' | 'packs'
    >,
  ): boolean;
  listen(listener: HubListener): void;
}

/** What a catalog's host has to fetch beside it. */
export interface Needs {
  readonly granted: readonly Sha256[];
  /** Artifacts that the catalog names: those in use are known by that. */
  readonly named: readonly Sha256[];
  /** The catalog's use. Catalogs of one use are similar, and share their storage. */
  readonly use?: string;
}

/** Lets one host, and no other, fetch a blob (`GET /blobs/SHA256` with its certificate). */
export interface BlobGrants {
  /** Stores content and answers its hash. */
  put(content: Uint8Array): Sha256;
  /** The same for a catalog, of which there are as many as hosts; its host may fetch it, and what it needs. */
  putCatalog(host: HostName, content: Uint8Array, needs: Needs): Sha256;
  /** The same in one commit with those of other hosts. */
  putCatalogTogether(host: HostName, content: Uint8Array, needs: Needs): Promise<Sha256>;
  get(hash: Sha256): Uint8Array | undefined;
  has(hash: Sha256): boolean;
  /** Bytes of one that is there. */
  sizeOf(hash: Sha256): number;
  /** The content of a catalog that is small enough to be sent in a message. */
  small(hash: Sha256): Uint8Array | undefined;
  /** The file of an artifact, a pack or the agent; nobody writes to it. */
  pathOf(hash: Sha256): string;
  grant(host: HostName, ...hashes: readonly Sha256[]): void;
  /** The same in one commit with those of other hosts. */
  grantTogether(host: HostName, hash: Sha256): Promise<void>;
  isGranted(host: HostName, hash: Sha256): boolean;
}

/** Values of secrets, sealed so that only this host can open them. */
export interface SecretSealer {
  /** The current version of each; throws `ControllerError` `unknown_secret` for one that is neither set nor generated. */
  versions(names: readonly string[]): readonly { readonly name: string; readonly version: number }[];
  /** What `at` makes of a value, which must not come out in it; nothing where the secret is not set. */
  look<T>(name: string, at: (value: string) => T): T | undefined;
  /** Stores a value of 1 to 32,768 bytes as the newest version; the same value again stays the version that it is. */
  set(name: string, value: string): Promise<number>;
  /** The current value of each. `names` are those that the work for this host refers to, so it gets no others. */
  sealFor(host: HostName, names: readonly string[]): readonly SealedSecret[];
  /** Seals the versions that a stored catalog names, which may have been replaced since. */
  sealVersions(host: HostName, versions: readonly SecretVersion[]): Promise<readonly SealedSecret[]>;
  /** Makes those that do not exist yet and are to be generated: `length` random characters, once. Stored when it resolves. */
  ensureGenerated(wanted: readonly { readonly name: string; readonly length: number }[]): Promise<void>;
}
