import {
  artifact,
  certificate,
  command,
  type Decided,
  type Declared,
  directory,
  file,
  fromUpstream,
  type Host,
  type HostContext,
  installStartGuards,
  pkg,
  service,
  servicesAuthority,
  sysctl,
  timer,
  unit,
  user,
} from '@rolecall/roles';
import {
  bootText,
  clientConfig,
  hasSecrets,
  indexBody,
  LOGGING,
  launchText,
  memberSettings,
  returnedText,
  securityOf,
  seedHosts,
  serverSettings,
  settingsPath,
  task,
  unitText,
} from './config.ts';
import { giveUp } from './data.ts';
import { awaitRestart, undoPolicy } from './failed-restart.ts';
import { copyConfig, stopPrevious } from './hand-over.ts';
import { hostPrograms } from './host-programs.ts';
import { jvmFiles } from './jvm.ts';
import { settingsInEffect } from './live-settings.ts';
import { MEMBER_PROGRAM } from './member-program.ts';
import { paramsOn } from './nodes.ts';
import type { Params } from './params.ts';
import { keepPreviousPassword } from './password.ts';
import {
  ACCOUNT,
  CLIENT,
  CONFIG,
  INDICES,
  LOGS,
  LONGEST_MS,
  MEMBER,
  MEMBER_SETTINGS,
  PASSWORD,
  RELEASES,
  RETURNED_UNIT,
  SEED_HOSTS,
  TLS,
} from './paths.ts';
import { pluginComments, plugins } from './plugins.ts';
import { labelData, ownData } from './reinstalled.ts';
import { checkReleaseOrder } from './release-order.ts';
import { seriesOf } from './series.ts';
import { checkBackupDirectory, withBackupAccess } from './snapshots/backups-setting.ts';
import { repositoryDirectories, s3Access } from './snapshots/resources.ts';
import type { Decision } from './topology.ts';
import { upstream } from './upstream.ts';
import { requireUpgradeRecipe } from './version.ts';

type Context = HostContext<Params> & Decided<Decision>;

const MINUTE_MS = 60_000;

/** Installs the server and its Java alongside the running version. */
export function programs(host: Host, { server, java }: Params): readonly Declared[] {
  const { version, sha256, url, checksums, format, strip } = fromUpstream(server, () => upstream(server, host));
  return [
    ...(java?.package === undefined ? [] : [pkg(java.package)]),
    // The running version must survive several attempts to upgrade it.
    artifact(RELEASES, { version, sha256, url, checksums, format, strip, link: false, keep: 5 }),
  ];
}

/** Allows enough memory maps, keeps the heap out of swap, and detects dead peers within seconds. */
const kernel = ({ mmap }: Params): readonly Declared[] => [
  ...(mmap ? [sysctl('vm.max_map_count', { value: '1048576' })] : []),
  sysctl('vm.swappiness', { value: '1' }),
  sysctl('net.ipv4.tcp_retries2', { value: '5' }),
];

/** One certificate serves both ports. The server reloads it after a renewal. */
function tls(host: Host, given: Params): readonly Declared[] {
  const security = securityOf(given);
  if (security === undefined || security.tls !== undefined) return [];
  const { authority } = security;
  return [
    directory(`${CONFIG}/tls`),
    file(TLS.authority, { content: authority?.certificate ?? servicesAuthority }),
    certificate(TLS.node.certificate, {
      keyPath: TLS.node.key,
      names: [host.name, host.address, 'localhost', '127.0.0.1'],
      usages: ['server', 'client'],
      group: ACCOUNT,
      keyMode: 0o640,
      ports: [given.ports.http],
      ...(authority === undefined ? { from: 'controller' as const } : { authority }),
    }),
  ];
}

/** A change to these files restarts the server. */
const configuration = (host: Host, given: Params): readonly Declared[] => [
  file(settingsPath(given), { content: serverSettings(host, given) + pluginComments(given) }),
  ...Object.entries(jvmFiles(host, given)).map(([path, content]) => file(path, { content })),
  file(`${CONFIG}/log4j2.properties`, { content: LOGGING }),
];

const password = (given: Params): readonly Declared[] => {
  const security = securityOf(given);
  return security === undefined
    ? []
    : [file(PASSWORD, { content: `${security.password}\n`, group: ACCOUNT, mode: 0o640 })];
};

/** A change to these files needs no restart. */
const supportFiles = (host: Host, peers: readonly Host[], given: Params): readonly Declared[] => [
  file(SEED_HOSTS, { content: seedHosts(peers, given) }),
  ...keepPreviousPassword(given),
  file(CLIENT, { content: clientConfig(given), group: ACCOUNT, mode: 0o640 }),
  ...password(given),
  directory(INDICES),
  ...Object.entries(given.indices).map(([name, index]) =>
    file(`${INDICES}/${name}.json`, { content: indexBody(index) }),
  ),
  ...hostPrograms(host, peers, given),
  // The script precedes its settings, because an older script needs variables that are no longer among them.
  file(MEMBER, { content: MEMBER_PROGRAM, mode: 0o755 }),
  file(MEMBER_SETTINGS, { content: memberSettings(host, peers, given) }),
];

