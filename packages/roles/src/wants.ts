import type { SiteMode, SiteRequirements } from '@rolecall/protocol';
import { toMilliseconds } from './program/duration.ts';
import { bytesOf, type Duration, type Size } from './size.ts';

/** Minimum number and size of the hosts of one use. */
export interface SizeInput {
  readonly hosts?: number;
  readonly cpus?: number;
  readonly memory?: Size;
  /** Minimum size of the file system that holds the role's data. */
  readonly disk?: Size;
  /** Requires a dedicated file system for the data, separate from `/`. */
  readonly ownDisk?: boolean;
  /** Acceptable file system types, such as `xfs`. */
  readonly filesystems?: readonly string[];
}

/** Total capacity of a physical server, shared by the hosts that run on it. */
export interface ServerInput {
  readonly cpus: number;
  readonly memory: Size;
  readonly disk: Size;
}

/** A DNS name that hosts must be able to resolve. */
export interface NameInput {
  /** Addresses that it must resolve to. Any address is accepted by default. */
  readonly addresses?: readonly string[];
  /** Uses whose hosts must resolve it. Defaults to all hosts. */
  readonly from?: readonly string[];
}

/** A certificate that the site supplies, stored in two secrets. */
export interface CertificateInput {
  /** Name of the secret that holds the PEM certificate chain. */
  readonly chain: string;
  /** Name of the secret that holds the PEM private key. */
  readonly key: string;
  /** Names that it must be valid for. */
  readonly names: readonly string[];
  /**
   * Minimum remaining validity, in days.
   * @default 30
   */
  readonly days?: number;
}

/** Site-wide requirements in addition to each role's needs. Preflight checks all of them. */
export interface WantsInput {
  /** The site's mode. It is fixed at the first apply, because data cannot be migrated between modes. */
  readonly mode?: SiteMode;
  /** Minimum sizes, by use name. */
  readonly sizes?: Readonly<Record<string, SizeInput>>;
  /** Server capacities, by the value of the `server` label. */
  readonly servers?: Readonly<Record<string, ServerInput>>;
  readonly network?: {
    /**
     * Ranges reserved for other purposes, e.g. `{ pods: '10.233.64.0/18' }`. They must not contain a host or overlap.
     */
    readonly reserved?: Readonly<Record<string, string>>;
    /** Additional ranges that must not contain a host. */
    readonly avoid?: readonly string[];
    /** Individual addresses that no host may use. */
    readonly free?: readonly string[];
  };
  /** Allowed OS releases, such as `'ubuntu 24.04'`. All hosts must run the same one. */
  readonly os?: readonly string[];
  /** Maximum clock skew between any two hosts. */
  readonly clockSpread?: Duration;
  readonly names?: Readonly<Record<string, NameInput>>;
  readonly certificates?: Readonly<Record<string, CertificateInput>>;
}

/** Default minimum validity in days. ACME certificates are renewed when this much remains. */
const CERTIFICATE_DAYS = 30;

const mapValues = <From, To>(record: Readonly<Record<string, From>> | undefined, convert: (from: From) => To) =>
  Object.fromEntries(Object.entries(record ?? {}).map(([name, value]) => [name, convert(value)]));

const sizeOf = ({ memory, disk, filesystems, ...others }: SizeInput): SiteRequirements['sizes'][string] => ({
  ...others,
  ...(filesystems === undefined ? {} : { filesystems: [...filesystems] }),
  ...(memory === undefined ? {} : { memory: bytesOf(memory) }),
  ...(disk === undefined ? {} : { disk: bytesOf(disk) }),
});

/** Properties checked to see whether the site has any requirements. */
const KEYS = ['mode', 'sizes', 'servers', 'network', 'os', 'clockSpread', 'names', 'certificates'] as const;

/** Normalises the requirements to plain data. Returns an empty object if there are none. */
export function wantsOf(input: WantsInput): { readonly wants?: object } {
  if (KEYS.every((key) => input[key] === undefined)) return {};
  const { mode, sizes, servers, network, os, clockSpread, names, certificates } = input;
  const wants = {
    ...(mode === undefined ? {} : { mode }),
    sizes: mapValues(sizes, sizeOf),
    servers: mapValues(servers, (server) => ({
      cpus: server.cpus,
      memory: bytesOf(server.memory),
      disk: bytesOf(server.disk),
    })),
    network: {
      reserved: { ...network?.reserved },
      avoid: [...(network?.avoid ?? [])],
      free: [...(network?.free ?? [])],
    },
    ...(os === undefined ? {} : { os: [...os] }),
    ...(clockSpread === undefined ? {} : { clockSpreadMs: toMilliseconds(clockSpread) }),
    names: mapValues(names, (name) => ({ ...name })),
    certificates: mapValues(certificates, (certificate) => ({
      days: CERTIFICATE_DAYS,
      ...certificate,
      names: [...certificate.names],
    })),
  };
  return { wants };
}
