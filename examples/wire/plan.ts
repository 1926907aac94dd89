import { base } from '@rolecall/base';
import { defineSite, type HostInput, label, type NameInput, type Site } from '@rolecall/roles';
import { timeSync } from '@rolecall/time-sync';
import { backups } from './backups.ts';
import { useInfrastructure } from './infrastructure.ts';
import { type Layout, RANGES, SITE } from './layout.ts';
import { adminHost, assetHost } from './roles/placeholders.ts';
import { PRODUCTION, SERVERS } from './sizes.ts';

/** Settings that differ between installations. */
export interface Installation extends Pick<Layout, 'name' | 'domain' | 'callers' | 'publicAddresses'> {
  /** The address that the services' names resolve to: the load balancer in front of Wire's ingress. */
  readonly front: string;
  /** The addresses that `sftd.DOMAIN` resolves to. They must lead to port 443 of the SFT hosts. */
  readonly sftFront: readonly string[];
  /** Number of call relays, each on a different physical server. */
  readonly relays: 2 | 3;
  /** NTP servers. Leave it empty in an offline installation, and the first Cassandra host serves the time. */
  readonly time: readonly string[];
  /** Admin accounts and their SSH public keys. */
  readonly admins: readonly { readonly name: string; readonly keys: readonly string[] }[];
}

/** Every host gets the `installation` label, so that a role can select all of them. */
const machine = (name: string, tier: string, server: number): [string, HostInput] => [
  name,
  { labels: { installation: 'wire', tier, server: `server-${server}` } },
];

/** Returns one host of the tier per physical server: `cassandra-1` on `server-1`, and so on. */
const onServers = (tier: string, count: number): [string, HostInput][] =>
  Array.from({ length: count }, (_, i) => machine(`${tier}-${i + 1}`, tier, i + 1));

const hostsOf = (relays: number): Readonly<Record<string, HostInput>> =>
  Object.fromEntries([
    ...['cassandra', 'minio', 'elasticsearch', 'kubernetes'].flatMap((tier) => onServers(tier, 3)),
    ...onServers('restund', relays),
    machine('admin', 'admin', 1),
    machine('assets', 'assets', 1),
  ]);

const namesIn = (tier: string, count = 3): string[] => onServers(tier, count).map(([name]) => name);

const placement = (relays: number): Layout['hosts'] => ({
  cassandra: namesIn('cassandra'),
  elasticsearch: namesIn('elasticsearch'),
  minio: namesIn('minio'),
  // Wire's plan has no machines for PostgreSQL.
  postgresql: namesIn('elasticsearch'),
  etcd: namesIn('kubernetes'),
  controlPlanes: namesIn('kubernetes'),
  workers: [],
  restund: namesIn('restund', relays),
  sft: namesIn('kubernetes'),
  spares: [],
});

const INGRESS_NAMES = ['nginz-https', 'nginz-ssl', 'webapp', 'assets', 'account', 'teams'];
const resolvesTo = (addresses: readonly string[]): NameInput => ({ addresses, from: ['kubernetes', 'admin-host'] });

/** Packages excluded from unattended upgrades, because databases must be upgraded in their cluster's order. */
const IN_ORDER = ['postgresql', 'patroni', 'podman'];

/**
 * Log retention is limited to protect the privacy of Wire's users, and Kubernetes does not run with swap enabled. Both
 * are set explicitly so that they also apply to hosts that were used before.
 */
const COMMON = { journal: { keep: '3d' }, swap: 'off' } as const;

/** Defines a Wire installation and its infrastructure as one site: 16 hosts with two relays, or 17 with three. */
export const wire = ({ name, domain, front, sftFront, relays, time: servers, admins, ...rest }: Installation): Site =>
  defineSite({
    ...SITE,
    name,
    mode: 'production',
    sizes: PRODUCTION,
    servers: SERVERS,
    clockSpread: '1s',
    network: {
      reserved: RANGES,
      avoid: ['10.0.0.0/8'],
      // Reserved for the node-local DNS resolver.
      free: ['169.254.25.10'],
    },
    names: {
      ...Object.fromEntries(INGRESS_NAMES.map((service) => [`${service}.${domain}`, resolvesTo([front])])),
      [`sftd.${domain}`]: resolvesTo(sftFront),
    },
    certificates: {
      front: {
        chain: 'tls/chain',
        key: 'tls/key',
        names: [...INGRESS_NAMES, 'sftd'].map((service) => `${service}.${domain}`),
      },
    },
    hosts: hostsOf(relays),
    backups,
    use: (context) => {
      const all = label('installation', 'wire');
      const time = timeSync.on(all, { servers, source: 'cassandra-1' });
      const common = base.on(all, { ...COMMON, admins, upgrades: { except: IN_ORDER } }, { after: [time] });
      const assets = assetHost.on(['assets'], {}, { after: [common] });
      const after = [assets];
      adminHost.on(['admin'], {}, { after });
      useInfrastructure(context, {
        ...rest,
        name,
        domain,
        hosts: placement(relays),
        onSystemDisk: false,
        backsUpToS3: true,
        after,
      });
    },
  });
