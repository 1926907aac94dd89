import {
  type DatabaseConnection,
  DummyDriver,
  Kysely,
  PostgresAdapter,
  PostgresIntrospector,
  PostgresQueryCompiler,
  SqliteAdapter,
  SqliteIntrospector,
  SqliteQueryCompiler,
} from 'kysely';
import type { Tables } from '../tables/tables.ts';
import type { Dialect, Execute } from './engine.ts';

/** Read access to the store: either the `Database`, or a `Transaction`, which also sees its own writes. */
export class Reader {
  readonly dialect: Dialect;
  readonly execute: Execute;
  /** The query builder. Conditions are selected as 0 or 1 in both databases. */
  readonly query: Kysely<Tables>;

  constructor(dialect: Dialect, execute: Execute) {
    this.dialect = dialect;
    this.execute = execute;
    const isSqlite = dialect === 'sqlite';
    this.query = new Kysely({
      dialect: {
        createDriver: () => new ExecuteDriver(execute),
        createAdapter: () => (isSqlite ? new UnlockedSqliteAdapter() : new PostgresAdapter()),
        createQueryCompiler: () => (isSqlite ? new SqliteQueryCompiler() : new PostgresQueryCompiler()),
        createIntrospector: (kysely) => (isSqlite ? new SqliteIntrospector(kysely) : new PostgresIntrospector(kysely)),
      },
    });
  }

  /** Returns the rows of an untyped statement, such as a PRAGMA. Each `?` stands for one of the values. */
  async all<Row extends object>(sql: string, ...values: unknown[]): Promise<Row[]> {
    return (await this.#raw(sql, values)).rows as Row[];
  }

  /** Like `all`, but returns the first row, or undefined if there is none. */
  async get<Row extends object>(sql: string, ...values: unknown[]): Promise<Row | undefined> {
    return (await this.all<Row>(sql, ...values))[0];
  }

  /** Like `all`, but returns the number of changed rows. */
  async run(sql: string, ...values: unknown[]): Promise<number> {
    return (await this.#raw(sql, values)).changes;
  }

  #raw(sql: string, values: readonly unknown[]): ReturnType<Execute> {
    let count = 0;
    return this.execute(this.dialect === 'sqlite' ? sql : sql.replaceAll('?', () => `$${++count}`), values);
  }
}

/** The engine orders the statements. Kysely's own lock would take quadratic time for a query per host. */
class UnlockedSqliteAdapter extends SqliteAdapter {
  override get supportsMultipleConnections(): boolean {
    return true;
  }
}

/** Passes Kysely's statements to an engine, which manages the connections and transactions itself. */
class ExecuteDriver extends DummyDriver {
  readonly #connection: DatabaseConnection;

  constructor(execute: Execute) {
    super();
    this.#connection = {
      async executeQuery({ sql, parameters }) {
        const { rows, changes } = await execute(sql, parameters);
        return { rows: rows as never[], numAffectedRows: BigInt(changes) };
      },
      streamQuery() {
        throw new Error('the store does not support streaming. Read the rows in pages.');
      },
    };
  }

  override async acquireConnection(): Promise<DatabaseConnection> {
    return this.#connection;
  }

  override async beginTransaction(): Promise<void> {
    throw new Error('use commit() instead of a Kysely transaction.');
  }
}
