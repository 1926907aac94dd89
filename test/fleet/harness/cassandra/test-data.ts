import type { Fleet } from '../fleet.ts';
import { loginOf } from './client.ts';
import { CONSISTENCY, cqlConnection, type Login } from './cql-connection.ts';

const STATEMENT_MS = 30_000;
const ROWS = 300;
const DELETED = 10;
const READER: Login = { user: 'reader', password: 'a reader' };

/**
 * Writes data that a backup and restore could easily lose: rows with a single replica, deleted rows, a dropped column,
 * an index, and a role with its permissions.
 */
export async function writeKept(fleet: Fleet, host: string): Promise<void> {
  using client = await cqlConnection(fleet.host(host).address, await loginOf(fleet, host), STATEMENT_MS);
  const run = (statement: string, ...values: readonly string[]) => client.query(statement, values, CONSISTENCY.quorum);
  await run("CREATE KEYSPACE single WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}");
  await run('CREATE TABLE single.things (key text PRIMARY KEY, kind text, dropped text)');
  await run('CREATE INDEX things_by_kind ON single.things (kind)');
  for (let i = 0; i < ROWS; i++) {
    await run('INSERT INTO single.things (key, kind, dropped) VALUES (?, ?, ?)', `${i}`, i % 2 ? 'odd' : 'even', 'x');
  }
  for (let i = 0; i < DELETED; i++) await run('DELETE FROM single.things WHERE key = ?', `${i}`);
  await run('ALTER TABLE single.things DROP dropped');
  await run(`CREATE ROLE ${READER.user} WITH LOGIN = true AND PASSWORD = '${READER.password}'`);
  await run(`GRANT SELECT ON KEYSPACE single TO ${READER.user}`);
}

/** Logs in as the role that `writeKept` created, and counts all rows and the rows found through the index. */
export async function readKept(fleet: Fleet, host: string): Promise<readonly [rows: number, odd: number]> {
  using client = await cqlConnection(fleet.host(host).address, READER, STATEMENT_MS);
  const count = async (where: string) =>
    (await client.query(`SELECT key FROM single.things${where}`, [], CONSISTENCY.quorum)).length;
  return [await count(''), await count(" WHERE kind = 'odd'")];
}

/** The expected result of `readKept`. */
export const ALL_KEPT = [ROWS - DELETED, (ROWS - DELETED) / 2] as const;
