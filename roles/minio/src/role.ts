import {
  act,
  artifact,
  ask,
  type ClusterContext,
  certificate,
  check,
  type Declared,
  defineRole,
  directory,
  file,
  type Host,
  hostPort,
  hostsEntry,
  type Job,
  link,
  prerequisites,
  programText,
  scriptsContext,
  service,
  servicesAuthority,
  timer,
  unit,
  user,
  withSelinux,
} from '@rolecall/roles';
import { accessChecks, askClient } from './access.ts';
import { isAlive, readPools } from './answers.ts';
import { bootText, clientKeys, dnsCacheText, isAlone, peersText, poolsText, sharedText, unitText } from './config.ts';
import { askRelease, refuseDowngrade } from './downgrade.ts';
import { askDeployments, chownAdoptedDrives, drives, formatOn, guards } from './drives.ts';
import { parseDrivePosition, readFound } from './found.ts';
import { data, driveChecks } from './guard/guard.ts';
import { askConditions, decideRefills, permitRefill } from './guard/refill.ts';
import { MEMBER_PROGRAM } from './member-program.ts';
import { type Params, params } from './params.ts';
import {
  ACCOUNT,
  CERTIFICATES,
  CLIENT,
  CLIENT_CONFIG,
  CLIENT_FOLDER,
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
  TLS,
} from './paths.ts';
import { effectiveParity, endpointsOf, lowestParity, parityOf, poolsOf, toleratesTwoHosts } from './pools.ts';
import { askHealed, askWhole, cannot, heal, healAll, replace } from './recipes.ts';
import { reinstallWarning, takeOver } from './take-over.ts';
import { type Decision, decide } from './topology.ts';
import { trialStart } from './trial.ts';
import { refuseUnsupported } from './versions.ts';

/** Readable only by the server and root. */
const SERVER_READABLE = { owner: 'root', group: ACCOUNT, mode: 0o640 } as const;
const SERVER_READABLE_DIR = { group: ACCOUNT, mode: 0o750 } as const;
/** Finds servers that this role does not manage. */
const FIND = programText(new URL('./find.sh', import.meta.url));
/** Longer than the `may-stop` task's own timeout. */
const DRAIN_MS = 120_000;
const FIND_MS = 20_000;
/** Timeout for a scan, the same as during an apply. */
const SCAN_TIMEOUT_MS = 7 * 86_400_000;

const account = (): Declared => user(ACCOUNT, { system: true, home: '/var/lib/minio' });

type Program = Params['release'];
const release = (path: string, program: Program, current: boolean): Declared =>
  artifact(path, { ...program, format: 'file', link: current });

/** Declares the server and client binaries. If `current` is set, they replace the ones in use. */
const programs = (given: Params, current: boolean): readonly [server: Declared, client: Declared] => [
  release(SERVER, given.release, current),
  release(CLIENT, given.client, current),
];

function tls(host: Host, { authority, port }: Params): readonly [authority: Declared, ...Declared[]] {
  const signer = authority === undefined ? ({ from: 'controller' } as const) : { authority };
  const names = [host.name, host.address, 'localhost', '127.0.0.1'];
  return [
    file(TLS.authority, { content: authority?.certificate ?? servicesAuthority }),
    certificate(TLS.certificate, { keyPath: TLS.key, names, ...signer, group: ACCOUNT, keyMode: 0o640, ports: [port] }),
  ];
}

/** Declares mc's configuration directory, including everything that mc would otherwise create itself. */
function client(given: Params): readonly Declared[] {
  const directories = ['', '/certs', '/certs/CAs', '/share'].map((path) =>
    directory(`${CLIENT_FOLDER}${path}`, SERVER_READABLE_DIR),
  );
  return [
    ...directories,
    file(`${CLIENT_FOLDER}/certs/CAs/authority.crt`, { content: given.authority?.certificate ?? servicesAuthority }),
    file(CLIENT_CONFIG, { seed: '{}\n', keys: clientKeys(given), format: 'json', ...SERVER_READABLE }),
    link('/usr/local/bin/mc', { target: `${CLIENT}/current/mc` }),
  ];
}

/** Returns true for a formed cluster with more than one member. */
const hasOthers = ({ peers, record }: Pick<ClusterContext<Params>, 'peers' | 'record'>): boolean =>
  record?.formed === true && peers.length > 1;

/**
 * Returns the drain commands. Objects written while another member was offline may be on too few drives to lose this
 * member too, so they are healed first unless the parity covers both.
 */
const drainCommands = ({
  params,
  peers,
}: Pick<ClusterContext<Params>, 'params' | 'peers'>): readonly Declared<'command'>[] => {
  const pools = poolsOf(params, peers);
  return [
    ...(toleratesTwoHosts(pools, effectiveParity(params, pools))
      ? []
      : [healAll('heal objects that other members missed before stopping this one')]),
    act.command([MEMBER, 'may-stop'], {
      name: 'wait until this member can be stopped safely',
      timeoutMs: DRAIN_MS,
    }),
  ];
};

/** MinIO itself only heals a missed object when it is read, or after weeks. */
const healedCheck = (): Job<string> =>
  check('healed', {
    after: [],
    done: askHealed(),
    run: [heal('heal objects that a member missed while it was offline')],
  });

/**
 * Heals after restarts that happen outside an apply, such as boots and crashes. A scan covers all objects, so only one
 * member runs the timer, which checks each time whether a scan is due. MinIO keeps scans from different members
 * separate, so an apply may start another one meanwhile.
 */
const healTimer = (host: Host, peers: readonly Host[]): readonly Declared[] =>
  peers.length > 1 && host.name === peers[0]?.name
    ? [timer('minio-heal', { argv: [MEMBER, 'heal-missed'], calendar: '*:0/5', timeoutMs: SCAN_TIMEOUT_MS })]
    : [];

