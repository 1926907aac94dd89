/** The parts of the output of `docker compose config --format json` that the provider reads. */
export interface Model {
  readonly services: Readonly<Record<string, Service>>;
  readonly volumes?: Readonly<Record<string, { readonly name?: string }>>;
  readonly networks?: Readonly<Record<string, unknown>>;
  readonly configs?: Readonly<Record<string, unknown>>;
  readonly secrets?: Readonly<Record<string, unknown>>;
}

export interface Service {
  readonly image?: string;
  readonly pull_policy?: string;
  readonly restart?: string;
  readonly platform?: string;
  readonly depends_on?: Readonly<Record<string, { readonly condition?: string }>>;
  readonly scale?: number;
  readonly deploy?: { readonly replicas?: number };
  readonly volumes?: readonly { readonly type: string; readonly source?: string; readonly target: string }[];
  readonly networks?: Readonly<Record<string, unknown>>;
  readonly configs?: readonly { readonly source: string; readonly target?: string }[];
  readonly secrets?: readonly { readonly source: string; readonly target?: string }[];
  readonly [key: string]: unknown;
}

export interface Container {
  readonly id: string;
  readonly name: string;
  readonly service: string;
  /** Compose's checksum of the settings that it was created with. */
  readonly hash: string;
  readonly directory: string;
  readonly imageId: string;
  readonly status: string;
  readonly exitCode: number;
  /** Empty without a health check. */
  readonly health: string;
  readonly restarts: number;
  readonly mounts: readonly { readonly source: string; readonly target: string }[];
}

export interface Image {
  /** The reference to pull, with its digest. Undefined if the registry was not asked. */
  readonly pinned?: string | undefined;
  /** Undefined if the host does not have it yet. */
  readonly id?: string | undefined;
}

/** A project as it should be. */
export interface Desired {
  readonly model: Model;
  readonly directory: string;
  /** Compose's checksum of each service. */
  readonly hashes: Readonly<Record<string, string>>;
  /** By the reference that the file uses. */
  readonly images: Readonly<Record<string, Image>>;
}

/** A version of the project that was applied. The model contains secrets. */
export interface Revision extends Desired {
  readonly id: string;
  /** The checksums on its containers, which differ from `hashes` if a service refers to another's container. */
  readonly labels: Readonly<Record<string, string>>;
  /** The IDs of containers that a failed apply should have recreated. */
  readonly outdated: readonly string[];
}
