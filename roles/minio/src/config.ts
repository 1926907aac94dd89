import { environmentFile, type Host } from '@rolecall/roles';
import type { Params } from './params.ts';
import {
  CERTIFICATES,
  MEMBER,
  NO_CERTIFICATES,
  POOLS,
  ROOT_ALIAS,
  ROOT_PASSWORD,
  ROOT_USER,
  SERVER,
  SHARED,
} from './paths.ts';
import { endpointsOf, type Pool, parityOf, poolOf, urlOf } from './pools.ts';

/**
 * How long a starting member waits for the others before systemd restarts it. `settle` in heal.sh depends on this
 * value.
 */
const START_SECONDS = 300;

/** Returns true for a single-host deployment. */
export const isAlone = (pools: readonly Pool[]): boolean => pools.length === 1 && pools[0]?.hosts.length === 1;

/** Renders pools.yaml, which lists the drives. `readPools` parses it. */
export function poolsText(pools: readonly Pool[], { port, tls }: Params): string {
  const lists = pools.flatMap((pool) => [
    '  - args:',
    ...endpointsOf(pool, { port, tls }, isAlone(pools)).map((endpoint) => `      - "${endpoint}"`),
    ...(pool.setSize > 1 ? [`    set-drive-count: ${pool.setSize}`] : []),
  ]);
  return [
    '# A pool keeps the drives that it began with, in this order, for good.',
    'version: v2',
    `address: ":${port}"`,
    `certs-dir: "${tls ? CERTIFICATES : NO_CERTIFICATES}"`,
    'pools:',
    ...lists,
    '',
  ].join('\n');
}

/** Renders each member's address and name, one per line. */
export const peersText = (peers: readonly Host[]): string =>
  peers.map(({ name, address }) => `${address} ${name}\n`).join('');

/**
 * Renders a drop-in for the next boot, which causes no restart when it changes. It keeps MinIO from starting on an
 * empty mount point, and restores the peers' names if /etc/hosts was rewritten.
 */
export const bootText = (host: Host, pools: readonly Pool[]): string => {
  const { drives } = poolOf(pools, host);
  return `[Unit]
RequiresMountsFor=${drives.join(' ')}

[Service]
ExecStartPre=-+${MEMBER} names
`;
};

/** Returns the environment that must be identical on all members, which compare it before they form a cluster. */
export function sharedSettings(params: Params, pools: readonly Pool[]): Readonly<Record<string, string>> {
  const parity = parityOf(params, pools);
  const settings = {
    MINIO_BROWSER: 'off',
    MINIO_PROMETHEUS_AUTH_TYPE: 'public',
    MINIO_ROOT_PASSWORD_FILE: ROOT_PASSWORD,
    MINIO_ROOT_USER_FILE: ROOT_USER,
    ...(parity > 0 ? { MINIO_STORAGE_CLASS_STANDARD: `EC:${parity}` } : {}),
    ...params.settings,
  };
  return Object.fromEntries(Object.entries(settings).sort(([left], [right]) => (left < right ? -1 : 1)));
}

/** Renders shared.env. */
export const sharedText = (params: Params, pools: readonly Pool[]): string =>
  environmentFile(sharedSettings(params, pools));

const serverCommand = (memory: Params['memory']): string =>
  `${SERVER}/current/minio server --config ${POOLS}${memory === undefined ? '' : ` --memlimit ${memory}`}`;

/**
 * MinIO caches the addresses of its peers for ten minutes, which is longer than a replacement at a new address waits for
 * them. This is a drop-in because a change to the unit would restart running members.
 */
export const dnsCacheText = ({ memory, settings }: Pick<Params, 'memory' | 'settings'>): string => `[Service]
ExecStart=
ExecStart=${serverCommand(memory)}${'MINIO_DNS_CACHE_TTL' in settings ? '' : ' --dns-cache-ttl 15s'}
`;

/**
 * Renders the unit. It counts as started once enough members respond. Its settings may differ between members, so a
 * change can be rolled out one member at a time.
 */
export const unitText = (
  host: Host,
  pools: readonly Pool[],
  { memory, openFiles, onSystemDisk }: Params,
): string => `[Unit]
Description=MinIO
After=network-online.target
Wants=network-online.target
StartLimitIntervalSec=0

[Service]
Type=notify
User=minio
Group=minio
EnvironmentFile=${SHARED}
${onSystemDisk ? '# Drives may lie on the disk of the system.\nEnvironment=MINIO_CI_CD=1\n' : ''}ExecStart=${serverCommand(memory)}
Restart=always
RestartSec=2
TimeoutStartSec=${START_SECONDS}
TimeoutStopSec=120
LimitNOFILE=${openFiles}
TasksMax=infinity
NoNewPrivileges=yes
PrivateTmp=yes
ProtectHome=yes
ProtectSystem=strict
ReadWritePaths=${poolOf(pools, host).drives.join(' ')}

[Install]
WantedBy=multi-user.target
`;

/** Returns the mc alias that connects to the local server as `account`. */
export const aliasOf = (account: string): string => `user-${account}`;

/** Returns mc's configuration, with an alias for each account on the local server. */
export function clientKeys({ port, tls, root, users }: Params) {
  const alias = (accessKey: unknown, secretKey: unknown) => ({
    url: urlOf('127.0.0.1', { port, tls }),
    accessKey: `${accessKey}`,
    secretKey: `${secretKey}`,
    api: 'S3v4',
    path: 'auto',
  });
  return {
    version: '10',
    aliases: {
      [ROOT_ALIAS]: alias(root.user, root.password),
      ...Object.fromEntries(users.map(({ name, password }) => [aliasOf(name), alias(name, password)])),
    },
  };
}
