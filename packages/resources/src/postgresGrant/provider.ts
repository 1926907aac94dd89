import type { Host } from '../contract/host.ts';
import type { Provider } from '../contract/provider.ts';
import type { OnServer } from '../host/on-server.ts';
import { readEach } from '../host/read-each.ts';
import { readRow, requireReached, runSql } from '../postgres/psql.ts';
import type { PostgresGrantParams } from './resource.ts';
import { targetsQuery } from './targets.ts';

/** The numbers of objects with and without the privilege. Both are 0 if the user owns them all. */
interface Grant {
  readonly granted: number;
  readonly missing: number;
}

const read = (host: Host, params: PostgresGrantParams) =>
  readRow<Grant>(
    host,
    params,
    `SELECT count(*) FILTER (WHERE granted) AS granted, count(*) FILTER (WHERE NOT granted) AS missing
     FROM (${targetsQuery(params)}) AS targets HAVING bool_or(granted) IS NOT FALSE`,
  );

const execute = (host: Host, params: PostgresGrantParams, column: 'granting' | 'revoking'): Promise<void> =>
  runSql(
    host,
    `failed to change the privileges of ${params.user}`,
    params,
    `BEGIN; SELECT ${column} FROM (${targetsQuery(params)}) AS targets
     WHERE granted = ${column === 'revoking'} \\gexec\nCOMMIT;`,
  );

async function revoke(host: Host, params: PostgresGrantParams): Promise<void> {
  if (requireReached(await read(host, params)) !== undefined) await execute(host, params, 'revoking');
}

/** Manages privileges with psql. */
export const postgresGrantProvider: Provider<PostgresGrantParams, OnServer<Grant>> = {
  want: () => ({ connection: 'ok', missing: 0 }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await execute(host, params, 'granting');
  },
  footprint: () => ({}),
  gone: ({ granted }) => granted === 0,
  remove: revoke,
  async capture(host, params) {
    const state = requireReached(await read(host, params));
    return { state: { granted: state === undefined ? null : state.missing === 0 ? 'all' : 'some' } };
  },
  keptByUndo: ({ state }) => (state?.granted === 'some' ? 'the user already had it on some objects' : undefined),
  restore: (host, params, { state }) =>
    state?.granted === null ? revoke(host, params) : execute(host, params, 'granting'),
};
