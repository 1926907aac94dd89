import type { SiteInput, Size, UseOptions } from '@rolecall/roles';

type Hosts = readonly string[];

/** The hosts and settings that differ between the sites. */
export interface Layout {
  /** The name of the database clusters. */
  readonly name: string;
  /** The parent domain of the services' DNS names. */
  readonly domain: string;
  readonly hosts: {
    readonly cassandra: Hosts;
    readonly elasticsearch: Hosts;
    readonly minio: Hosts;
    /** Three to five hosts for failover, or one without. */
    readonly postgresql: Hosts;
    readonly etcd: Hosts;
    /** The first one also gets Helm, and the values for Wire's charts. */
    readonly controlPlanes: Hosts;
    /** Without workers, Wire's services run on the control planes. */
    readonly workers: Hosts;
    readonly restund: Hosts;
    readonly sft: Hosts;
    /** Hosts for `controller replace`, `move` and `drill`. They count as members in every firewall. */
    readonly spares?: Hosts;
  };
  /** The addresses at which callers reach the restund and SFT hosts, by host name, if those are behind NAT. */
  readonly publicAddresses?: Readonly<Record<string, string>>;
  /** Number of concurrent conference call participants. */
  readonly callers: number;
  /** Stores MinIO's data on the system disk. Use it only for disposable data. */
  readonly onSystemDisk: boolean;
  /** Whether the site backs up to S3. */
  readonly backsUpToS3?: boolean;
  /** Cassandra's heap, if it shares a host. Defaults to a share of the host's memory. */
  readonly heap?: Size;
  /** The uses that prepare the hosts. */
  readonly after: NonNullable<UseOptions['after']>;
}

export const nodesOf = ({ hosts }: Layout): Hosts => [...hosts.controlPlanes, ...hosts.workers];

export const withSpares = ({ hosts: { spares = [] } }: Layout, members: Hosts): Hosts => [
  ...new Set([...members, ...spares]),
];

/** The same address ranges that kubespray uses. */
export const RANGES = { services: '10.233.0.0/18', pods: '10.233.64.0/18' } as const;

/** Sample secrets from wire-server-deploy's example files. They are rejected in production. */
export const SAMPLES = ['dummykey', 'dummysecret', 'verysecurepassword', 'CHANGEMEE6KHMJU1uDhhgvsVWoIyzmn3u3GHRoWjTp'];

/** Settings of every site. */
export const SITE = {
  os: ['ubuntu 22.04', 'ubuntu 24.04', 'ubuntu 26.04', 'debian 12', 'debian 13'],
  acceptWarnings: [{ code: 'version_unmaintained', subject: 'elasticsearch', reason: 'Wire supports only 6.8' }],
} as const satisfies Partial<SiteInput>;
