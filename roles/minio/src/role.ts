import {
  ask,
  defineRole,
  directory,
  file,
  hostsEntry,
  prerequisites,
  programText,
  scriptsContext,
  service,
  unit,
  valuesByHost,
  withSelinux,
} from '@rolecall/roles';
import { accessChecks, askClient } from './access.ts';
import { isAlive, readPools } from './answers.ts';
import { backup, backupTools } from './backups/program.ts';
import { drill, drillParams, restore } from './backups/recipes.ts';
import { bootText, dnsCacheText, isAlone, peersText, poolsText, sharedText, unitText } from './config.ts';
import { askRelease, refuseDowngrade, undatedWarnings } from './downgrade.ts';
import { askDeployments, chownAdoptedDrives, drives, formatOn, guards } from './drives.ts';
import { parseDrivePosition, readFound } from './found.ts';
import { data, driveChecks } from './guard/guard.ts';
import { askConditions, decideRefills, permitRefill } from './guard/refill.ts';
import { drainCommands, hasOthers, healedCheck, healTimer } from './healing.ts';
import { askSettings } from './inspect-settings.ts';
import { account, askForeignClient, client, clientLink, programs, SERVER_READABLE } from './installation.ts';
import { checkKeyFile, checkSecretKey, recordKeyFile } from './kms-key.ts';
import { askDeclared, findLeftovers, leftoverWarnings, recordDeclared } from './leftovers.ts';
import { serverSettings } from './live-settings.ts';
import { MEMBER_PROGRAM } from './member-program.ts';
import { askOldReleases, checkOldCluster, checkOldServers, retireOldServers } from './old-servers.ts';
import { type Params, params } from './params.ts';
import {
  ACCOUNT,
  CERTIFICATES,
  CONFIG_FOLDER,
  MEMBER,
  PEERS,
  POOLS,
  ROOT_ALIAS,
  ROOT_PASSWORD,
  ROOT_USER,
  SERVER,
  SHARED,
  STARTED_POOLS,
} from './paths.ts';
import { planSummary } from './plan-summary.ts';
import { endpointsOf, lowestParity, parityOf, poolOf, poolsOf, urlOf } from './pools.ts';
import { askWhole, cannot, replace } from './recipes.ts';
import { checkOldHosts, findReplaced } from './replacement.ts';
import { protectRootKeys, recordStartedRoot } from './root-keys.ts';
import { closedConsolePorts, decideSettings, requireSettings, withUpdatesOff } from './settings.ts';
import { reinstallWarning, takeOver } from './take-over.ts';
import { plainHttpFiles, schemeWarnings, tlsFiles } from './tls.ts';
import { type Decision, decide } from './topology.ts';
import { trialStart } from './trial.ts';
import { refuseUnsupported } from './versions.ts';

/** Finds servers that this role does not manage. */
const FIND = programText(new URL('./find.sh', import.meta.url));
const FIND_MS = 20_000;

/**
 * Only a single server undoes a failed restart, because a member that went back alone could not join the others. It
 * must not return to an earlier identity provider or key server, or to a port or scheme that mc no longer uses.
 */
function undoPolicy({ settings, port, tls }: Params, members: number) {
  const access = Object.entries(settings).filter(([name]) =>
    /^MINIO_(IDENTITY|POLICY|KMS|ETCD|API_ROOT|CONFIG_ENV)_/.test(name),
  );
  return members === 1 && { unlessChanged: [`port ${port}`, ...(tls ? [] : ['http']), ...access.flat()] };
}

