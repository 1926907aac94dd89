import {
  assert,
  certificate,
  command,
  type Declared,
  directory,
  file,
  type Host,
  installStartGuards,
  service,
  servicesAuthority,
  sysctl,
  unit,
} from '@rolecall/roles';
import {
  firstSyncUnit,
  memberSettings,
  NO_USERS,
  passwords,
  programSettings,
  redisKeys,
  redisSeed,
  retryingDropIn,
  type Settled,
  sentinelKeys,
  sentinelSeed,
  serverUnit,
  startDropIn,
} from './config.ts';
import { ENGINES, type Engine } from './engines.ts';
import { declaredDatabases, declaredModules, pathOf } from './module-names.ts';
import type { Params } from './params.ts';
import { FOLDER, pathsOf } from './paths.ts';
import {
  askScript,
  BACKLOG_CHECK_PROGRAM,
  dataScript,
  IS_ADOPTED_PROGRAM,
  IS_WRITABLE_PROGRAM,
  MAKE_WRITABLE_PROGRAM,
  MEMBER_PROGRAMS,
  PASSWORD_CHECK_PROGRAM,
  REPLICATED_PASSWORD_CHECK_PROGRAM,
  startScript,
  task,
} from './programs.ts';
import { isRotating } from './rotation.ts';
import { sentinelUsers, users } from './users.ts';

export const HOUR_MS = 3_600_000;
/** Timeout for operations on the whole dataset, which may be large. */
export const DATA_MS = 24 * HOUR_MS;
/** The same ownership as in Debian's packages, because Redis and Sentinel rewrite these files. */
const ownedByServer = (engine: Engine) => ({ owner: engine, group: engine, mode: 0o640 });

/**
 * Declares the member's programs and settings. The passwords are validated first, so an invalid one fails before
 * any other change.
 */
export function memberProgram(host: Host, peers: readonly Host[], given: Settled): readonly Declared[] {
  const { engine } = given;
  const paths = pathsOf(engine);
  const checkPasswords = peers.length > 1 ? REPLICATED_PASSWORD_CHECK_PROGRAM : PASSWORD_CHECK_PROGRAM;
  return [
    file(paths.passwords, {
      content: passwords(given),
      mode: 0o600,
      validate: ['sh', '-c', checkPasswords, 'sh', '{}', paths.users],
    }),
    directory(FOLDER),
    file(paths.memberSettings, { content: memberSettings(host, peers, given) }),
    file(paths.askScript, { content: askScript(engine), mode: 0o755 }),
    ...MEMBER_PROGRAMS[engine].install({ settings: programSettings(host, peers, given) }),
    file(paths.startScript, { content: startScript(engine), mode: 0o755 }),
    file(paths.dataScript, { content: dataScript(engine), mode: 0o755 }),
  ];
}

/**
 * Redis and Sentinel save their state by replacing files in this directory. On Debian, the package ENGINE-tools sets its
 * owner, so it belongs to root if only the server was purged and installed again. Any owner that lets them write is kept.
 */
export function repairConfigFolder(engine: Engine): Declared {
  const { configFolder, config, sentinelConfig } = pathsOf(engine);
  return command(`give ${configFolder} to the user ${engine}`, {
    argv: ['sh', '-c', MAKE_WRITABLE_PROGRAM, 'sh', configFolder, engine, engine, config, sentinelConfig],
    unless: ['sh', '-c', IS_WRITABLE_PROGRAM, 'sh', configFolder, engine],
    onInterrupted: 'rerun',
  });
}

/**
 * Prepares existing data before a host becomes a member: data that seeds the cluster is kept for the next start, and
 * other data is moved aside. Skipped on members, which have an ACL file.
 */
export function takeOver(engine: Engine, primary: string | undefined, restoring: string | undefined): Declared {
  const paths = pathsOf(engine);
  const mode = restoring !== undefined ? ['restore', restoring] : primary === undefined ? ['found'] : ['join', primary];
  return command(`adopt or initialise the ${ENGINES[engine].title} data`, {
    argv: task(engine, 'take', ...mode),
    unless: [
      'sh',
      '-c',
      IS_ADOPTED_PROGRAM,
      'taken',
      paths.users,
      paths.configFolder,
      ...task(engine, 'taken', ...mode),
    ],
    timeoutMs: DATA_MS,
    onInterrupted: 'rerun',
  });
}

/** Declares the TLS certificate and CA file, which the servers reload when they change. */
export function redisTlsFiles(host: Host, { engine, tls, port, sentinel }: Params): readonly Declared[] {
  if (!tls) return [];
  const paths = pathsOf(engine);
  return [
    file(paths.tls.authority, { content: servicesAuthority }),
    certificate(paths.tls.certificate, {
      keyPath: paths.tls.key,
      names: [host.name, host.address, 'localhost', '127.0.0.1'],
      usages: ['server', 'client'],
      from: 'controller',
      ports: [port, sentinel.port],
      group: engine,
      keyMode: 0o640,
    }),
  ];
}