/** Runs MinIO, an S3-compatible object store that spreads objects over the drives of several hosts. */
export const minio = defineRole({
  name: 'minio',
  params,
  needs: {
    families: { debian: 'tested', rhel: 'untested' },
    cpus: 1,
    // MinIO allocates 2 GiB at startup.
    memory: '4GiB',
    disk: { path: '/var/lib/minio', size: '10GiB' },
    listens: [{ name: 's3', port: 9000, param: 'port', unit: 'minio.service', from: ['members'] }],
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
    startedPools: () => ask.file(STARTED_POOLS, { parse: ({ content }) => Number(content) || undefined }),
    release: askRelease,
    place: (context) => ask.file(formatOn(context), { parse: parseDrivePosition }),
    // Also checked on a host that joins a running cluster, because it may have its own data.
    found: () => ask.command(['sh', '-c', FIND, 'find'], { timeoutMs: FIND_MS, parse: readFound }),
  },
  decide: ({ params, peers, record, answers }): Decision => {
    refuseUnsupported(params, peers.length);
    const pools = poolsOf(params, peers);
    const desired = pools.map((pool) => ({ ...pool, endpoints: endpointsOf(pool, params.port, isAlone(pools)) }));
    const adopts = takeOver(peers, answers, pools, params);
    const decision = decide({ record, answers, wanted: { pools: desired } });
    // Check the parity after `decide`, because a changed pool is a more useful error than its reduced redundancy.
    const parity = lowestParity(params, pools);
    const isFormed = record?.formed === true;
    const refills = decideRefills(answers, pools, { parity, isFormed, allowDataLoss: params.allowDataLoss });
    refuseDowngrade(params, answers.release);
    return {
      ...decision,
      ...(adopts.length === 0 ? {} : { adopts }),
      ...(Object.keys(refills).length === 0 ? {} : { refills }),
      ...(isFormed && adopts.length > 0 ? { warnings: adopts.map(reinstallWarning) } : {}),
    };
  },
  // Stored in the site's record, so that they are enforced even if no member can be queried.
  frozen: ({ params, peers }) => {
    const pools = poolsOf(params, peers);
    const poolSettings = pools.flatMap((pool, index) => [
      [`drives of pool ${index + 1}`, [...endpointsOf(pool, params.port, isAlone(pools))]] as const,
      [`set size of pool ${index + 1}`, pool.setSize] as const,
    ]);
    return { ...Object.fromEntries(poolSettings), parity: parityOf(params, pools) };
  },
  stage: ({ params, host, peers, decided }) => [
    ...programs(params, false),
    ...(params.trialStart
      ? [...prerequisites(host, 'diffutils'), account(), trialStart(host, poolsOf(params, peers), params)]
      : []),
    ...permitRefill(host, params, decided),
  ],
  drain: (cluster) => (hasOthers(cluster) ? drainCommands(cluster) : []),
  data,
  resources: ({ params, host, peers, decided }) => {
    const pools = poolsOf(params, peers);
    const [server, ...others] = programs(params, true);
    const [authority, ...certificates] = tls(host, params);
    // The server opens this file with O_NOATIME, which open(2) only allows for its owner.
    const poolsFile = file(POOLS, { content: poolsText(pools, params), owner: ACCOUNT, mode: 0o440 });
    const shared = file(SHARED, { content: sharedText(params, pools) });
    const rootUser = file(ROOT_USER, { content: `${params.root.user}\n`, ...SERVER_READABLE });
    const rootPassword = file(ROOT_PASSWORD, { content: `${params.root.password}\n`, ...SERVER_READABLE });
    const daemon = unit('minio.service', { content: unitText(host, pools, params) });
    const restartOn = [server, authority, poolsFile, shared, rootUser, rootPassword, daemon];
    return [
      ...withSelinux(host, [scriptsContext()]),
      ...guards(host, pools, params),
      account(),
      server,
      ...others,
      ...peers.map(({ name, address }) => hostsEntry(name, { address })),
      ...[CONFIG_FOLDER, CERTIFICATES, `${CERTIFICATES}/CAs`].map((path) => directory(path)),
      authority,
      ...certificates,
      ...client(params),
      ...chownAdoptedDrives(host, pools, decided),
      ...drives(host, pools, params),
      directory('/usr/local/lib/rolecall'),
      file(MEMBER, { content: MEMBER_PROGRAM, mode: 0o755 }),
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
        // MinIO does not notice a file that is replaced by a rename, which is how certificates are renewed.
        reloadOn: certificates,
        reloadCommand: ['systemctl', 'kill', '--kill-who=main', '--signal=HUP', 'minio.service'],
      }),
      // Comes after the service, which is ready only once every pool is formatted.
      ...(pools.length > 1 ? [file(STARTED_POOLS, { content: `${pools.length}\n` })] : []),
      ...healTimer(host, peers),
    ];
  },
  probe: () => askClient(['ping', '--count', '1', ROOT_ALIAS], isAlive),
  clusterProbe: ({ params, peers }) => askWhole(params, peers),
  jobs: ({ params, peers }) => [...accessChecks(params), ...(peers.length > 1 ? [healedCheck()] : [])],
  recipes: { replace },
  cannot,
  outputs: ({ params, host }) => ({
    address: host.address,
    port: params.port,
    url: `https://${hostPort(host.address, params.port)}`,
  }),
  clusterOutputs: ({ params, peers }) => ({
    endpoints: peers.map(({ address }) => `https://${hostPort(address, params.port)}`),
    buckets: params.buckets.map(({ name }) => name),
  }),
});
