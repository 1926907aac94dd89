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
import { ENGINES, type Engine, renamer } from './engines.ts';
import type { Action, Query } from './host/types.ts';
import { declaredDatabases, declaredModules, pathOf } from './module-names.ts';
import { packagingOn } from './packaging.ts';
import type { Params } from './params.ts';
import {
  ACCOUNT,
  CONFIG,
  CONFIG_FOLDER,
  FOLDER,
  MEMBER_ASK,
  MEMBER_BACKUP,
  MEMBER_DATA,
  MEMBER_SETTINGS,
  MEMBER_START,
  PASSWORDS,
  SENTINEL_CONFIG,
  SENTINEL_USERS,
  TLS,
  USERS,
} from './paths.ts';
import {
  askScript,
  BACKLOG_CHECK_PROGRAM,
  backupScript,
  IS_ADOPTED_PROGRAM,
  MEMBER_PROGRAMS,
  PASSWORD_CHECK_PROGRAM,
  REPLICATED_PASSWORD_CHECK_PROGRAM,
  settingsCheckScript,
  startScript,
  usersCheckScript,
} from './programs.ts';
import { isRotating } from './rotation.ts';
import { sentinelUsers, users } from './users.ts';

export const HOUR_MS = 3_600_000;
/** Timeout for operations on the whole dataset, which may be large. */
export const DATA_MS = 24 * HOUR_MS;
/** The same ownership as in Debian's packages, because Redis and Sentinel rewrite these files. */
const ownedByServer = (engine: Engine) => ({ owner: engine, group: engine, mode: 0o640 });

/** Returns the command line for a task of the member program. */
export const task = (engine: Engine, name: Query | Action, ...args: readonly string[]): readonly string[] =>
  MEMBER_PROGRAMS[engine].argv(name, ...args);

/**
 * Declares the member's programs and settings. The passwords are validated first, so an invalid one fails before
 * any other change.
 */
export function memberProgram(host: Host, peers: readonly Host[], given: Settled): readonly Declared[] {
  const { engine } = given;
  const rename = renamer(engine);
  const checkPasswords = peers.length > 1 ? REPLICATED_PASSWORD_CHECK_PROGRAM : PASSWORD_CHECK_PROGRAM;
  return [
    file(rename(PASSWORDS), {
      content: passwords(given),
      mode: 0o600,
      validate: ['sh', '-c', checkPasswords, 'sh', '{}', rename(USERS)],
    }),
    directory(FOLDER),
    file(rename(MEMBER_SETTINGS), { content: memberSettings(host, peers, given) }),
    file(rename(MEMBER_ASK), { content: askScript(engine), mode: 0o755 }),
    ...MEMBER_PROGRAMS[engine].install({ settings: programSettings(host, peers, given) }),
    file(rename(MEMBER_BACKUP), { content: backupScript(engine), mode: 0o755 }),
    file(rename(MEMBER_START), { content: startScript(engine), mode: 0o755 }),
    file(rename(MEMBER_DATA), { content: packagingOn(host).scripts.data(engine), mode: 0o755 }),
  ];
}

/**
 * Prepares existing data before a host becomes a member: data that seeds the cluster is kept for the next start, and
 * other data is moved aside. Skipped on members, which have an ACL file.
 */
export function takeOver(engine: Engine, primary: string | undefined, restoring: string | undefined): Declared {
  const rename = renamer(engine);
  const mode = restoring !== undefined ? ['restore', restoring] : primary === undefined ? ['found'] : ['join', primary];
  return command(rename('adopt or initialise the Redis data'), {
    argv: [rename(MEMBER_DATA), 'take', ...mode],
    unless: [
      'sh',
      '-c',
      IS_ADOPTED_PROGRAM,
      'taken',
      rename(USERS),
      rename(CONFIG_FOLDER),
      rename(MEMBER_DATA),
      'taken',
      ...mode,
    ],
    timeoutMs: DATA_MS,
    onInterrupted: 'rerun',
  });
}