/** Declares the TLS directory. */
export const redisTlsDirectory = ({ engine, tls }: Params): readonly Declared[] =>
  tls ? [directory(pathsOf(engine).tls.folder)] : [];

interface Member {
  readonly host: Host;
  /** Number of members. */
  readonly members: number;
  readonly given: Settled;
  /** TLS resources, which trigger a reload instead of a restart. */
  readonly shown: readonly Declared[];
}

/** Tries the site's settings on a throwaway server, so that a wrong one never reaches the file of a running member. */
function validateSettings({ engine, settings }: Params): readonly string[] {
  const keys = Object.keys(settings).map((key) => key.split(' ')[0] ?? key);
  return task(engine, 'try-settings', '{}', ...keys);
}

/** A server does not start if a rule names an unknown command, or if a user is listed twice. */
const validateUsers = (given: Params): readonly string[] =>
  task(given.engine, 'try-users', '{}', ...(declaredModules(given) ?? []));

/** An undo must not give revoked access back, or remove a module or database that may have keys by now. */
const irreversibleSettings = (given: Params): string[] => [
  ...given.users.map(({ name, may }) => `${name} ${may}`),
  ...(declaredModules(given) ?? []).map(pathOf),
  `databases ${declaredDatabases(given) ?? 'default'}`,
];

/** Configures and then starts the server. It starts as a primary if `primary` is undefined. */
export function server(
  { host, members, given, shown }: Member,
  { primary }: { readonly primary: string | undefined },
): readonly Declared[] {
  const { engine } = given;
  const paths = pathsOf(engine);
  const acl = file(paths.users, {
    content: users(given),
    ...(given.users.length > 0 && { validate: validateUsers(given) }),
    ...ownedByServer(engine),
  });
  const conf = file(paths.config, {
    seed: redisSeed(primary, given),
    keys: redisKeys(host, members, given),
    absentKeys: [...NO_USERS, ...ENGINES[engine].passwordAliases],
    validate: validateSettings(given),
    format: 'redis',
    ...ownedByServer(engine),
  });
  return [
    unit(`${engine}-server.service`, { dropIn: 'rolecall', content: serverUnit(given) }),
    unit(`${engine}-first-sync.service`, { content: firstSyncUnit(engine) }),
    unit(`${engine}-server.service`, { dropIn: 'rolecall-start', content: startDropIn(engine) }),
    // Declared here, so that all units share one reload of systemd.
    unit(`${engine}-sentinel.service`, { dropIn: 'rolecall', content: retryingDropIn(engine) }),
    installStartGuards(),
    acl,
    conf,
    service(`${engine}-server`, {
      enabled: true,
      running: true,
      restartOn: isRotating(given) ? [] : [acl, conf],
      undoFailedRestart: { unlessChanged: irreversibleSettings(given) },
      ...(shown.length === 0 ? {} : { reloadOn: shown, reloadCommand: task(engine, 'read-certificates') }),
    }),
  ];
}

/** Configures and starts the member's sentinel. */
export function sentinel(
  { host, members, given, shown }: Member,
  { primary }: { readonly primary: string },
): readonly Declared[] {
  const { engine } = given;
  const paths = pathsOf(engine);
  const acl = file(paths.sentinelUsers, { content: sentinelUsers(given), ...ownedByServer(engine) });
  const conf = file(paths.sentinelConfig, {
    seed: sentinelSeed(primary, members, given),
    keys: sentinelKeys(host, given),
    format: 'redis',
    ...ownedByServer(engine),
  });
  // If only the sentinel's rules change, it loads them while it runs. A restart would cause a failover.
  const loadsUsers = given.users.length > 0 && !isRotating(given);
  const loadUsers = { argv: task(engine, 'ask', 'sentinel', 'acl', 'load'), runOn: [acl] };
  return [
    acl,
    conf,
    service(`${engine}-sentinel`, {
      enabled: true,
      running: true,
      restartOn: isRotating(given) ? [] : [loadsUsers ? `file:${paths.users}` : acl, conf],
      // Sentinel only reads certificates at startup. A restart is safe, because the others keep monitoring and its
      // state is persisted.
      ...(shown.length === 0
        ? {}
        : { reloadOn: shown, reloadCommand: ['systemctl', 'try-restart', `${engine}-sentinel.service`] }),
    }),
    ...(loadsUsers ? [command("load the sentinel's users", { ...loadUsers, onInterrupted: 'rerun' })] : []),
  ];
}

/** Redis's default `tcp-backlog`. */
const BACKLOG = 511;

/** Declares the kernel settings that Redis needs. Redis disables transparent huge pages for itself. */
export const kernel = (): readonly Declared[] => [
  // Without this, forking for a snapshot fails if free memory is less than the dataset size.
  sysctl('vm.overcommit_memory', { value: '1' }),
  assert("the kernel's listen backlog is large enough for Redis", {
    command: ['sh', '-c', BACKLOG_CHECK_PROGRAM, 'backlog', String(BACKLOG)],
    hint: `Set net.core.somaxconn to at least ${BACKLOG}. Otherwise, clients that open many connections at once are refused.`,
  }),
];
