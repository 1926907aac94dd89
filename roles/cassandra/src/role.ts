import {
  act,
  ask,
  command,
  type Declared,
  defineRole,
  diagnostic,
  directory,
  file,
  type Host,
  service,
  sysctl,
  unit,
} from '@rolecall/roles';
import {
  parseClusterSummary,
  parseForeignInstall,
  readConcerns,
  readOrigin,
  readRing,
  readSingleCopy,
} from './answers.ts';
import { backup, backupSource } from './backup.ts';
import * as config from './config.ts';
import { certificates, requiresClientTls } from './encryption.ts';
import { guardOf, memberData } from './guard.ts';
import * as install from './installation.ts';
import { jobs } from './jobs.ts';
import { settingsInEffect, unverified } from './live-settings.ts';
import { exporter } from './metrics.ts';
import { type Params, params } from './params.ts';
import * as at from './paths.ts';
import { planSummary } from './plan-summary.ts';
import * as text from './program-texts.ts';
import { inspect, NODETOOL_MS, survey, task } from './programs.ts';
import { rackdc, rackOf } from './racks.ts';
import { decommission, move, replace } from './recipes.ts';
import { drill, restore } from './restore.ts';
import { rhelResources } from './rhel.ts';
import { readExisting, readExistingRing, readHostState } from './survey.ts';
import { timers } from './timers.ts';
import { type Decision, decide, isClusterHealthy, isUp, joinMode, order } from './topology.ts';
import { askConfigured } from './unsafe-changes.ts';
import { upgrade } from './upgrade.ts';
import { refuseUnpreparedUpgrade } from './upgrade-path.ts';
import { seriesOf } from './versions.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
/** Maximum command timeout. The join command detects stalls itself. */
const MAX_TIMEOUT_MS = 7 * DAY_MS;

/**
 * Earlier settings may not read the data that the failed start wrote, or may grant access that the site revokes. The
 * unit's scripts would keep using the new Java and ports.
 */
function undoPolicy({ release, java, ports, authorizer, clientsOn, user, settings }: Params) {
  const critical = Object.entries(settings)
    .filter(([name]) =>
      /^(storage_compatibility_mode|sstable)$|(_encryption_options|authorizer|authenticator)$/.test(name),
    )
    .map((setting) => JSON.stringify(setting, (key, value) => (/password|parameters/.test(key) ? undefined : value)));
  return {
    unlessChanged: [release.version, java.home, JSON.stringify(ports), authorizer, clientsOn, user, ...critical],
  };
}

/** Joins the ring if the host has no data, runs the service, and reloads certificates and seeds without a restart. */
function running(host: Host, given: Params, decided: Decision, restartOn: readonly Declared[]): readonly Declared[] {
  return [
    command('bootstrap or join the Cassandra ring', {
      argv: task('take-part', ...joinMode(host, given, decided)),
      unless: task('may-start', ...joinMode(host, given, decided)),
      timeoutMs: given.startWithin + 5 * MINUTE_MS,
      onInterrupted: 'rerun',
    }),
    service('cassandra', {
      enabled: true,
      running: true,
      restartOn: [...restartOn],
      undoFailedRestart: undoPolicy(given),
    }),
    command('restart Cassandra if it has withdrawn from the ring', {
      argv: task('revive'),
      unless: task('gossiping'),
      timeoutMs: given.startWithin + 5 * MINUTE_MS,
      onInterrupted: 'rerun',
    }),
    command('finish joining the Cassandra ring', {
      argv: task('settle'),
      unless: task('settled'),
      timeoutMs: MAX_TIMEOUT_MS,
      onInterrupted: 'rerun',
    }),
    command("reload Cassandra's certificates and seeds", {
      argv: task('take-up'),
      unless: task('current'),
      onInterrupted: 'rerun',
    }),
  ];
}

/** Returns the number of members that must be up, excluding hosts that have not joined yet or have left. */
const expected = (peers: readonly Host[], decided: Decision | null): number =>
  decided === null ? peers.length : peers.filter(({ name }) => decided.members.includes(name)).length;

function resources(member: install.Member): readonly Declared[] {
  const { use, params: given, host, peers, decided } = member;
  if (given.upgrading !== true) refuseUnpreparedUpgrade(use, given, decided.upgrade);
  const server = install.release(member);
  const keys = certificates(host, given);
  const access = install.secretsIn(given.settings).length > 0 ? { group: at.ACCOUNT, mode: 0o640 } : {};
  const conf = [
    ...exporter(given),
    file(at.CONFIG, { content: config.configText(host, given), ...access }),
    file(`${at.SETTINGS}/cassandra-rackdc.properties`, { content: rackdc(host, given) }),
    file(at.OPTIONS, { content: config.optionsText(host, given) }),
    file(at.LOGBACK, { content: config.LOGBACK_TEXT }),
  ];
  const daemon = unit('cassandra.service', { content: config.unitText(given) });
  const unreloadable = seriesOf(given).lacks.includes('reload') ? keys.slice(1) : [];
  return [
    // Cassandra memory-maps every file it reads, which exceeds the kernel's default limit.
    sysctl('vm.max_map_count', { value: '1048576' }),
    // Firewalls drop connections that are idle for longer.
    sysctl('net.ipv4.tcp_keepalive_time', { value: '300' }),
    install.account(member),
    server,
    install.checkArchive(member),
    directory(at.SETTINGS),
    ...keys,
    ...install.dataDirectories(member),
    ...install.programs(member),
    ...install.takeOver(member),
    ...conf,
    daemon,
    ...guardOf(member),
    ...install.storageMode(member),
    ...install.restoredTokens(member),
    ...running(host, given, decided, [server, ...conf, daemon, ...unreloadable]),
    ...settingsInEffect(member),
    ...timers(host, peers, given),
  ];
}

