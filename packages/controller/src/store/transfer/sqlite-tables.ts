import { DatabaseSync, type SQLInputValue } from 'node:sqlite';
import { setImmediate as nextTurn } from 'node:timers/promises';
import toposort from 'toposort';
import { columnList, quote, type Rows, type Table, type TableAccess } from './copy-tables.ts';

const PAGE_SIZE = 500;
/** A binary value can have several megabytes. */
const BINARY_PAGE_SIZE = 25;

/** Opens an SQLite store in one transaction, which is rolled back unless it is committed. */
export class SqliteTables implements TableAccess, Disposable {
  readonly #sqlite: DatabaseSync;

  constructor(file: string) {
    this.#sqlite = new DatabaseSync(file);
    this.#sqlite.exec('BEGIN');
  }

  /** Returns each table after those that it references. */
  list(): readonly Table[] {
    const names = this.#column("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'");
    const edges = names.flatMap((name) =>
      this.#column('SELECT "table" FROM pragma_foreign_key_list(?)', name).map((parent): [string, string] => [
        parent,
        name,
      ]),
    );
    return toposort.array([...names], edges).map((name) => ({
      name,
      columns: this.#column('SELECT name FROM pragma_table_info(?)', name),
      pageSize: this.#column('SELECT type FROM pragma_table_info(?)', name).includes('BLOB')
        ? BINARY_PAGE_SIZE
        : PAGE_SIZE,
    }));
  }

  async *read(table: Table): AsyncGenerator<Rows> {
    const select = this.#sqlite.prepare(`SELECT ${columnList(table)} FROM ${quote(table.name)}`);
    const page: unknown[][] = [];
    for (const row of select.iterate()) {
      if (page.push(Object.values(row)) < table.pageSize) continue;
      yield page.splice(0);
      // A leader that takes a backup must keep renewing its lease.
      await nextTurn();
    }
    if (page.length > 0) yield page;
  }

  async clear({ name }: Table): Promise<void> {
    this.#sqlite.exec(`DELETE FROM ${quote(name)}`);
  }

  async insert(table: Table, rows: Rows): Promise<void> {
    const insert = this.#sqlite.prepare(
      `INSERT INTO ${quote(table.name)} (${columnList(table)}) VALUES (${table.columns.map(() => '?')})`,
    );
    for (const row of rows) insert.run(...(row as SQLInputValue[]));
  }

  /** Skips the journal and syncs, which would block the event loop. The caller syncs the file, or discards it. */
  disableJournal(): void {
    this.#sqlite.exec('COMMIT; PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF; BEGIN');
  }

  commit(): void {
    this.#sqlite.exec('COMMIT');
  }

  [Symbol.dispose](): void {
    this.#sqlite.close();
  }

  #column(sql: string, ...values: string[]): readonly string[] {
    return this.#sqlite
      .prepare(sql)
      .all(...values)
      .map((row) => String(Object.values(row)[0]));
  }
}
