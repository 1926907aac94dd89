import {
  act,
  artifact,
  ask,
  command,
  type Declared,
  defineRole,
  diagnostic,
  directory,
  file,
  filesystem,
  forHost,
  type Host,
  job,
  mount,
  type NetworkedHost,
  passWithWarning,
  pkg,
  reclaimData,
  service,
  unit,
  user,
} from '@rolecall/roles';
import { addressesIn, digest } from './addresses.ts';
import { ADDRESS_UNIT, addressSocket, memberSettings, nodeUnit, PEERS_UNIT, settingsText } from './config.ts';
import { nodeData } from './guard.ts';
import { type Params, params } from './params.ts';
import { ACCOUNT, BROUGHT, DATA, KEY, MEMBER, MEMBER_SETTINGS, MESSAGES, RELEASE, SETTINGS } from './paths.ts';
import { FOUND_PROGRAM, MEMBER_PROGRAM } from './programs.ts';
import { cannot, decommission, move, replace, upgrade } from './recipes.ts';
import { readFound, refuseConflictingNodes } from './take-over.ts';

/** The probe also queries other nodes, and waits a few seconds for each. */
const CLUSTER_PROBE_TIMEOUT_MS = 30_000;
const UNPACK_MS = 3_600_000;

/** During a move, `brought` is the path of the transferred message archive. */
type MoveParams = Params & { readonly brought?: string };

/** Declares the host's data volume, if `disk` is set. */
function volume({ disk }: Params, host: Host): readonly Declared[] {
  if (disk === undefined) return [];
  const device = forHost(disk, host, 'disk');
  return [
    pkg('e2fsprogs'),
    filesystem(device, { type: 'ext4' }),
    mount(DATA, { source: device, type: 'ext4', options: ['noatime'], nofail: true }),
  ];
}

function program({ release }: Params): Declared {
  const { strip, ...download } = release;
  const layout = release.format === 'file' ? { as: 'waku' } : { strip };
  return artifact(RELEASE, { ...download, ...layout });
}

/** Returns the nodes' public addresses, if they come from a site network. */
const networkOf = ({ address, network }: Params, peers: readonly NetworkedHost[]): readonly (readonly string[])[] =>
  address !== undefined || network === undefined ? [] : [peers.map((peer) => peer.addressIn(network))];

/** Runs Waku nodes: a peer-to-peer network that delivers a message to every node, whichever node received it. */
export const waku = defineRole({
  name: 'waku',
  params,
  needs: {
    families: { debian: 'tested' },
    cpus: 1,
    memory: '512MiB',
    disk: { path: DATA, size: '1GiB' },
    listens: [
      { name: 'p2p', port: 60_000, param: 'ports.p2p', unit: 'waku.service', from: ['members'] },
      { name: 'websocket', port: 60_001, param: 'ports.websocket', optional: true, unit: 'waku.service' },
      // systemd listens on this port itself.
      { name: 'address', port: 8646, param: 'ports.address', unit: 'init.scope', from: ['members'] },
      { name: 'metrics', port: 8008, param: 'ports.metrics', unit: 'waku.service' },
      { name: 'rest', port: 8645, param: 'ports.rest', unit: 'waku.service' },
    ],
  },
  cluster: { maxUnavailable: 1 },
  identity: [KEY],
  observe: { found: () => ask.command(['sh', '-c', FOUND_PROGRAM], { reads: 'everything', parse: readFound }) },
  decide: ({ answers }) => {
    refuseConflictingNodes(answers.found);
    return {};
  },
  // With a different cluster ID, a node would lose all of its peers.
  frozen: ({ params }) => ({ cluster: params.cluster }),
  data: nodeData,
  resources: ({ params, host, peers }) => {
    const { brought }: MoveParams = params;
    const release = program(params);
    const helper = file(MEMBER, { content: MEMBER_PROGRAM, mode: 0o755 });
    const others = file(MEMBER_SETTINGS, { content: memberSettings(host, peers, params) });
    const settings = file(SETTINGS, { content: settingsText(host, params), mode: 0o600 });
    const node = unit('waku.service', { content: nodeUnit(params) });
    const finder = unit('waku-peers.service', { content: PEERS_UNIT });
    const socket = unit('waku-address.socket', { content: addressSocket(host, params) });
    return [
      pkg('curl'),
      user(ACCOUNT, { system: true }),
      ...volume(params, host),
      directory(DATA),
      reclaimData('waku.service', ACCOUNT, [MESSAGES]),
      directory(MESSAGES, { owner: ACCOUNT, group: ACCOUNT, mode: 0o700 }),
      directory('/etc/waku'),
      directory('/usr/local/lib/rolecall'),
      release,
      helper,
      others,
      settings,
      node,
      finder,
      socket,
      unit('waku-address@.service', { content: ADDRESS_UNIT }),
      command('generate the Waku node key', { argv: [MEMBER, 'make-key'], unless: [MEMBER, 'has-key'] }),
      ...(brought === undefined
        ? []
        : [
            command("import the node's stored messages", {
              argv: [MEMBER, 'unpack', BROUGHT],
              unless: ['test', '!', '-e', BROUGHT],
              timeoutMs: UNPACK_MS,
              onInterrupted: 'rerun',
            }),
          ]),
      service('waku', { enabled: true, running: true, restartOn: [release, settings, node] }),
      service('waku-address.socket', { enabled: true, running: true, restartOn: [socket] }),
      service('waku-peers', { enabled: true, running: true, restartOn: [helper, others, finder] }),
    ];
  },
  probe: ({ params }) => ask.http(`http://127.0.0.1:${params.ports.rest}/debug/v1/info`),
  clusterProbe: ({ peers, record }) =>
    peers.length === 1
      ? null
      : ask.command([MEMBER, 'connected'], {
          timeoutMs: CLUSTER_PROBE_TIMEOUT_MS,
          until: ({ exitCode, stdout, stderr }) => {
            if (exitCode !== 0) return stderr.trim() || 'it has no peers';
            // The first node has no peers yet.
            if (stdout.trim() !== 'alone' || record?.formed !== true) return true;
            return passWithWarning(
              diagnostic('waku_no_peers', 'the node has no peers, because no other node is responding'),
            );
          },
        }),
  jobs: ({ params, peers }) => [
    job('addresses', {
      key: digest([
        params.ports,
        params.address ?? null,
        peers.map(({ name, address }) => [name, address]),
        ...networkOf(params, peers),
      ]),
      run: [act.command([MEMBER, 'nodes'])],
      outputs: addressesIn,
    }),
  ],
  recipes: { move, replace, decommission, upgrade },
  recipeOptions: {},
  cannot,
  outputs: ({ params, host }) => ({
    address: host.address,
    port: params.ports.p2p,
    node: { address: host.address, port: params.ports.address },
    metrics: { job: 'waku', address: host.address, port: params.ports.metrics },
  }),
});