/** Runs a Cassandra cluster, by default with password authentication for clients and TLS between members. */
export const cassandra = defineRole({
  name: 'cassandra',
  params,
  needs: {
    families: { debian: 'tested', rhel: 'untested' },
    cpus: 2,
    memory: '2GiB',
    memoryFor: { param: 'heap', times: 2 },
    disk: { path: at.DATA, size: '10GiB', solid: true },
    swap: 'off',
    listens: [
      { name: 'client', port: 9042, param: 'ports.client', unit: 'cassandra.service', from: ['members'] },
      { name: 'peer', port: 7000, param: 'ports.peer', unit: 'cassandra.service', from: ['members'] },
      { name: 'jmx', port: 7199, param: 'ports.jmx', unit: 'cassandra.service' },
      { name: 'metrics', port: 8081, param: 'metrics.port', optional: true, unit: 'cassandra.service' },
    ],
  },
  cluster: { apartBy: 'server', maxUnavailable: 1, minInProduction: 3 },
  observe: {
    ring: () => ask.command(inspect('ring'), { timeoutMs: NODETOOL_MS, parse: readRing }),
    origin: () => ask.file(at.MEMBER, { parse: readOrigin }),
    version: () => ask.file(at.VERSION, { parse: ({ content }) => content.trim() }),
    configured: askConfigured,
    other: () =>
      ask.command(['sh', '-c', text.LOOK_PROGRAM], {
        reads: 'everything',
        timeoutMs: NODETOOL_MS,
        parse: parseForeignInstall,
      }),
    existing: () =>
      ask.command(survey('settings'), { reads: 'everything', timeoutMs: NODETOOL_MS, parse: readExisting }),
    existingRing: ({ params: { java } }: { readonly params: Params }) =>
      ask.command(survey('ring', `${java.home}/bin/java`, config.MODULES.join(' ')), {
        group: at.ACCOUNT,
        timeoutMs: NODETOOL_MS,
        parse: readExistingRing,
      }),
    state: () =>
      ask.command(['sh', '-c', text.STATE_PROGRAM], {
        reads: 'everything',
        timeoutMs: NODETOOL_MS,
        parse: readHostState,
      }),
    concerns: () => ask.command(task('concerns'), { group: at.ACCOUNT, timeoutMs: NODETOOL_MS, parse: readConcerns }),
    singleCopy: () =>
      ask.command(inspect('keyspaces'), { group: at.ACCOUNT, timeoutMs: NODETOOL_MS, parse: readSingleCopy }),
  },
  decide: (view: Parameters<typeof decide>[0]): Decision => {
    const decision = decide(view);
    const summary = planSummary(decision, view.peers.length, view.record?.formed === true);
    return { ...decision, ...unverified(view.params), planSummary: summary };
  },
  order,
  frozen: ({ params: given, host }) => ({
    cluster: given.cluster,
    datacenter: given.datacenter,
    rack: rackOf(host, given),
    tokens: given.tokens,
  }),
  stage: (context) => [...rhelResources(context.host), ...install.staged(context)],
  drain: ({ params: given, record, ...member }) =>
    record?.formed === true || install.isTakenOver(member)
      ? [
          act.command(task('out', given.release.version), {
            name: 'take the member out of service',
            timeoutMs: given.startWithin + 10 * MINUTE_MS,
          }),
        ]
      : [],
  undrain: () => [
    act.command(task('back'), {
      name: 'bring the member back into service',
      unless: task('in-service'),
      timeoutMs: 30 * MINUTE_MS,
    }),
  ],
  warnings: ({ params: given, host, decided }) => [
    ...(decided.concerns?.[host.name] ?? []),
    ...(given.clientTls || !requiresClientTls(given)
      ? []
      : [diagnostic('login_not_verified', 'the role logs in without verifying the certificate on the client port')]),
  ],
  data: memberData,
  backup: backupSource,
  resources: (context) => [...rhelResources(context.host), ...resources(context)],
  probe: ({ host, params: given, decided }) =>
    // Before a takeover, the role's scripts are missing. The cluster probe covers the rest.
    decided.takingOver?.[host.name] !== undefined
      ? ask.tcp(given.ports.client, { host: host.address })
      : ask.command(inspect('serving'), {
          timeoutMs: NODETOOL_MS,
          until: (answer) => isUp(readRing(answer), host.address),
        }),
  clusterProbe: ({ peers, record, decided }) =>
    ask.command(inspect('cluster'), {
      group: at.ACCOUNT,
      timeoutMs: NODETOOL_MS,
      until: (answer) =>
        isClusterHealthy(parseClusterSummary(answer), expected(peers, record?.formed === true ? decided : null)),
    }),
  recipes: { move, replace, decommission, upgrade, backup, restore, drill },
  recipeOptions: { upgrade: { backup: ['none'] }, restore: { from: true }, drill: { from: true } },
  drillParams: ({ params: given, peers }) => ({
    seeds: peers.slice(0, install.SEEDS).map(({ name }) => name),
    replace: {},
    // Spare hosts do not have the members' keystores.
    clientTls: null,
    settings: Object.fromEntries(
      Object.entries(given.settings).filter(([key]) => !/^(server|client)_encryption_options$/.test(key)),
    ),
    keyspaces: Object.fromEntries(
      Object.entries(given.keyspaces).map(([name, { replication }]) => [
        name,
        { replication: config.copiesOf(replication, peers) },
      ]),
    ),
  }),
  jobs,
  outputs: ({ params: given, host }) => ({ address: host.address, port: given.ports.client }),
  clusterOutputs: ({ params: given, peers }) => ({
    addresses: peers.map(({ address }) => address),
    port: given.ports.client,
    datacenter: given.datacenter,
    user: given.user,
  }),
});
