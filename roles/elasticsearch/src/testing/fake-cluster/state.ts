export interface FakeDocument {
  readonly source: string;
  readonly sequence: number;
}

/** An index with one shard. */
export interface FakeIndex {
  name: string;
  uuid: string;
  replicas: number;
  /** The nodes with a copy, starting with the primary. */
  holders: string[];
  aliases: string[];
  isBlocked: boolean;
  /** When its restore ends, if it came from a snapshot. */
  restoredAt?: number;
  writes: number;
  documents: Map<string, FakeDocument>;
  /** The documents as of the last refresh. */
  searchable: Map<string, FakeDocument>;
}

export interface FakeSnapshot {
  /** The registration that it was taken through. */
  readonly repository?: string;
  readonly indexes: readonly FakeIndex[];
  readonly persistent: Record<string, string>;
  readonly password: string | undefined;
  readonly endsAt: number;
}

export class ApiError extends Error {
  readonly status: number;

  constructor(status: number, type: string) {
    super(type);
    this.status = status;
  }
}

export function reject(status: number, type: string): never {
  throw new ApiError(status, type);
}

export interface Call {
  /** The parts of the path that `*` matched. */
  readonly names: readonly [string, string];
  readonly query: URLSearchParams;
  readonly body: string;
}

/** Handlers by method and path. They return the body of the reply, or nothing to acknowledge the request. */
export type Routes = Readonly<Record<string, (cluster: FakeCluster, call: Call) => unknown>>;

const TRANSFER_MS = 3_000;

/** The state of a cluster, which all its nodes share. */
export class FakeCluster {
  uuid = 'Own';
  nodes = ['es-1', 'es-2', 'es-3'];
  persistent: Record<string, string> = {};
  transient: Record<string, string> = {};
  /** The password of `elastic`. Undefined without security. */
  password: string | undefined;
  /** The aliases that a template adds to each new index. */
  templateAliases: readonly string[] = [];
  /** How long a snapshot or a restore takes. */
  snapshotMs = 1_500;
  /** Lets clients write at the last moment. */
  beforeBlock: (() => void) | undefined;
  readonly indexes = new Map<string, FakeIndex>();
  readonly repositories = new Map<string, { type: string; settings: Record<string, string> }>();
  /** All repositories have the same storage. */
  readonly snapshots = new Map<string, FakeSnapshot>();
  /** The hits that each scroll has yet to return. */
  readonly scrolls: string[][] = [];
  readonly now: () => number;
  #lastId = 0;
  #lastTransfer = 0;

  constructor(now: () => number) {
    this.now = now;
  }

  newId(): string {
    return `id-${++this.#lastId}`;
  }

  /** Also resolves an alias. */
  index(name: string): FakeIndex {
    const byAlias = [...this.indexes.values()].find(({ aliases }) => aliases.includes(name));
    return this.indexes.get(name) ?? byAlias ?? reject(404, 'index_not_found_exception');
  }

  createIndex(name: string, replicas = 1): FakeIndex {
    if (this.indexes.has(name)) reject(400, 'resource_already_exists_exception');
    const holders = this.nodes.slice(0, this.isPaused ? 1 : replicas + 1);
    const contents = { writes: 0, documents: new Map(), searchable: new Map() };
    const index = {
      name,
      uuid: this.newId(),
      replicas,
      holders,
      aliases: [...this.templateAliases],
      isBlocked: false,
      ...contents,
    };
    this.indexes.set(name, index);
    return index;
  }

  /** Stores a document, or deletes it if there is no source. */
  write(name: string, id: string, source?: string): void {
    const index = this.index(name);
    if (index.isBlocked) reject(403, 'cluster_block_exception');
    const sequence = index.writes++;
    if (source === undefined) index.documents.delete(id);
    else index.documents.set(id, { source, sequence });
  }

  sourcesOf(name: string): Record<string, string> {
    return Object.fromEntries([...this.index(name).documents].map(([id, { source }]) => [id, source]));
  }

  isRestoring({ restoredAt = 0 }: FakeIndex): boolean {
    return this.now() < restoredAt;
  }

  get isPaused(): boolean {
    return this.persistent['cluster.routing.allocation.enable'] === 'primaries';
  }

  /** Adds missing copies, and moves those on excluded nodes. Each index gets one transfer every few seconds. */
  allocate(): void {
    if (this.isPaused || this.now() < this.#lastTransfer + TRANSFER_MS) return;
    this.#lastTransfer = this.now();
    const excluded = this.persistent['cluster.routing.allocation.exclude._name']?.split(',') ?? [];
    for (const { holders, replicas } of this.indexes.values()) {
      const target = this.nodes.find((node) => !holders.includes(node) && !excluded.includes(node));
      const slot = holders.length <= replicas ? holders.length : holders.findIndex((node) => excluded.includes(node));
      if (target !== undefined && slot !== -1) holders[slot] = target;
    }
  }
}