/** The server needs a keystore to start, and may not write to its configuration directory. */
function keystore(given: Params): readonly Declared[] {
  const security = securityOf(given);
  return [
    command('create the Elasticsearch keystore', {
      argv: task('make-keystore'),
      unless: task('keystore-made'),
      onInterrupted: 'rerun',
      ...(security === undefined ? {} : { environment: { PASSWORD: security.password } }),
    }),
  ];
}

/** Re-enables allocation if a node that was stopped for a change does not return. */
const lapse = (): Declared =>
  timer('elasticsearch-lapse', {
    argv: task('lapse'),
    calendar: '*:0/2',
    user: ACCOUNT,
    timeoutMs: 2 * MINUTE_MS,
  });

/** Returns the mode of a node's first start. See `take_part` in membership.sh. */
const joinMode = (host: Host, { replace }: Params, { founder, adopts = [], reinstalled }: Decision): string =>
  adopts.includes(host.name) || reinstalled?.[host.name] !== undefined
    ? 'adopt'
    : founder === host.name
      ? 'found'
      : replace.includes(host.name)
        ? 'replace'
        : 'join';

function allowFirstStart({ host, params, decided }: Context): Declared {
  const id = decided.reinstalled?.[host.name];
  return command('bootstrap or join the Elasticsearch cluster', {
    argv: typeof id === 'string' ? task('resume', id) : task('take-part', joinMode(host, params, decided)),
    unless: task('may-start'),
    onInterrupted: 'rerun',
  });
}

/** Waits for the node. While the cluster recovers, it may need nodes that come later in the apply. */
const settle = ({ recovering }: Decision): Declared =>
  command('wait for the node to join and recover all shard copies', {
    argv: task(recovering === undefined ? 'settle' : 'await-answer'),
    unless: task(recovering === undefined ? 'settled' : 'answers'),
    timeoutMs: LONGEST_MS,
    onInterrupted: 'rerun',
  });

const reinstate = (): Declared =>
  command('allow a node that was taken out to return', {
    argv: task('reinstate'),
    unless: task('reinstated'),
    onInterrupted: 'rerun',
  });

/** Keeps the majority of Elasticsearch 6 up to date without restarts, and removes that setting after an upgrade. */
const quorum = ({ server }: Params, { recovering }: Decision): readonly Declared[] =>
  seriesOf(server).election === 'voting' || recovering !== undefined
    ? []
    : [
        command('update discovery.zen.minimum_master_nodes', {
          argv: task('set-quorum'),
          unless: task('quorum-set'),
          onInterrupted: 'rerun',
        }),
      ];

/** Returns a node's resources, in order. */
export function resources(shared: Context): readonly Declared[] {
  const context = { ...shared, params: paramsOn(shared.host, withBackupAccess(shared)) };
  const { params, host, peers, decided } = context;
  requireUpgradeRecipe(context);
  const installed = programs(host, params);
  const conf = configuration(host, params);
  const daemon = unit('elasticsearch.service', { content: unitText(params) });
  const s3 = s3Access(params.snapshots);
  const parents = params.nodes[host.name]?.data === undefined ? {} : { parents: true };
  return [
    ...[...new Set([ACCOUNT, params.user])].map((name) => user(name, { system: true })),
    ...kernel(params),
    ...installed,
    checkReleaseOrder(params, decided),
    ...plugins(params),
    directory(CONFIG, hasSecrets(params) ? { group: ACCOUNT, mode: 0o750 } : {}),
    directory(`${CONFIG}/jvm.options.d`),
    ...tls(host, params),
    directory(params.data, { owner: params.user, group: ACCOUNT, mode: 0o700, ...parents }),
    directory(LOGS, { owner: params.user, group: ACCOUNT, mode: 0o750 }),
    ...repositoryDirectories(params.snapshots),
    ...checkBackupDirectory(context),
    ...conf,
    ...supportFiles(host, peers, params),
    copyConfig(host, decided),
    ...keystore(params),
    ...s3,
    daemon,
    unit('elasticsearch.service', { dropIn: 'rolecall-boot', content: bootText(params) }),
    unit('elasticsearch.service', { dropIn: 'rolecall-launch', content: launchText(params) }),
    ...(peers.length > 1 ? [lapse(), unit(RETURNED_UNIT, { content: returnedText() }), reinstate()] : []),
    ...giveUp(context),
    installStartGuards(),
    ownData(params),
    allowFirstStart(context),
    stopPrevious(host, decided),
    service('elasticsearch', {
      enabled: true,
      running: true,
      restartOn: [...installed, ...conf, ...s3, daemon],
      undoFailedRestart: undoPolicy(params),
    }),
    ...awaitRestart(host, decided),
    settle(decided),
    labelData(),
    ...quorum(params, decided),
    ...(decided.recovering === undefined ? [settingsInEffect(params)] : []),
  ];
}
