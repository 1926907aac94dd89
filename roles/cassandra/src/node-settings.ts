import type { Host } from '@rolecall/roles';
import { expandAddress } from './addresses.ts';
import { copiesOf, systemReplication } from './config.ts';
import { peerPorts, requiresClientTls } from './encryption.ts';
import { DEFAULT_DIRECTORIES, type Params } from './params.ts';
import { rackOf, tokenAllocationFactor } from './racks.ts';
import { seriesOf } from './versions.ts';

const SECONDS = 1000;
const yesOrNo = (value: boolean): string => (value ? 'yes' : 'no');
const lines = (values: Readonly<Record<string, string | number | undefined>>): string =>
  Object.entries(values)
    .map(([key, value]) => `${key}=${value}\n`)
    .join('');

/** Renders node.conf, the shell variables that the member's scripts read. */
export const nodeSettings = (
  use: string,
  host: Host,
  peers: readonly Host[],
  params: Params,
  release: string,
): string =>
  lines({
    use,
    name: host.name,
    java: params.java.home,
    release: `${release}/current`,
    version: params.release.version,
    lacks: seriesOf(params).lacks.join(','),
    reads: [...seriesOf(params).upgradesFrom, seriesOf(params).name].join(','),
    address: host.address,
    listed: expandAddress(host.address),
    members: peers.length,
    peers: peers.map(({ address }) => address).join(','),
    peer_port: params.ports.peer,
    peer_ports: peerPorts(params).join(','),
    datacenter: params.datacenter,
    copies: copiesOf(systemReplication(params), peers),
    evened_out: tokenAllocationFactor(peers, params),
    client: params.ports.client,
    jmx: params.ports.jmx,
    passwords: yesOrNo(params.authenticator === 'PasswordAuthenticator'),
    internode_tls: yesOrNo(params.internodeTls),
    // The CQL client of 0.2.0 reads this until the apply has replaced it.
    client_tls: yesOrNo(requiresClientTls(params)),
    data_dirs: params.directories.data.join(','),
    first_data: params.directories.data[0],
    commitlog_dir: params.directories.commitlog,
    hints_dir: params.directories.hints,
    caches_dir: params.directories.savedCaches,
    cdc_dir: params.directories.cdc,
    start_within: Math.ceil(params.startWithin / SECONDS),
    join_within: Math.ceil(params.joinWithin / SECONDS),
    // Without this, the snapshot script of 0.2.0 would delete all snapshots after a rollback.
    keep: params.snapshots.keep,
    repair: params.repair,
  });

type Layout = Pick<Params, 'snitch' | 'partitioner' | 'authenticator' | 'internodeTls' | 'directories'>;

/** Returns the parameters that a rolling restart cannot change without losing data or splitting the cluster. */
export const layoutOf = ({ directories, ...params }: Layout): Readonly<Record<string, string>> => ({
  snitch: params.snitch,
  partitioner: params.partitioner,
  authenticator: params.authenticator,
  internodeTls: `${params.internodeTls}`,
  'directories.data': directories.data.join(','),
  'directories.commitlog': directories.commitlog,
  'directories.hints': directories.hints,
});

/** The values that a marker file omits, as did earlier releases of the role. */
export const DEFAULT_LAYOUT = layoutOf({
  snitch: 'GossipingPropertyFileSnitch',
  partitioner: 'Murmur3Partitioner',
  authenticator: 'PasswordAuthenticator',
  internodeTls: true,
  directories: DEFAULT_DIRECTORIES,
});

/** Renders the marker file that records which cluster the data belongs to. */
export const memberText = (host: Host, params: Params): string =>
  lines({
    cluster: params.cluster,
    datacenter: params.datacenter,
    rack: rackOf(host, params),
    tokens: params.tokens,
    address: host.address,
    ...Object.fromEntries(Object.entries(layoutOf(params)).filter(([key, value]) => DEFAULT_LAYOUT[key] !== value)),
  });
