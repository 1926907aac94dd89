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
    throw new ResourceError('immutable', `The database ${params.name} has the ${property} ${actual}, not ${desired}.`, {
      hint: 'Change the site to match, or move the data into a new database with pg_dump.',
    });
  }
}

function refuseNewOwner({ name, owner, changeOwner }: PostgresDatabaseParams, state: Partial<Database>): void {
  if (changeOwner !== false || owner === undefined || state.owner === undefined || owner === state.owner) return;
  throw new ResourceError('immutable', `The database ${name} belongs to ${state.owner}, not ${owner}.`, {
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

async function write(host: Host, params: PostgresDatabaseParams): Promise<void> {
  const { name, owner } = params;
  const what = `Failed to set up the database ${name}`;
  const state = requireReached(await read(host, params));
  if (state === undefined) return runSql(host, what, params, createSql(params));
  refuseUnsafeChange(params, state);
  if (owner === undefined || owner === state.owner) return;
  await runSql(host, what, params, `ALTER DATABASE ${identifier(name)} OWNER TO ${identifier(owner)};`);
}

/** Manages databases with psql. */
export const postgresDatabaseProvider: Provider<PostgresDatabaseParams, OnServer<Database>> = {
  holdsData: true,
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
  async foresee(_, { params, found }) {
    if (found.is === 'present') refuseUnsafeChange(params, found.state);
  },
  footprint: () => ({ paths: [] }),
  remove: (host, params) =>
    runSql(host, `Failed to drop ${params.name}`, params, `DROP DATABASE IF EXISTS ${identifier(params.name)};`),
  capture: async (host, params) => ({ state: { owner: requireReached(await read(host, params))?.owner ?? null } }),
  keptByUndo: ({ state }) => (state?.owner === null ? 'it may hold data' : undefined),
  async restore(host, params, { state: { owner } = {} }) {
    if (typeof owner !== 'string') return;
    if (requireReached(await read(host, params)) !== undefined)
      return write(host, { ...params, owner, changeOwner: true });
    throw new ResourceError('no_prior', `The database ${params.name} was dropped. Restore it from a backup.`);
  },
};