/** Declares the TLS certificate and CA file, which the servers reload when they change. */
export function redisTlsFiles(host: Host, { engine, tls, port, sentinel }: Params): readonly Declared[] {
  if (!tls) return [];
  const rename = renamer(engine);
  return [
    file(rename(TLS.authority), { content: servicesAuthority }),
    certificate(rename(TLS.certificate), {
      keyPath: rename(TLS.key),
      names: [host.name, host.address, 'localhost', '127.0.0.1'],
      usages: ['server', 'client'],
      from: 'controller',
      ports: [port, sentinel.port],
      group: rename(ACCOUNT),
      keyMode: 0o640,
    }),
  ];
}

/** Declares the TLS directory. */
export const redisTlsDirectory = ({ engine, tls }: Params): readonly Declared[] =>
  tls ? [directory(renamer(engine)(TLS.folder))] : [];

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
  const keys = Object.keys(settings).map((key) => key.split(' ')[0]);
  const program = settingsCheckScript(engine);
  return ['sh', '-c', program, 'try-settings', '{}', ...(keys.length === 0 ? [] : [keys.join(' ')])];
}

/** A server does not start if a rule names an unknown command, or if a user is listed twice. */
function validateUsers(given: Params): readonly string[] {
  const program = usersCheckScript(given.engine);
  return ['sh', '-c', program, 'try-users', '{}', ...(declaredModules(given) ?? [])];
}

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
  const rename = renamer(given.engine);
  const acl = file(rename(USERS), {
    content: users(given),
    ...(given.users.length > 0 && { validate: validateUsers(given) }),
    ...ownedByServer(given.engine),
  });
  const conf = file(rename(CONFIG), {
    seed: redisSeed(primary, given),
    keys: redisKeys(host, members, given),
    absentKeys: [...NO_USERS, ...ENGINES[given.engine].passwordAliases],
    validate: validateSettings(given),
    format: 'redis',
    ...ownedByServer(given.engine),
  });
  return [
    unit(rename('redis-server.service'), { dropIn: 'rolecall', content: rename(serverUnit(given)) }),
    unit(rename('redis-first-sync.service'), { content: rename(firstSyncUnit) }),
    unit(rename('redis-server.service'), { dropIn: 'rolecall-start', content: rename(startDropIn) }),
    // Declared here, so that all units share one reload of systemd.
    unit(rename('redis-sentinel.service'), { dropIn: 'rolecall', content: rename(retryingDropIn()) }),
    installStartGuards(),
    acl,
    conf,
    service(rename('redis-server'), {
      enabled: true,
      running: true,
      restartOn: isRotating(given) ? [] : [acl, conf],
      undoFailedRestart: { unlessChanged: irreversibleSettings(given) },
      ...(shown.length === 0 ? {} : { reloadOn: shown, reloadCommand: task(given.engine, 'read-certificates') }),
    }),
  ];
}

/** Configures and starts the member's sentinel. */
export function sentinel(
  { host, members, given, shown }: Member,
  { primary }: { readonly primary: string },
): readonly Declared[] {
  const rename = renamer(given.engine);
  const acl = file(rename(SENTINEL_USERS), { content: sentinelUsers(given), ...ownedByServer(given.engine) });
  const conf = file(rename(SENTINEL_CONFIG), {
    seed: sentinelSeed(primary, members, given),
    keys: sentinelKeys(host, given),
    format: 'redis',
    ...ownedByServer(given.engine),
  });
  // If only the sentinel's rules change, it loads them while it runs. A restart would cause a failover.
  const loadsUsers = given.users.length > 0 && !isRotating(given);
  const loadUsers = { argv: task(given.engine, 'ask', 'sentinel', 'acl', 'load'), runOn: [acl] };
  return [
    acl,
    conf,
    service(rename('redis-sentinel'), {
      enabled: true,
      running: true,
      restartOn: isRotating(given) ? [] : [loadsUsers ? `file:${rename(USERS)}` : acl, conf],
      // Sentinel only reads certificates at startup. A restart is safe, because the others keep monitoring and its
      // state is persisted.
      ...(shown.length === 0
        ? {}
        : { reloadOn: shown, reloadCommand: ['systemctl', 'try-restart', rename('redis-sentinel.service')] }),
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
