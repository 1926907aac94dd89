import {
  act,
  ask,
  byFamily,
  check,
  type Decided,
  type Declared,
  defineRole,
  directory,
  type HostContext,
  pkg,
  refuse,
} from '@rolecall/roles';
import { readState } from './answers.ts';
import { minReplicasFor, quorumOf, type Settled } from './config.ts';
import { bindWarnings, configWarnings } from './config-warnings.ts';
import { backupSource, dataSet, localCopies } from './data-set.ts';
import { drill, isDrill } from './drill.ts';
import { type Engine, minPackageVersion } from './engines.ts';
import { EXPORTER, EXPORTER_PORT, exporter } from './exporter.ts';
import { serverSettings } from './live-settings.ts';
import {
  DATA_MS,
  kernel,
  memberProgram,
  redisTlsDirectory,
  redisTlsFiles,
  repairConfigFolder,
  sentinel,
  server,
  takeOver,
} from './member.ts';
import { DEFAULT_LIMIT, keptLimitWarnings } from './memory.ts';
import { decideMismatch, refuseMismatch, requireNoMismatch } from './mismatch.ts';
import { addModules, decideModules, requireModuleFiles, requireNoExtraModules } from './modules.ts';
import type { Observed, View } from './observed.ts';
import { packagingOn } from './packaging.ts';
import { type Params, params } from './params.ts';
import { MASTER, pathsOf } from './paths.ts';
import { planSummary } from './plan-summary.ts';
import { task } from './programs.ts';
import { observedFrom, QUERIES } from './queries.ts';
import { decommission, move, replace, restore } from './recipes.ts';
import { loadPasswords, ROTATION, withRotatedPasswords } from './rotation.ts';
import { checkRedisHealth, type Decision, decide, order, replicationSource } from './topology.ts';
import { decideUpgrades, requireNoUpgrade } from './upgrades.ts';
import { decideVersions, refuseOtherEngine, refuseUnsupported, requireVersion } from './versions.ts';

/** The program also queries other members, and waits a few seconds for each. */
const QUERY_TIMEOUT_MS = 15_000;

/** During a restore, `restoring` is the path of the backup that the bootstrap node starts from. */
type RestoreParams = Params & { readonly restoring?: string };

const settled = (given: Params, { maxMemory = DEFAULT_LIMIT }: Decision): Settled => ({
  ...withRotatedPasswords(given),
  maxMemory: given.maxMemory ?? maxMemory,
});

function decideCluster(params: Params, { peers, record }: View, answers: Observed): Decision {
  const { engine } = params;
  refuseOtherEngine(engine, { peers, record }, answers);
  refuseUnsupported(engine, answers);
  const decision = decide({
    engine,
    peers,
    record,
    answers,
    wanted: {
      quorum: quorumOf(params, peers.length),
      minReplicas: minReplicasFor(params, peers.length),
      maxMemory: params.maxMemory,
      users: params.users.map(({ name }) => name),
      port: params.port,
      tls: params.tls,
    },
  });
  const primary = peers.find(({ address }) => address === decision.primary)?.name ?? '';
  const parts = [
    decideVersions(engine, answers, primary),
    decideModules(params, answers, primary),
    decideMismatch(params, answers, primary),
    decideUpgrades(
      engine,
      answers,
      peers.flatMap((peer) => byFamily(peer, { debian: [], rhel: [peer.name] })),
    ),
  ];
  const warnings = [
    ...parts.flatMap((part) => part.warnings ?? []),
    ...configWarnings(params, answers),
    ...bindWarnings(peers, answers),
    ...keptLimitWarnings(decision.maxMemory),
  ];
  // New replicas need only the primary, which goes first.
  return Object.assign(
    { startsTogether: true, planSummary: planSummary(primary, peers.length, answers) },
    decision,
    ...parts,
    warnings.length > 0 && { warnings },
  );
}

function resources({
  params: given,
  host,
  peers,
  record,
  decided,
}: HostContext<Params> & Decided<Decision>): readonly Declared[] {
  const params = settled(given, decided);
  const { engine, restoring }: RestoreParams = given;
  const primary = replicationSource(host, { peers, record, decided });
  const packaging = packagingOn(host);
  const isRunning = record?.formed === true && decided.live;
  const member = { host, members: peers.length, given: params, shown: redisTlsFiles(host, params) };
  const tools = [
    ...requireNoMismatch(decided),
    ...requireModuleFiles(host, decided),
    requireNoUpgrade(
      engine,
      {
        hasData: decided.mayHaveData?.includes(host.name) === true,
        keepsData: primary === undefined && restoring === undefined && !isRunning,
      },
      packaging,
    ),
    ...packaging.resources(host, params),
    ...(params.metrics && !isDrill(given) ? [pkg(EXPORTER, { start: false })] : []),
    ...memberProgram(host, peers, params),
    requireVersion(engine, decided, packaging),
  ];
  if (isDrill(given)) return tools;
  return [
    ...tools,
    ...packaging.pin(engine),
    repairConfigFolder(engine),
    ...requireNoExtraModules(params, host, decided),
    addModules(params, decided),
    takeOver(engine, primary, restoring),
    ...kernel(),
    ...redisTlsDirectory(params),
    ...member.shown,
    ...server(member, { primary }),
    ...sentinel(member, { primary: primary ?? host.address }),
    ...loadPasswords(params),
    ...(params.metrics ? exporter(params) : []),
    directory(pathsOf(engine).backups, { mode: 0o700 }),
    serverSettings(host, peers.length, params),
  ];
}

