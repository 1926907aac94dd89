import { base } from '@rolecall/base';
import { restund } from '@rolecall/restund';
import { defineSite, type HostInput, label, type Site } from '@rolecall/roles';
import { sft } from '@rolecall/sft';
import { timeSync } from '@rolecall/time-sync';
import { backups } from './backups.ts';
import { kubernetes, RANGES } from './cluster.ts';
import { databases, SAMPLES } from './databases.ts';
import { CALLS } from './releases.ts';
import { adminHost, assetHost } from './roles.ts';
import { PRODUCTION, SERVERS } from './sizes.ts';

/** Settings that differ between installations. */
export interface Installation {
  readonly name: string;
  /** The parent domain of the services' DNS names. */
  readonly domain: string;
  /** The address that those names resolve to: the load balancer in front of Kubernetes. */
  readonly front: string;
  /** Number of call relays, each on a different physical server. */
  readonly relays: 2 | 3;
  /** Number of concurrent conference call participants. */
  readonly callers: number;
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

/** Packages excluded from unattended upgrades, because databases must be upgraded in their cluster's order. */
const IN_ORDER = ['redis-', 'openjdk-', 'podman'];

/**
 * Log retention is limited to protect the privacy of Wire's users, and Kubernetes does not run with swap enabled. Both
 * are set explicitly so that they also apply to hosts that were used before.
 */
const COMMON = { journal: { keep: '3d' }, swap: 'off' } as const;

/** Defines a Wire installation and its infrastructure as one site: 16 hosts with two relays, or 17 with three. */
export const wire = ({ name, domain, front, relays, callers, time: servers, admins }: Installation): Site =>
  defineSite({
    name,
    mode: 'production',
    sizes: PRODUCTION,
    servers: SERVERS,
    os: ['ubuntu 24.04', 'ubuntu 26.04', 'debian 12', 'debian 13'],
    clockSpread: '1s',
    network: {
      reserved: RANGES,
      avoid: ['10.0.0.0/8'],
      // Reserved for the node-local DNS resolver.
      free: ['169.254.25.10'],
    },
    names: Object.fromEntries(
      ['nginz-https', 'nginz-ssl', 'webapp', 'assets', 'account', 'teams', 'sftd'].map((service) => [
        `${service}.${domain}`,
        { addresses: [front], from: ['kubernetes', 'admin-host'] },
      ]),
    ),
    certificates: {
      front: {
        chain: 'tls/chain',
        key: 'tls/key',
        names: [`nginz-https.${domain}`, `webapp.${domain}`, `sftd.${domain}`],
      },
    },
    hosts: hostsOf(relays),
    backups,
    use: (context) => {
      const { secret } = context;
      const all = label('installation', 'wire');
      const time = timeSync.on(all, { servers, source: 'cassandra-1' });
      const common = base.on(all, { ...COMMON, admins, upgrades: { except: IN_ORDER } }, { after: [time] });
      const assets = assetHost.on(['assets'], {}, { after: [common] });
      const after = [assets];
      adminHost.on(['admin'], {}, { after });
      const kept = databases(
        context,
        {
          cassandra: label('tier', 'cassandra'),
          elasticsearch: label('tier', 'elasticsearch'),
          minio: label('tier', 'minio'),
          redis: label('tier', 'kubernetes'),
          etcd: label('tier', 'kubernetes'),
          operator: ['admin'],
        },
        { name, copies: 3, onSystemDisk: false, after },
      );
      const turn = secret('turn/secret', { minLength: 32, samples: SAMPLES });
      const relayed = restund.on(label('tier', 'restund'), { ...CALLS.restund, secret: turn }, { after });
      const conferences = sft.on(
        label('tier', 'kubernetes'),
        { ...CALLS.sftd, url: `https://sftd.${domain}/sfts/{host}`, users: callers },
        { after },
      );
      kubernetes(label('tier', 'kubernetes'), kept, { after, calls: [relayed, conferences] });
      for (const given of ['zauth/private', 'zauth/public', 'tls/chain', 'tls/key', 'smtp/password'])
        secret(given, { samples: SAMPLES });
    },
  });
