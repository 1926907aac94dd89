import { TYPE } from '../host/cql/format.ts';
import { BAD_CREDENTIALS, type Cell, type Page, type Query, ServerError } from '../host/cql/session.ts';

type Row = Readonly<Record<string, Cell>>;
type Replication = Readonly<Record<string, string>>;

export function int(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}
export const withLength = (bytes: Buffer | null): Buffer =>
  bytes === null ? int(-1) : Buffer.concat([int(bytes.length), bytes]);
const TEXT = { code: TYPE.varchar };
export const text = (value: string): Cell => ({ type: TEXT, bytes: Buffer.from(value) });
export const textRow = (row: Readonly<Record<string, string>>): Row =>
  Object.fromEntries(Object.entries(row).map(([column, value]) => [column, text(value)]));

function map(value: Replication): Cell {
  const entries = Object.entries(value);
  const parts = entries.flat().map((part) => withLength(Buffer.from(part)));
  return { type: { code: TYPE.map, info: [TEXT, TEXT] }, bytes: Buffer.concat([int(entries.length), ...parts]) };
}

export const replicas = (factor: number): Replication => ({
  class: 'org.apache.cassandra.locator.NetworkTopologyStrategy',
  dc1: `${factor}`,
});

/** One member's view of a cluster. It ignores WHERE clauses. contract.ts keeps it close to the real service. */
export class FakeCassandra {
  password = 'secret';
  /** The new replicas of system_auth are empty until they are repaired. */
  hasEmptyAuthReplicas = false;
  readonly queries: Query[] = [];
  readonly keyspaces = new Map<string, Replication>();
  readonly tables = new Map<string, readonly Row[]>([
    ['system.local', [textRow({ key: 'local', data_center: 'dc1', schema_version: '1' })]],
    ['system.peers', []],
    ['system_schema.dropped_columns', []],
  ]);

  logIn(user = 'admin', password = this.password): void {
    if (user !== 'admin' || password !== this.password || this.hasEmptyAuthReplicas)
      throw new ServerError('fake', `Provided username ${user} and/or password are incorrect`, BAD_CREDENTIALS);
  }

  handle(query: Query): Page {
    this.queries.push(query);
    const statement = query.statement.replaceAll('"', '');
    const [, columns, table] = /^SELECT (.+?) FROM (\S+)/.exec(statement) ?? [];
    if (columns && table) return this.#select(columns, table, query);
    const [, verb, keyspace, factor] = /^(CREATE|ALTER) KEYSPACE (\w+) .*'dc1': '(\d+)'/.exec(statement) ?? [];
    if (keyspace) {
      if (verb === 'CREATE' && this.keyspaces.has(keyspace)) throw new ServerError('fake', 'already exists', 0x2400);
      this.keyspaces.set(keyspace, replicas(Number(factor)));
      this.hasEmptyAuthReplicas ||= keyspace === 'system_auth';
    } else if (/^ALTER TABLE \S+ DROP /.test(statement)) {
      throw new ServerError('fake', 'Column was not found in table', 0x2200);
    } else if (!statement.startsWith('CREATE TABLE ')) {
      throw new ServerError('fake', 'no viable alternative', 0x2000);
    }
    return { rows: [], changedSchema: true };
  }

  #rowsOf(table: string): readonly Row[] {
    const rows = this.tables.get(table);
    if (rows !== undefined) return rows;
    if (table !== 'system_schema.keyspaces') throw new ServerError('fake', `table ${table} does not exist`, 0x2200);
    return [...this.keyspaces].map(([name, value]) => ({ keyspace_name: text(name), replication: map(value) }));
  }

  #select(columns: string, table: string, { pageSize = Infinity, pageState }: Query): Page {
    const all = this.#rowsOf(table);
    const start = pageState?.readInt32BE() ?? 0;
    const end = start + pageSize;
    const project = (row: Row) =>
      columns.endsWith('*')
        ? Object.values(row)
        : columns.split(', ').map((name) => row[name] ?? { type: TEXT, bytes: null });
    return { rows: all.slice(start, end).map(project), pageState: end < all.length ? int(end) : undefined };
  }
}
