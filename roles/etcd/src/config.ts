import { type Host, hostPort, spanText } from '@rolecall/roles';
import type { Params } from './params.ts';
import { CONFIG, DATA, localClientUrl, MEMBER, PROGRAMS, START_ASSISTANT, TLS } from './paths.ts';

export const peerUrl = ({ address }: Host, { ports }: Params): string => `https://${hostPort(address, ports.peer)}`;
export const clientUrl = ({ address }: Pick<Host, 'address'>, { ports }: Params): string =>
  `https://${hostPort(address, ports.client)}`;

/**
 * Returns the initial content of etcd.yaml. These bootstrap keys only matter on the first start, so the role does not
 * manage them afterwards. The empty member list prevents a start until it is filled in from the live cluster.
 */
export const configSeed = ({ token }: Params): string =>
  [
    '# Some keys of this file belong to Rolecall; how this member came into its cluster was written once.',
    `initial-cluster-token: ${token}`,
    'initial-cluster-state: existing',
    'initial-cluster: ""',
    '',
  ].join('\n');

const transport = {
  'cert-file': TLS.member.certificate,
  'key-file': TLS.member.key,
  'trusted-ca-file': TLS.authority,
  'client-cert-auth': true,
};

/** Returns the etcd.yaml keys that the role manages. */
export const configKeys = (host: Host, params: Params) => ({
  name: host.name,
  'data-dir': DATA,
  'listen-peer-urls': peerUrl(host, params),
  'listen-client-urls': `${clientUrl(host, params)},${localClientUrl(params.ports.client)}`,
  'listen-metrics-urls': `http://${hostPort(host.address, params.ports.metrics)},http://127.0.0.1:${params.ports.metrics}`,
  'initial-advertise-peer-urls': peerUrl(host, params),
  'advertise-client-urls': clientUrl(host, params),
  'heartbeat-interval': params.heartbeat,
  'election-timeout': params.election,
  'quota-backend-bytes': params.quota,
  'auto-compaction-mode': 'periodic',
  'auto-compaction-retention': spanText(params.history),
  'strict-reconfig-check': true,
  // On startup, compare the member's data with its peers' before serving.
  'feature-gates': 'InitialCorruptCheck=true',
  'client-transport-security': transport,
  'peer-transport-security': transport,
});

/**
 * Renders the unit. It counts as started once the member is in a cluster with a leader, so a rolling restart waits for
 * each member.
 */
export const unitText = ({ openFiles }: Params): string => `[Unit]
Description=etcd
After=network-online.target
Wants=network-online.target
StartLimitIntervalSec=0

[Service]
Type=notify
User=etcd
Group=etcd
ExecStart=${PROGRAMS}/etcd --config-file=${CONFIG}
Restart=always
RestartSec=2
TimeoutStartSec=300
LimitNOFILE=${openFiles}
IOSchedulingClass=best-effort
IOSchedulingPriority=0
NoNewPrivileges=yes
PrivateTmp=yes
ProtectHome=yes
ProtectSystem=strict
ReadWritePaths=${DATA}

[Install]
WantedBy=multi-user.target
`;

/**
 * A drop-in, so that changing it restarts no member. It waits for the data mount at boot, and removes the start timeout
 * because receiving all data from a peer can take arbitrarily long.
 */
export const unitSupplement = `[Unit]
RequiresMountsFor=${DATA}
Wants=${START_ASSISTANT}

[Service]
TimeoutStartSec=infinity
ExecStopPost=-+${MEMBER} record-rejection
`;

/** Runs only while etcd is starting. member/start.sh explains why. */
export const startAssistantUnit = `[Unit]
Description=Help etcd start in an idle cluster

[Service]
ExecStart=${MEMBER} assist-start
`;

/** Renders the shell variables that tell the member script about this member and its peers. */
export const memberSettings = (host: Host, peers: readonly Pick<Host, 'name' | 'address'>[], params: Params): string =>
  [
    `name=${host.name}`,
    `peer=${peerUrl(host, params)}`,
    `here=${localClientUrl(params.ports.client)}`,
    `others=${peers
      .filter(({ name }) => name !== host.name)
      .map((peer) => clientUrl(peer, params))
      .join(',')}`,
    `token=${params.token}`,
    // The script of 0.2.0 would delete all backups without this, if it ran during an upgrade or a rollback.
    `keep=${params.snapshots.keep}`,
    '',
  ].join('\n');

/** Returns the command line for a task of the member script. */
export const task = (...args: readonly [string, ...string[]]): readonly string[] => [MEMBER, ...args];
