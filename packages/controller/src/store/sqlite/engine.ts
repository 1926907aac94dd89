import { DatabaseSync, type SQLInputValue, type StatementSync } from 'node:sqlite';
import { Database } from '../core/database.ts';
import { type Engine, type Execute, type Result, storeClosed } from '../core/engine.ts';
import { migrate } from './migrate.ts';

/** How long a statement waits for a brief lock held by another process, such as a backup or an SQLite shell. */
const BUSY_MS = 5_000;
/** The write-ahead log grows during a long read or a large transaction, and is truncated to this size afterwards. */
const MAX_IDLE_WAL_BYTES = 64 * 1024 ** 2;
const MAX_CACHED_STATEMENTS = 1_000;
/** Longer statements insert many rows, and seldom the same number twice. */
const MAX_CACHED_LENGTH = 2_000;

/** Opens or creates a database file, and runs pending migrations. */
export const openSqlite = async (file: string): Promise<Database> => Database.open(new SqliteEngine(file));

export class SqliteEngine implements Engine {
  readonly dialect = 'sqlite';
  readonly #sqlite: DatabaseSync;
  readonly #statements = new Map<string, { readonly statement: StatementSync; readonly hasRows: boolean }>();
  /** Reads share the connection, so they wait here while a transaction is open. */
  #blockedReads: (() => void)[] | undefined;

  constructor(file: string) {
    this.#sqlite = new DatabaseSync(file, { timeout: BUSY_MS });
    // Lets pruning shrink the file. It can only be set before the first page is written.
    if (this.#sqlite.prepare('PRAGMA page_count').get()?.page_count === 0)
      this.#sqlite.exec('PRAGMA auto_vacuum = INCREMENTAL');
    // With synchronous = NORMAL, a power failure can lose acknowledged rows.
    this.#sqlite.exec(`
      PRAGMA journal_size_limit = ${MAX_IDLE_WAL_BYTES};
      PRAGMA journal_mode = WAL;
      PRAGMA synchronous = FULL;
      PRAGMA foreign_keys = ON;
    `);
    try {
      migrate(this.#sqlite);
    } catch (error) {
      this.#sqlite.close();
      throw error;
    }
  }

  readonly read: Execute = (sql, parameters) => {
    const blocked = this.#blockedReads;
    if (blocked === undefined) return this.write(sql, parameters);
    return new Promise((resolve) => blocked.push(() => resolve(this.write(sql, parameters))));
  };

  readonly write: Execute = async (sql, parameters) => this.#execute(sql, parameters);

  async transact<T>(work: () => Promise<T>): Promise<T> {
    this.#execute('BEGIN IMMEDIATE', []);
    const blocked: (() => void)[] = [];
    this.#blockedReads = blocked;
    try {
      const result = await work();
      this.#execute('COMMIT', []);
      return result;
    } catch (error) {
      // SQLite may already have rolled back, for example if the disk is full.
      if (this.#sqlite.isOpen && this.#sqlite.isTransaction) this.#sqlite.exec('ROLLBACK');
      throw error;
    } finally {
      this.#blockedReads = undefined;
      for (const read of blocked) read();
    }
  }

  async close(): Promise<void> {
    this.#statements.clear();
    if (this.#sqlite.isOpen) this.#sqlite.close();
  }

  #execute(sql: string, parameters: readonly unknown[]): Result {
    if (!this.#sqlite.isOpen) throw storeClosed();
    const { statement, hasRows } = this.#statements.get(sql) ?? this.#prepare(sql);
    const values = parameters.map((value) => (Array.isArray(value) ? JSON.stringify(value) : value) as SQLInputValue);
    if (!hasRows) return { rows: [], changes: Number(statement.run(...values).changes) };
    const rows = statement.all(...values);
    return { rows, changes: rows.length };
  }

  #prepare(sql: string): { readonly statement: StatementSync; readonly hasRows: boolean } {
    const statement = this.#sqlite.prepare(sql);
    // Some pragmas have no columns, but do their work one step at a time.
    const prepared = { statement, hasRows: sql.startsWith('PRAGMA') || statement.columns().length > 0 };
    if (this.#statements.size >= MAX_CACHED_STATEMENTS) this.#statements.clear();
    if (sql.length <= MAX_CACHED_LENGTH) this.#statements.set(sql, prepared);
    return prepared;
  }
}
