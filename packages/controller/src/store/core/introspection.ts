import type { Reader } from './reader.ts';

const TABLE_NAMES = {
  sqlite: "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%' ORDER BY name",
  postgres: 'SELECT tablename AS name FROM pg_tables WHERE schemaname = current_schema() ORDER BY name',
};

const PRIMARY_KEY = {
  sqlite: 'SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk',
  postgres: `SELECT attname AS name FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = ANY(indkey)
    WHERE indrelid = quote_ident(?)::regclass AND indisprimary ORDER BY array_position(indkey, attnum)`,
};

export const tableNames = async (reader: Reader): Promise<readonly string[]> =>
  (await reader.all<{ name: string }>(TABLE_NAMES[reader.dialect])).map(({ name }) => name);

/** Returns the columns of a table's primary key in order. Empty if it has none. */
export const primaryKeyOf = async (reader: Reader, table: string): Promise<readonly string[]> =>
  (await reader.all<{ name: string }>(PRIMARY_KEY[reader.dialect], table)).map(({ name }) => name);

/** The tables that controllers use to share a PostgreSQL database. SQLite doesn't have them. */
export const CLUSTER_TABLES: readonly string[] = [
  'leader_lease',
  'write_fence',
  'controller',
  'key_file',
  'blob_file',
  'blob_chunk',
];
