/** The prefix of Compose's labels. */
export const LABEL = 'com.docker.compose';

/** `docker compose config` doubles each `$`, so that its output is a valid file. */
export const unescapeDollars = (text: string): string => text.replaceAll('$$', '$');

type Table = Readonly<Record<string, string>>;

/** The parts of the output of `docker compose config --format json` that the provider reads. */
export interface Model {
  readonly services: Readonly<Record<string, Service>>;
  readonly volumes?: Readonly<Record<string, Definition>>;
  readonly networks?: Readonly<Record<string, Definition>>;
  readonly configs?: Readonly<Record<string, FileSource>>;
  readonly secrets?: Readonly<Record<string, FileSource>>;
}

/** A network or a volume in the file. */
export interface Definition {
  readonly name: string;
  readonly external?: boolean;
  readonly ipam?: { readonly driver?: string; readonly config?: readonly { readonly subnet?: string }[] };
  readonly [key: string]: unknown;
}

/** A config or a secret. Compose copies it into new containers, unless it is a file on the host. */
export interface FileSource {
  readonly file?: string;
  readonly content?: string;
  readonly environment?: string;
}

export const fileSourcesOf = (model: Model, { configs = [], secrets = [] }: Service): readonly FileSource[] => [
  ...configs.flatMap(({ source }) => model.configs?.[source] ?? []),
  ...secrets.flatMap(({ source }) => model.secrets?.[source] ?? []),
];

/** A network or a volume, as `docker inspect` prints it. */
export interface Existing {
  readonly Name: string;
  readonly Driver: string;
  readonly Options?: Table | null;
  readonly Labels?: Table | null;
  readonly Internal?: boolean;
  readonly Attachable?: boolean;
  readonly EnableIPv6?: boolean;
  readonly IPAM?: { readonly Driver?: string; readonly Config?: readonly AddressPool[] | null };
}

interface AddressPool {
  readonly Subnet?: string;
  readonly IPRange?: string;
  readonly Gateway?: string;
  readonly AuxiliaryAddresses?: Table;
}

export interface Service {
  readonly image?: string;
  readonly pull_policy?: string;
  readonly restart?: string;
  readonly platform?: string;
  readonly depends_on?: Readonly<Record<string, { readonly condition?: string; readonly restart?: boolean }>>;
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
  /** The Compose files that it was created from. */
  readonly files: readonly string[];
  readonly imageId: string;
  readonly status: string;
  readonly exitCode: number;
  /** Empty without a health check. */
  readonly health: string;
  readonly restarts: number;
  /** Its main process, or 0 if it is not running. */
  readonly pid?: number;
  readonly mounts: readonly { readonly source: string; readonly target: string }[];
}

export interface Image {
  /** The reference to pull, with its digest. Undefined if the registry was not asked. */
  readonly pinned?: string | undefined;
  /** Undefined if the host does not have it yet. */
  readonly id?: string | undefined;
  /** Set if the host's image is used because the registry did not provide a digest. */
  readonly registryError?: string;
}

/** A project as it should be. */
export interface Desired {
  readonly model: Model;
  readonly directory: string;
  /** Compose's checksum of each service. */
  readonly hashes: Readonly<Record<string, string>>;
  /** By the reference that the file uses. */
  readonly images: Readonly<Record<string, Image>>;
  /** The variables that the model still refers to. Older agents did not record them. */
  readonly variables?: Table;
}

/** A version of the project that was applied. The model contains secrets. */
export interface Revision extends Desired {
  readonly id: string;
  /** The checksums on its containers, which differ from `hashes` if a service refers to another's container. */
  readonly labels: Readonly<Record<string, string>>;
  /** The IDs of containers that a failed apply should have recreated. */
  readonly outdated: readonly string[];
}

/** A project as it should be, and what the host has of it. */
export interface Project {
  readonly name: string;
  readonly desired: Desired;
  readonly previous: Revision | undefined;
  readonly containers: readonly Container[];
  readonly networks: readonly Existing[];
  readonly volumes: readonly Existing[];
}