/** Runs MinIO, an S3-compatible object store that spreads objects over the drives of several hosts. */
export const minio = defineRole({
  name: 'minio',
  params,
  needs: {
    families: { debian: 'tested', rhel: 'untested' },
    cpus: 1,
    memory: '2GB',
    disk: { path: '/var/lib/minio', size: '10GiB' },
    listens: [
      {
        name: 's3',
        port: 9000,
        param: 'port',
        unit: 'minio.service',
        takesOver: ['minio-server1.service'],
        from: ['members'],
      },
    ],
  },
  cluster: {
    apartBy: 'server',
    maxUnavailable: 1,
    minInProduction: 3,
    // Members compare their binary, drives and settings, and wait for each other until they all match.
    change: {
      togetherOn: [
        `artifact:${SERVER}`,
        `file:${POOLS}`,
        `file:${SHARED}`,
        `file:${ROOT_USER}`,
        `file:${ROOT_PASSWORD}`,
      ],
    },
  },
  observe: {
    pools: () => ask.file(POOLS, { parse: readPools }),
    deployments: askDeployments,
    conditions: askConditions,
    unit: () => ask.unit('minio.service', { parse: ({ active }) => active }),
    startedPools: () => ask.file(STARTED_POOLS, { parse: ({ content }) => Number(content) || undefined }),
    release: askRelease,
    oldReleases: askOldReleases,
    foreignClient: askForeignClient,
    settings: askSettings,
    declared: askDeclared,
    place: (context) => ask.file(formatOn(context), { parse: parseDrivePosition }),
    // Also checked on a host that joins a running cluster, because it may have its own data.
    found: () => ask.command(['sh', '-c', FIND, 'find'], { timeoutMs: FIND_MS, parse: readFound }),
  },
  decide: ({ params, peers, record, answers }): Decision => {
    refuseUnsupported(params, peers.length);
    const pools = poolsOf(params, peers);
    const desired = pools.map((pool) => ({ ...pool, endpoints: endpointsOf(pool, params, isAlone(pools)) }));
    const isFormed = record?.formed === true;
    const retires = findReplaced(peers, answers, pools, params, isFormed);
    const adopts = takeOver(peers, answers, pools, params);
    checkOldHosts(peers, answers, pools, params);
    const decision = decide({ record, answers, wanted: { pools: desired } });
    // Check the parity after `decide`, because a changed pool is a more useful error than its reduced redundancy.
    const parity = lowestParity(params, pools);
    const refills = decideRefills(answers, pools, { parity, isFormed, allowDataLoss: params.allowDataLoss });
    refuseDowngrade(params, answers.release);
    if (isFormed) requireSettings(answers.settings, answers.pools);
    const settings = decideSettings(params, answers.settings);
    const leftovers = findLeftovers(params, answers.declared);
    const keepsClient = valuesByHost(answers.foreignClient).map(([host]) => host);
    const warnings = [
      ...(isFormed ? adopts.map(reinstallWarning) : []),
      ...undatedWarnings(params, answers.release),
      ...schemeWarnings(params, answers.pools),
      ...settings.warnings,
      ...leftoverWarnings(leftovers),
    ];
    return {
      ...decision,
      planSummary: planSummary(
        { ...decision, adopts, retires, deployments: answers.deployments },
        peers.length,
        isFormed,
      ),
      ...(adopts.length === 0 ? {} : { adopts }),
      ...(Object.keys(retires).length === 0 ? {} : { retires }),
      ...(keepsClient.length > 0 && { keepsClient }),
      ...(Object.keys(refills).length === 0 ? {} : { refills }),
      ...(settings.checksForUpdates && { checksForUpdates: true }),
      ...(settings.unverified.length > 0 && { unverifiedSettings: settings.unverified }),
      ...(leftovers.length > 0 && { leftovers }),
      ...(warnings.length > 0 && { warnings }),
    };
  },
  // Stored in the site's record, so that they are enforced even if no member can be queried.
  frozen: ({ params, peers }) => {
    const pools = poolsOf(params, peers);
    // The scheme may change, so the record always has the same one.
    const listener = { port: params.port, tls: true };
    const poolSettings = pools.flatMap((pool, index) => [
      [`drives of pool ${index + 1}`, [...endpointsOf(pool, listener, isAlone(pools))]] as const,
      [`set size of pool ${index + 1}`, pool.setSize] as const,
    ]);
    return { ...Object.fromEntries(poolSettings), parity: parityOf(params, pools) };
  },
  stage: ({ params, host, peers, record, decided }) => {
    const pools = poolsOf(params, peers);
    const oldUnits = decided.retires?.[host.name];
    const isMember = record?.formed === true && !decided.adopts?.includes(host.name);
    // All old servers share one root account, so a resumed take-over can compare it on any that still runs.
    const isRootCompared = oldUnits !== undefined || (decided.retires !== undefined && !isMember);
    return [
      ...(oldUnits ? [checkOldServers(oldUnits, pools, params)] : []),
      ...programs(host, params, false),
      ...checkOldCluster(host, pools, params, decided),
      ...(params.trialStart
        ? [
            ...prerequisites(host, 'diffutils'),
            account(host, decided),
            trialStart(host, pools, withUpdatesOff(params, decided)),
          ]
        : []),
      ...(isRootCompared ? [] : [protectRootKeys(params, poolOf(pools, host).drives, isMember)]),
      ...checkSecretKey(params),
      ...permitRefill(host, params, decided),
    ];
  },
  drain: (cluster) => (hasOthers(cluster) ? drainCommands(cluster) : []),
  data,
  backup,
  resources: (context) => {
    const { params, host, peers, decided } = context;
    const pools = poolsOf(params, peers);
    const [server, ...others] = programs(host, params, true);
    const [authority, ...certificates] = tlsFiles(host, params);
    // The server opens this file with O_NOATIME, which open(2) only allows for its owner.
    const poolsFile = file(POOLS, { content: poolsText(pools, params), owner: ACCOUNT, mode: 0o440 });
    const shared = file(SHARED, { content: sharedText(withUpdatesOff(params, decided), pools) });
    const rootUser = file(ROOT_USER, { content: `${params.root.user}\n`, ...SERVER_READABLE });
    const rootPassword = file(ROOT_PASSWORD, { content: `${params.root.password}\n`, ...SERVER_READABLE });
    const daemon = unit('minio.service', { content: unitText(host, pools, params) });
    const restartOn = [server, authority, poolsFile, shared, rootUser, rootPassword, daemon];
    return [
      ...withSelinux(host, [scriptsContext()]),
      ...guards(host, pools, params),
      ...checkKeyFile(params),
      account(host, decided),
      server,
      ...others,
      ...peers.map(({ name, address }) => hostsEntry(name, { address })),
      ...[CONFIG_FOLDER, CERTIFICATES, `${CERTIFICATES}/CAs`].map((path) => directory(path)),
      authority,
      ...certificates,
      ...plainHttpFiles(params),
      ...client(params),
      ...clientLink(host, decided),
      directory('/usr/local/lib/rolecall'),
      file(MEMBER, { content: MEMBER_PROGRAM, mode: 0o755 }),
      ...backupTools(context),
      ...retireOldServers(host, params, decided),
      ...chownAdoptedDrives(host, pools, decided),
      ...drives(host, pools, params),
      poolsFile,
      file(PEERS, { content: peersText(peers) }),
      shared,
      rootUser,
      rootPassword,
      daemon,
      unit('minio.service', { dropIn: 'rolecall-boot', content: bootText(host, pools) }),
      // Sorts first, so that an operator's own ExecStart still wins.
      unit('minio.service', { dropIn: '00-dns-cache', content: dnsCacheText(params) }),
      ...driveChecks(host, pools, params),
      service('minio', {
        enabled: true,
        running: true,
        restartOn,
        undoFailedRestart: undoPolicy(params, peers.length),
        mayStop: closedConsolePorts(params.settings),
        // MinIO does not notice a file that is replaced by a rename, which is how certificates are renewed.
        reloadOn: certificates,
        // Removing the certificate reloads too, but the signal would end a server that has none.
        reloadCommand: params.tls
          ? ['systemctl', 'kill', '--kill-who=main', '--signal=HUP', 'minio.service']
          : ['true'],
      }),
      // Comes after the service, which is ready only once every pool is formatted.
      ...(pools.length > 1 ? [file(STARTED_POOLS, { content: `${pools.length}\n` })] : []),
      ...recordKeyFile(params),
      ...healTimer(host, peers),
      recordDeclared(params, decided.leftovers),
      recordStartedRoot(params),
      serverSettings(params),
    ];
  },
  probe: () => askClient(['ping', '--count', '1', ROOT_ALIAS], isAlive),
  clusterProbe: ({ params, peers }) => askWhole(params, peers),
  jobs: ({ params, peers }) => [...accessChecks(params), ...(peers.length > 1 ? [healedCheck()] : [])],
  recipes: { replace, restore, drill },
  recipeOptions: { restore: { from: true }, drill: { from: true } },
  drillParams,
  cannot,
  outputs: ({ params, host }) => ({
    address: host.address,
    port: params.port,
    url: urlOf(host.address, params),
  }),
  clusterOutputs: ({ params, peers }) => ({
    endpoints: peers.map(({ address }) => urlOf(address, params)),
    buckets: params.buckets.map(({ name }) => name),
  }),
});
