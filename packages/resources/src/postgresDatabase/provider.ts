import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Provider } from '../contract/provider.ts';
import type { OnServer } from '../host/on-server.ts';
import { readEach } from '../host/read-each.ts';
import { identifier, literal, readRow, requireReached, runSql } from '../postgres/psql.ts';
import type { PostgresDatabaseParams } from './resource.ts';

interface Database {
  readonly owner: string;
  readonly encoding: string;
  readonly locale: string;
}

const read = (host: Host, params: PostgresDatabaseParams) =>
  readRow<Database>(
    host,
    params,
    `SELECT pg_get_userbyid(datdba) AS owner, pg_encoding_to_char(encoding) AS encoding, datcollate AS locale
     FROM pg_database WHERE datname = ${literal(params.name)}`,
  );

function refuseRecreation(params: PostgresDatabaseParams, state: Partial<Database>): void {
  for (const property of ['encoding', 'locale'] as const) {
    const [desired, actual] = [params[property], state[property]];
    if (desired === undefined || actual === undefined || desired === actual) continue;
    throw new ResourceError('immutable', `the database ${params.name} has the ${property} ${actual}, not ${desired}.`, {
      hint: 'Change the site to match, or move the data into a new database with pg_dump.',
    });
  }
}

function refuseNewOwner({ name, owner, changeOwner }: PostgresDatabaseParams, state: Partial<Database>): void {
  if (changeOwner !== false || owner === undefined || state.owner === undefined || owner === state.owner) return;
  throw new ResourceError('immutable', `the database ${name} belongs to ${state.owner}, not ${owner}.`, {
    hint: `A new owner could not read its tables. Keep the owner with \`owner: '${state.owner}'\`, or hand over the database and its tables with psql first.`,
  });
}

function refuseUnsafeChange(params: PostgresDatabaseParams, state: Partial<Database>): void {
  refuseRecreation(params, state);
  refuseNewOwner(params, state);
}

function createSql({ name, owner, encoding, locale }: PostgresDatabaseParams): string {
  const options = [
    owner && `OWNER ${identifier(owner)}`,
    (encoding ?? locale) && 'TEMPLATE template0',
    encoding && `ENCODING ${literal(encoding)}`,
    locale && `LC_COLLATE ${literal(locale)} LC_CTYPE ${literal(locale)}`,
  ];
  return `CREATE DATABASE ${identifier(name)} ${options.filter(Boolean).join(' ')};`;
}

async function create(host: Host, params: PostgresDatabaseParams): Promise<void> {
  const { name, locale } = params;
  // The C library reads the list of locales only once in each process.
  const hint =
    locale && `If the server does not know ${locale}, generate that locale on its host, and then restart PostgreSQL.`;
  await runSql(host, `failed to create the database ${name}`, params, createSql(params), hint);
}

/** Warns if a new owner, who may not exist yet, cannot read some tables. */
async function checkAccess(
  host: Host,
  { name, server }: PostgresDatabaseParams,
  owner: string,
): Promise<readonly DiagnosticText[]> {
  const found = await readRow<{ readonly example: string }>(
    host,
    { server, database: name },
    `SELECT relid::regclass AS example FROM pg_stat_user_tables WHERE NOT EXISTS (
       SELECT FROM pg_roles WHERE rolname = ${literal(owner)} AND has_table_privilege(oid, relid, 'SELECT')) LIMIT 1`,
  );
  if (found.is !== 'present') return [];
  const { example, connection } = found.state;
  if (example === undefined)
    return [diagnostic('check_skipped', `the access of ${owner} to the tables could not be checked: ${connection}`)];
  return [
    diagnostic(
      'tables_not_changed',
      `${owner} will own ${name}, but cannot read tables such as ${example}`,
      'hand them over with ALTER TABLE … OWNER TO',
    ),
  ];
}

async function write(host: Host, params: PostgresDatabaseParams): Promise<void> {
  const { name, owner } = params;
  const state = requireReached(await read(host, params));
  if (state === undefined) return create(host, params);
  refuseUnsafeChange(params, state);
  if (owner === undefined || owner === state.owner) return;
  const sql = `ALTER DATABASE ${identifier(name)} OWNER TO ${identifier(owner)};`;
  await runSql(host, `failed to change the owner of the database ${name}`, params, sql);
}

/** Manages databases with psql. */
export const postgresDatabaseProvider: Provider<PostgresDatabaseParams, OnServer<Database>> = {
  holdsData: true,
  keptIfOmitted: ['owner', 'encoding', 'locale'],
  want: ({ owner, encoding, locale }) => ({
    connection: 'ok',
    ...(owner && { owner }),
    ...(encoding && { encoding }),
    ...(locale && { locale }),
  }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  async affects(host, { params, state, going, back }) {
    const { owner, changeOwner = true } = params;
    if (going || back !== undefined || !changeOwner || owner === undefined) return [];
    return (state?.owner ?? owner) === owner ? [] : checkAccess(host, params, owner);
  },
  async foresee(_, { params, found }) {
    if (found.is === 'present') refuseUnsafeChange(params, found.state);
  },
  footprint: () => ({}),
  remove: (host, params) =>
    runSql(host, `failed to drop ${params.name}`, params, `DROP DATABASE IF EXISTS ${identifier(params.name)};`),
  capture: async (host, params) => ({ state: { owner: requireReached(await read(host, params))?.owner ?? null } }),
  keptByUndo: ({ state }) => (state?.owner === null ? 'it may hold data' : undefined),
  async restore(host, params, { state: { owner } = {} }) {
    if (typeof owner !== 'string') return;
    if (requireReached(await read(host, params)) === undefined)
      throw new ResourceError('no_prior', `the database ${params.name} was dropped. Restore it from a backup.`);
    await write(host, { ...params, owner, changeOwner: true });
  },
};
