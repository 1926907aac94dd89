import type { Fleet } from '../fleet.ts';
import type { KeyValue } from '../load.ts';
import { CONSISTENCY, type CqlConnection, cqlConnection, type Login } from './cql-connection.ts';

/** Timeout per member. The client then tries the next member, as drivers do for idempotent statements. */
const ATTEMPT_MS = 2_000;
/**
 * Timeout per operation. Cassandra's own write timeout is 2 s, and it detects a stopped member within a few seconds.
 */
const OPERATION_MS = 10_000;
/** Counting reads all rows in one query. The server's own timeout for that is 10 s. */
const COUNT_MS = 30_000;
/** A schema change must not be retried on a second member, which would create two tables with the same name. */
const SCHEMA_MS = 30_000;

/**
 * A client that reads and writes at QUORUM and fails over between members. It uses its own table in the example's
 * keyspace.
 */
export interface CassandraClient extends KeyValue, Disposable {
  /** Counts the keys that start with `prefix`. */
  count(prefix: string): Promise<number>;
}

/** Reads the superuser's credentials from a host. */
export async function loginOf(fleet: Fleet, host: string): Promise<Login> {
  const text = await fleet.host(host).readFile('/etc/cassandra/login');
  const field = (name: string) => new RegExp(`^${name} (.*)$`, 'm').exec(text)?.[1] ?? '';
  return { user: field('user'), password: field('password') };
}

/** Connects a client and creates its table if necessary. */
export async function cassandraClient(fleet: Fleet, hosts: readonly string[], given?: Login): Promise<CassandraClient> {
  const login = given ?? (await loginOf(fleet, hosts[0] ?? ''));
  const addresses = hosts.map((name) => fleet.host(name).address);
  let next = 0;
  let connection: CqlConnection | undefined;
  let attemptTimeoutMs = ATTEMPT_MS;
  const queryWithRetry = async (
    limits: { readonly attemptMs: number; readonly operationMs: number },
    statement: string,
    values: readonly string[],
  ): Promise<readonly (readonly string[])[]> => {
    const deadline = performance.now() + limits.operationMs;
    if (attemptTimeoutMs !== limits.attemptMs) {
      connection?.[Symbol.dispose]();
      connection = undefined;
      attemptTimeoutMs = limits.attemptMs;
    }
    for (;;) {
      try {
        connection ??= await cqlConnection(addresses[next % addresses.length] ?? '', login, attemptTimeoutMs);
        return await connection.query(statement, values, CONSISTENCY.quorum);
      } catch (error) {
        connection?.[Symbol.dispose]();
        connection = undefined;
        next += 1;
        if (performance.now() > deadline) throw error;
        await new Promise((resolve) => setTimeout(resolve, 50));
      }
    }
  };
  const query = (statement: string, ...values: readonly string[]) =>
    queryWithRetry({ attemptMs: ATTEMPT_MS, operationMs: OPERATION_MS }, statement, values);
  const queryAll = (statement: string) =>
    queryWithRetry({ attemptMs: COUNT_MS, operationMs: 4 * COUNT_MS }, statement, []);
  {
    using first = await cqlConnection(addresses[0] ?? '', login, SCHEMA_MS);
    await first.query('CREATE TABLE IF NOT EXISTS app.load (key text PRIMARY KEY, value text)', [], CONSISTENCY.quorum);
  }
  return {
    put: async (key, value) => {
      await query('INSERT INTO app.load (key, value) VALUES (?, ?)', key, value);
    },
    get: async (key) => (await query('SELECT value FROM app.load WHERE key = ?', key))[0]?.[0],
    count: async (prefix) =>
      (await queryAll('SELECT key FROM app.load')).filter(([key]) => key?.startsWith(prefix)).length,
    [Symbol.dispose]: () => connection?.[Symbol.dispose](),
  };
}
