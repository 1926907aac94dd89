import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { digestOf, oldHashesIn } from '../host/old-hashes.ts';
import type { OnServer } from '../host/on-server.ts';
import { readEach } from '../host/read-each.ts';
import { account, literal, runSql } from '../mysql/client.ts';
import { type Account, accountOf, keyOf, type Login, readAccount } from './accounts.ts';
import { matchesHash, NATIVE, newHash, SHA2 } from './password.ts';
import type { MysqlUserParams } from './resource.ts';
import { overlapping, recordLock, shadowsOf, sqlAfterLock, sqlAfterUnlock, unpark } from './shadowing.ts';

export type MysqlUserState = OnServer<{
  readonly login: 'as declared' | 'another';
  readonly locked: boolean;
  /** The locked accounts that some of its clients match first. Never compared. */
  readonly blockedBy: readonly string[];
}>;

const SOCKET_PLUGINS = ['unix_socket', 'auth_socket'];
const oldHashes = oldHashesIn('/var/lib/rolecall-mysql-users');

const textOf = ({ plugin, hash }: Login): string => `${plugin}:${hash}`;
const decode = (hash: string): string => Buffer.from(hash, 'hex').toString('latin1');

function isDeclared(params: MysqlUserParams, { plugin, hash }: Login): boolean {
  if (params.password === undefined) return SOCKET_PLUGINS.includes(plugin);
  if ([NATIVE, SHA2, ...SOCKET_PLUGINS].includes(plugin)) return matchesHash(params.password, decode(hash));
  throw new ResourceError('unknown_state', `cannot check the password of ${keyOf(params)}, which uses ${plugin}`);
}

async function read(host: Host, params: MysqlUserParams): Promise<Observed<MysqlUserState>> {
  const found = await readAccount(host, params);
  if (found.is !== 'present') return found;
  const { connection, login, locked = false } = found.state;
  if (connection !== 'ok') return { is: 'present', state: { connection } };
  if (login === undefined) return { is: 'absent' };
  const blockedBy = shadowsOf(params, found.state as Account)
    .filter((other) => other.locked)
    .map(({ from }) => account(params.name, from));
  return {
    is: 'present',
    state: { connection, locked, blockedBy, login: isDeclared(params, login) ? 'as declared' : 'another' },
  };
}

function desiredLogin({ password }: MysqlUserParams, { isMariadb, login }: Account): Login {
  if (password === undefined) return { plugin: isMariadb ? 'unix_socket' : 'auth_socket', hash: '' };
  const plugin = isMariadb || login?.plugin === NATIVE ? NATIVE : SHA2;
  return { plugin, hash: Buffer.from(newHash(plugin, password), 'latin1').toString('hex') };
}

function loginSql({ name, from }: MysqlUserParams, current: Account, { plugin, hash }: Login): string {
  const value = current.isMariadb ? literal(decode(hash)) : `0x${hash}`;
  // Unlike ALTER USER, this keeps the account's other ways to log in, such as root's socket.
  if (current.isMariadb && plugin === NATIVE && current.login?.plugin === NATIVE && decode(hash).startsWith('*'))
    return `SET PASSWORD FOR ${account(name, from)} = ${value};`;
  const verb = current.login === undefined ? 'CREATE' : 'ALTER';
  return `${verb} USER ${account(name, from)} IDENTIFIED WITH ${plugin}${hash === '' ? '' : ` AS ${value}`};`;
}

const lockSql = ({ name, from }: MysqlUserParams, locked: boolean): string =>
  `ALTER USER IF EXISTS ${account(name, from)} ACCOUNT ${locked ? 'LOCK' : 'UNLOCK'};`;

/** Sets the lock, and the login unless it is undefined. */
async function change(
  host: Host,
  params: MysqlUserParams,
  current: Account,
  login: Login | undefined,
  locked: boolean,
): Promise<void> {
  if (current.isOwn && (locked || (login !== undefined && login.plugin !== current.login?.plugin))) {
    throw new ResourceError('bad_params', `Rolecall logs in as ${keyOf(params)}, and would lock itself out.`, {
      hint: 'Declare another account, or name an option file with another login in `server`.',
    });
  }
  const parking = await (locked ? sqlAfterLock : sqlAfterUnlock)(host, params, current);
  if (locked && !current.locked) await recordLock(host, params);
  if (login !== undefined && current.login !== undefined)
    await oldHashes.keep(host, keyOf(params), textOf(current.login));
  const sql = `${login === undefined ? '' : loginSql(params, current, login)}${lockSql(params, locked)}${parking}`;
  await runSql(host, `failed to change the account ${keyOf(params)}`, params, sql);
}

/** Returns a warning for each existing account that overlaps a new one, and has another password. */
async function checkShadows(host: Host, params: MysqlUserParams): Promise<readonly DiagnosticText[]> {
  const { name, password } = params;
  if (password === undefined) return [];
  const current = await accountOf(host, params);
  const shadows = shadowsOf(params, current);
  return overlapping(params, current)
    .filter(({ locked, login }) => !locked && !matchesHash(password, decode(login.hash)))
    .map((other) =>
      shadows.includes(other)
        ? diagnostic(
            'account_shadowed',
            `while ${name}@${other.from} exists, its clients match it first, and cannot use this password`,
          )
        : diagnostic('account_shadowed', `${name}@${other.from} still has another password`),
    );
}

async function previousLogin(host: Host, params: MysqlUserParams, digest: string): Promise<Login> {
  const [plugin, hash = ''] = (await oldHashes.find(host, keyOf(params), digest))?.split(':') ?? [];
  if (plugin !== undefined) return { plugin, hash };
  throw new ResourceError('no_prior', `the previous password of ${keyOf(params)} is gone. Set the secret again.`);
}

/** Manages accounts with the command-line client. */
export const mysqlUserProvider: Provider<MysqlUserParams, MysqlUserState> = {
  want: () => ({ connection: 'ok', login: 'as declared', locked: false }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) {
      const current = await unpark(host, params);
      const isSame = current.login !== undefined && isDeclared(params, current.login);
      await change(host, params, current, isSame ? undefined : desiredLogin(params, current), false);
    }
  },
  affects: async (host, { params, state, going, back }) =>
    state === undefined && !going && back === undefined ? checkShadows(host, params) : [],
  findings: ({ blockedBy = [] }) =>
    blockedBy.map((other) =>
      diagnostic('account_shadowed', `the locked account ${other} matches first, and shuts its clients out`),
    ),
  footprint: () => ({}),
  gone: ({ locked }) => locked === true,
  remove: async (host, params) => change(host, params, await accountOf(host, params), undefined, true),
  // An account is never dropped, so a missing account is recorded like a locked one.
  async capture(host, params) {
    const { login, locked } = await accountOf(host, params);
    return { state: { login: login === undefined || locked ? null : digestOf(textOf(login)) } };
  },
  async restore(host, params, { state: { login: digest } = {} }) {
    if (typeof digest !== 'string') return change(host, params, await accountOf(host, params), undefined, true);
    const current = await unpark(host, params);
    const isSame = current.login !== undefined && digestOf(textOf(current.login)) === digest;
    await change(host, params, current, isSame ? undefined : await previousLogin(host, params, digest), false);
  },
};
