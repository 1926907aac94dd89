import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { lastLines, succeeded } from '../host/checked.ts';
import { digestOf, oldHashesIn } from '../host/old-hashes.ts';
import type { OnServer } from '../host/on-server.ts';
import { readEach } from '../host/read-each.ts';
import { identifier, literal, logIn, readRow, requireReached, runSql } from '../postgres/psql.ts';
import { matchesHash, scramHash } from './password.ts';
import type { PostgresUserParams } from './resource.ts';

const KEYWORDS = { login: 'LOGIN', superuser: 'SUPERUSER', createDatabases: 'CREATEDB', replication: 'REPLICATION' };
type Attribute = keyof typeof KEYWORDS;
const ATTRIBUTES = Object.keys(KEYWORDS) as readonly Attribute[];

const oldHashes = oldHashesIn('/var/lib/rolecall-postgres-users');

type Attributes = Readonly<Record<Attribute, boolean>>;
export type PostgresUserState = OnServer<Attributes & { readonly password: 'as declared' | 'another' }>;

const readAttributes = (host: Host, params: PostgresUserParams) =>
  readRow<Attributes & { readonly seesHashes: boolean }>(
    host,
    params,
    `SELECT rolcanlogin AS login, rolsuper AS superuser, rolcreatedb AS "createDatabases", rolreplication AS replication,
       has_table_privilege('pg_authid', 'SELECT') AS "seesHashes" FROM pg_roles WHERE rolname = ${literal(params.name)}`,
  );

/** Returns '' for a user without a password. Only an administrator who `seesHashes` may call this. */
async function hashOf(host: Host, params: PostgresUserParams): Promise<string> {
  const query = `SELECT rolpassword AS hash FROM pg_authid WHERE rolname = ${literal(params.name)}`;
  return requireReached(await readRow<{ readonly hash: string | null }>(host, params, query))?.hash ?? '';
}

async function hasPassword(host: Host, params: PostgresUserParams, password: string, seesHashes: boolean) {
  const { name } = params;
  if (seesHashes) return matchesHash(name, password, await hashOf(host, params));
  const completed = await logIn(host, params, name, password);
  const reason = lastLines(completed).join(' ');
  // The server gives these two errors only after it has accepted the password.
  if (succeeded(completed) || /permission denied for database|not permitted to log in/.test(reason)) return true;
  if (reason.includes('password authentication failed')) return false;
  throw new ResourceError('unknown_state', `cannot check the password of ${name}: ${reason}`);
}

async function read(host: Host, params: PostgresUserParams): Promise<Observed<PostgresUserState>> {
  const found = await readAttributes(host, params);
  if (found.is !== 'present') return found;
  const { seesHashes, ...state } = found.state;
  if (params.password === undefined || seesHashes === undefined) return { is: 'present', state };
  const matches = await hasPassword(host, params, params.password, seesHashes);
  return { is: 'present', state: { ...state, password: matches ? 'as declared' : 'another' } };
}

async function write(host: Host, params: PostgresUserParams): Promise<void> {
  const { name, password } = params;
  const state = requireReached(await read(host, params));
  // Only a superuser may even mention some attributes, so unchanged ones are omitted.
  const options = ATTRIBUTES.flatMap((attribute) => {
    const desired = params[attribute];
    const isSame = desired === undefined || desired === (state?.[attribute] ?? false);
    return isSame ? [] : `${desired ? '' : 'NO'}${KEYWORDS[attribute]}`;
  });
  if (password !== undefined && state?.password !== 'as declared') {
    const seesHashes = requireReached(await readAttributes(host, params))?.seesHashes;
    if (seesHashes) await oldHashes.keep(host, name, await hashOf(host, params));
    options.push(`PASSWORD '${scramHash(password)}'`);
  }
  const sql = `${state === undefined ? 'CREATE' : 'ALTER'} ROLE ${identifier(name)} ${options.join(' ')};`;
  await runSql(host, `failed to set up the PostgreSQL user ${name}`, params, sql);
}

const attributesIn = (source: Partial<Record<Attribute, unknown>>): Partial<Attributes> =>
  Object.fromEntries(ATTRIBUTES.flatMap((name) => (typeof source[name] === 'boolean' ? [[name, source[name]]] : [])));

async function restorePassword(host: Host, params: PostgresUserParams, digest: string): Promise<void> {
  const { name } = params;
  if (digest === digestOf(await hashOf(host, params))) return;
  const hash = digest === digestOf('') ? '' : await oldHashes.find(host, name, digest);
  if (hash === undefined) {
    throw new ResourceError('no_prior', `the previous password of ${name} is no longer kept. Set the secret again.`);
  }
  const sql = `ALTER ROLE ${identifier(name)} PASSWORD ${hash === '' ? 'NULL' : literal(hash)};`;
  await runSql(host, `failed to restore the password of ${name}`, params, sql);
}

/** Manages roles with psql. */
export const postgresUserProvider: Provider<PostgresUserParams, PostgresUserState> = {
  holdsData: true,
  want: (params) => ({
    connection: 'ok',
    ...attributesIn(params),
    ...(params.password !== undefined && { password: 'as declared' }),
  }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  footprint: () => ({}),
  remove: (host, params) =>
    runSql(host, `failed to drop the user ${params.name}`, params, `DROP ROLE IF EXISTS ${identifier(params.name)};`),
  async capture(host, params) {
    const state = requireReached(await readAttributes(host, params));
    if (state === undefined) return { state: { login: null } };
    const password = state.seesHashes ? { password: digestOf(await hashOf(host, params)) } : {};
    return { state: { ...attributesIn(state), ...password } };
  },
  async unsaved(host, { params, state }) {
    if (state?.password !== 'another') return undefined;
    return requireReached(await readAttributes(host, params))?.seesHashes ? undefined : 'the previous password';
  },
  keptByUndo: ({ state }) => (state?.login === null ? 'it may own data' : undefined),
  async restore(host, { password: _, ...params }, { state = {} }) {
    await write(host, { ...params, ...attributesIn(state) });
    if (typeof state.password === 'string') await restorePassword(host, params, state.password);
  },
};
