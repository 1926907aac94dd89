import { open } from 'node:fs/promises';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { CLUSTER_TABLES, tableNames } from '../core/introspection.ts';
import type { Reader } from '../core/reader.ts';
import { pendingMigrations } from '../migrations.ts';
import { runMigrations } from '../postgres/migrate.ts';
import { SqliteEngine } from '../sqlite/engine.ts';
import { columnList, copyTables, quote, type Table, type TableAccess } from './copy-tables.ts';
import { SqliteTables } from './sqlite-tables.ts';

/** Creates the schema in an open transaction, and copies an up-to-date SQLite store into it. Returns the number of rows. */
export async function importTables(postgres: Reader, file: string): Promise<number> {
  await runMigrations(postgres.execute);
  using sqlite = new SqliteTables(file);
  const tables = await commonTables(sqlite, postgres);
  const rows = await copyTables(tables, sqlite, accessTo(postgres));
  const identities = await postgres.all<{ table_name: string; column_name: string }>(
    "SELECT table_name, column_name FROM information_schema.columns WHERE table_schema = current_schema() AND is_identity = 'YES'",
  );
  for (const { table_name: table, column_name: column } of identities)
    await postgres.run(
      `SELECT setval(pg_get_serial_sequence(?, ?), max(${quote(column)})) FROM ${quote(table)}`,
      quote(table),
      column,
    );
  for (const { name } of tables) await postgres.run(`ANALYZE ${quote(name)}`);
  return rows;
}

/** Copies the tables that an open transaction sees into a new SQLite store. Returns the number of rows. */
export async function exportTables(postgres: Reader, file: string): Promise<number> {
  const completed = await postgres.all<{ id: string }>('SELECT id FROM migration');
  if (pendingMigrations(completed.map(({ id }) => id)).length > 0) {
    throw new ControllerError('older_store', 'the database has the schema of an older release', {
      hint: 'Run this command with that release, or start a controller of this release once.',
    });
  }
  await new SqliteEngine(file).close();
  await using handle = await open(file, 'r+');
  using sqlite = new SqliteTables(file);
  sqlite.disableJournal();
  const rows = await copyTables(await commonTables(sqlite, postgres), accessTo(postgres), sqlite);
  sqlite.commit();
  await handle.sync();
  return rows;
}

/** Refuses to leave behind a table that someone has added by hand. */
async function commonTables(sqlite: SqliteTables, postgres: Reader): Promise<readonly Table[]> {
  const tables = sqlite.list();
  const expected = new Set([...tables.map(({ name }) => name), ...CLUSTER_TABLES]);
  const found = await tableNames(postgres);
  const other = [...expected, ...found].find((name) => expected.has(name) !== found.includes(name));
  if (other === undefined) return tables;
  throw new ControllerError(
    'unknown_table',
    `cannot copy the table "${other}": it is missing, or is not one of Rolecall's`,
    {
      hint: 'Move your own tables to another database or schema.',
    },
  );
}

const accessTo = (postgres: Reader): TableAccess => ({
  async *read(table) {
    await postgres.run(`DECLARE page NO SCROLL CURSOR FOR SELECT ${columnList(table)} FROM ${quote(table.name)}`);
    const fetch = (): Promise<object[]> => postgres.all(`FETCH ${table.pageSize} FROM page`);
    for (let rows = await fetch(); rows.length > 0; rows = await fetch()) yield rows.map((row) => Object.values(row));
    await postgres.run('CLOSE page');
  },
  clear: ({ name }) => postgres.run(`DELETE FROM ${quote(name)}`),
  insert(table, rows) {
    const placeholders = rows.map((row) => `(${row.map(() => '?')})`);
    return postgres.run(
      `INSERT INTO ${quote(table.name)} (${columnList(table)}) VALUES ${placeholders}`,
      ...rows.flat(),
    );
  },
});
