import type { Host } from '../contract/host.ts';
import type { Provider } from '../contract/provider.ts';
import type { OnServer } from '../host/on-server.ts';
import { readEach } from '../host/read-each.ts';
import { identifier, literal, readRow, requireReached, runSql } from '../postgres/psql.ts';
import type { PostgresExtensionParams } from './resource.ts';

interface Extension {
  readonly version: string;
}

const read = (host: Host, params: PostgresExtensionParams) =>
  readRow<Extension>(
    host,
    params,
    `SELECT extversion AS version FROM pg_extension WHERE extname = ${literal(params.name)}`,
  );

async function write(host: Host, params: PostgresExtensionParams): Promise<void> {
  const { name, database, version } = params;
  const exists = requireReached(await read(host, params)) !== undefined;
  if (exists && version === undefined) return;
  const statement = `${exists ? 'ALTER' : 'CREATE'} EXTENSION ${identifier(name)}`;
  const target = version === undefined ? '' : ` ${exists ? 'UPDATE TO' : 'VERSION'} ${literal(version)}`;
  const sql = `SET search_path = public; ${statement}${target};`;
  await runSql(host, `failed to set up the extension ${name} in ${database}`, params, sql);
}

/** Manages extensions with psql. */
export const postgresExtensionProvider: Provider<PostgresExtensionParams, OnServer<Extension>> = {
  holdsData: true,
  want: ({ version }) => ({ connection: 'ok', ...(version && { version }) }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  footprint: () => ({}),
  async remove(host, params) {
    if (requireReached(await read(host, params)) === undefined) return;
    await runSql(host, `failed to drop ${params.name}`, params, `DROP EXTENSION ${identifier(params.name)};`);
  },
  capture: async (host, params) => ({ state: { version: requireReached(await read(host, params))?.version ?? null } }),
  keptByUndo: () => 'extensions may hold data, and cannot be downgraded',
  async restore() {},
};
