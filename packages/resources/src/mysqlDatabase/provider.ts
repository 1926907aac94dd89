import { diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Provider } from '../contract/provider.ts';
import type { OnServer } from '../host/on-server.ts';
import { readEach } from '../host/read-each.ts';
import { identifier, literal, readRows, requireReached, runSql } from '../mysql/client.ts';
import type { MysqlDatabaseParams } from './resource.ts';

interface Database {
  readonly characterSet: string;
  readonly collation: string;
}

/** Older servers print utf8 for utf8mb3. */
const fullName = (name = ''): string => name.replace(/^utf8(?=_|$)/, 'utf8mb3');

const read = (host: Host, params: MysqlDatabaseParams) =>
  readRows<Database>(
    host,
    params,
    `SELECT default_character_set_name, default_collation_name FROM information_schema.schemata
     WHERE schema_name = ${literal(params.name)};`,
    ([row]) => row && { characterSet: fullName(row[0]), collation: fullName(row[1]) },
  );

async function write(host: Host, params: MysqlDatabaseParams): Promise<void> {
  const { name, characterSet, collation } = params;
  const exists = requireReached(await read(host, params)) !== undefined;
  const options = `${characterSet ? ` CHARACTER SET ${characterSet}` : ''}${collation ? ` COLLATE ${collation}` : ''}`;
  if (exists && options === '') return;
  const sql = `${exists ? 'ALTER' : 'CREATE'} DATABASE ${identifier(name)}${options};`;
  await runSql(host, `failed to set up the database ${name}`, params, sql);
}

/** Manages databases with the command-line client. */
export const mysqlDatabaseProvider: Provider<MysqlDatabaseParams, OnServer<Database>> = {
  holdsData: true,
  keptIfOmitted: ['characterSet', 'collation'],
  want: ({ characterSet, collation }) => ({
    connection: 'ok',
    ...(characterSet && { characterSet }),
    ...(collation && { collation }),
  }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  async affects(host, { params, state, going }) {
    if (going || state?.collation === undefined) return [];
    const query = `SELECT 1 FROM information_schema.tables WHERE table_schema = ${literal(params.name)} LIMIT 1;`;
    const hasTables = requireReached(await readRows(host, params, query, ([row]) => row && {})) !== undefined;
    return hasTables
      ? [diagnostic('tables_not_changed', 'existing tables keep their character set and collation')]
      : [];
  },
  footprint: () => ({}),
  remove: (host, params) =>
    runSql(host, `failed to drop ${params.name}`, params, `DROP DATABASE IF EXISTS ${identifier(params.name)};`),
  capture: async (host, params) => ({
    state: { collation: requireReached(await read(host, params))?.collation ?? null },
  }),
  keptByUndo: ({ state }) => (state?.collation === null ? 'it may hold data' : undefined),
  async restore(host, params, { state: { collation } = {} }) {
    if (typeof collation !== 'string') return;
    if (requireReached(await read(host, params)) === undefined)
      throw new ResourceError('no_prior', `the database ${params.name} was dropped. Restore it from a backup.`);
    await write(host, { ...params, characterSet: undefined, collation });
  },
};