function failOver(engine: Engine, decided: Decision): readonly Declared[] {
  refuseMismatch(decided);
  return [
    act.command(task(engine, 'make-ready'), {
      name: 'fail over to another member',
      unless: task(engine, 'ready'),
      timeoutMs: DATA_MS,
    }),
  ];
}

/** Each engine has its own definition, because `needs` names its package, units and data directory. */
const defineEngine = (engine: Engine, instead: (params: Readonly<Record<string, unknown>>) => object | undefined) =>
  defineRole({
    name: engine,
    selfContained: true,
    params,
    instead,
    needs: {
      families: { debian: 'tested', rhel: 'tested' },
      cpus: 1,
      memory: '512MiB',
      memoryFor: { param: 'maxMemory', times: 2 },
      disk: { path: pathsOf(engine).data, size: '2GiB' },
      packages: { [`${engine}-server`]: minPackageVersion(engine) },
      listens: [
        {
          name: 'redis',
          port: 6379,
          param: 'port',
          unit: `${engine}-server.service`,
          unitOnRhel: `${engine}.service`,
          from: ['members'],
        },
        {
          name: 'sentinel',
          port: 26379,
          param: 'sentinel.port',
          unit: `${engine}-sentinel.service`,
          from: ['members'],
        },
      ],
    },
    cluster: { sizes: [1, 3, 5], apartBy: 'server', maxUnavailable: 1 },
    observe: QUERIES,
    decide: ({ params, peers, record, answers }) => {
      if (params.engine !== engine)
        refuse('`engine` must be written in the site, and cannot come from an output', 'bad_params');
      return decideCluster(params, { peers, record }, observedFrom(answers));
    },
    order,
    // Clients and members all depend on these, so they cannot be changed one member at a time.
    frozen: ({ params }) => ({ engine, port: params.port, 'sentinel port': params.sentinel.port, tls: params.tls }),
    // Stage the scripts first, so that a drain uses their current version.
    stage: ({ params, host, peers, decided }) => memberProgram(host, peers, settled(params, decided)),
    drain: ({ record, decided }) => (record?.formed === true ? failOver(engine, decided) : []),
    data: ({ params, peers }) =>
      isDrill(params) ? null : { ...dataSet(engine, peers.length), localCopies: localCopies(engine, params.backups) },
    backup: ({ params, peers, decided }) => backupSource(params, peers, decided),
    resources,
    probe: ({ params }) => (isDrill(params) ? null : ask.tcp(params.port)),
    clusterProbe: ({ params, host, peers, record, decided }) =>
      isDrill(params)
        ? null
        : ask.command(task(engine, 'state'), {
            group: engine,
            timeoutMs: QUERY_TIMEOUT_MS,
            until: (answer) => checkRedisHealth(readState(answer), { host, peers, record, decided }),
          }),
    jobs: () => [
      // Sentinel never forgets departed members and counts them towards its majority, even with a single server.
      check('sentinels', {
        lock: 'maintenance',
        done: ask.command(task(engine, 'agreed'), { group: engine, timeoutMs: QUERY_TIMEOUT_MS }),
        run: [act.command(task(engine, 'agree'), { deadline: '10m' })],
      }),
    ],
    rotation: ROTATION,
    recipes: { move, replace, decommission, restore, drill },
    recipeOptions: { restore: { from: true }, drill: { from: true } },
    outputs: ({ params, host }) => ({
      address: host.address,
      port: params.port,
      metrics: params.metrics ? { job: 'redis', address: host.address, port: EXPORTER_PORT } : null,
    }),
    clusterOutputs: ({ params, peers, decided }) => ({
      /** The primary at planning time. Clients that must follow a failover should query the sentinels. */
      address: decided.primary,
      port: params.port,
      tls: params.tls,
      primaryName: MASTER,
      sentinels: peers.map(({ address }) => ({ address, port: params.sentinel.port })),
    }),
  });

const valkey = defineEngine('valkey', () => undefined);

/** Runs replicated Redis or Valkey from the distribution's packages, with a sentinel next to each server. */
export const redis = defineEngine('redis', ({ engine }) => (engine === 'valkey' ? valkey : undefined));
