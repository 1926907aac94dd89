import type { Asker, Completed, Host } from '../contract/host.ts';
import type { Observed } from '../contract/provider.ts';
import { commandFailed, lastLines, runChecked, succeeded } from '../host/checked.ts';
import { type OnServer, stateIfReached, unreachable } from '../host/on-server.ts';
import type { PostgresServer } from './schema.ts';

/** The server and database for a statement. `database` defaults to `postgres`. */
export interface Connection {
  readonly server?: PostgresServer;
  readonly database?: string | undefined;
}

const PSQL = [
  'psql',
  '--no-psqlrc',
  '--no-password',
  '--quiet',
  '--no-align',
  '--tuples-only',
  '--set=ON_ERROR_STOP=1',
];
const CONNECTION_FAILED = 2;
const TIMEOUT_MS = 600_000;
/** The owner of a database could otherwise shadow a built-in function, which would then run as the administrator. */
const PREAMBLE = "SET search_path = pg_catalog; SET lock_timeout = '1min';\n";

export const identifier = (name: string): string => `"${name.replaceAll('"', '""')}"`;
export const literal = (text: string): string => `E'${text.replace(/['\\]/g, '$&$&')}'`;

function contextOf({ server = {}, database = 'postgres' }: Connection, sql: string): Asker {
  const variables = {
    ...{ PGHOST: server.host, PGPORT: `${server.port ?? 5432}`, PGUSER: server.user ?? 'postgres' },
    ...{
      PGPASSFILE: server.passwordFile,
      PGSSLMODE: server.sslMode,
      PGSSLROOTCERT: server.authority,
      PGSERVICE: server.service,
    },
    ...{ PGDATABASE: database, PGCONNECT_TIMEOUT: '10', PGCLIENTENCODING: 'UTF8' },
  };
  const entries = Object.entries(variables).filter((entry): entry is [string, string] => entry[1] !== undefined);
  const usesPeerLogin = server.host === undefined && server.passwordFile === undefined;
  return {
    user: usesPeerLogin ? 'postgres' : undefined,
    environment: Object.fromEntries(entries),
    input: PREAMBLE + sql,
  };
}

/** Runs statements. They go to standard input, because they may contain a password hash. */
export async function runSql(
  host: Host,
  what: string,
  connection: Connection,
  sql: string,
  hint?: string,
): Promise<void> {
  await runChecked(host, what, { argv: PSQL, ...contextOf(connection, sql), timeoutMs: TIMEOUT_MS }, hint);
}

/** Tries to log in with a password. */
export function logIn(host: Host, { server }: Connection, user: string, password: string): Promise<Completed> {
  const { environment } = contextOf({ server: { host: 'localhost', ...server, user } }, '');
  return host.query(PSQL, { environment: { ...environment, PGPASSWORD: password }, input: '' });
}

/** Runs a query that returns at most one row. No row, or no such database, means that the resource is absent. */
export async function readRow<Row>(
  host: Host,
  connection: Connection,
  query: string,
): Promise<Observed<OnServer<Row>>> {
  const context = contextOf(connection, `SELECT row_to_json(result) FROM (${query}) AS result;`);
  if ((await host.stat('/usr/bin/psql')) === undefined) return unreachable('unknown until psql is installed');
  const completed = await host.query(PSQL, context);
  if (succeeded(completed)) {
    const row = completed.stdout.trim();
    return row === '' ? { is: 'absent' } : { is: 'present', state: { ...(JSON.parse(row) as Row), connection: 'ok' } };
  }
  const reason = lastLines(completed).join(' ');
  if (completed.exitCode !== CONNECTION_FAILED) throw commandFailed(`the query failed (${reason})`, PSQL, completed);
  const isMissing =
    connection.database !== undefined && reason.includes(`database "${connection.database}" does not exist`);
  return isMissing ? { is: 'absent' } : unreachable(reason.replace(/^psql: error: /, ''));
}

/** Returns the state, or undefined if the resource is absent. Throws if the server could not be reached. */
export const requireReached = <Row>(found: Observed<OnServer<Row>>): Partial<Row> | undefined =>
  stateIfReached(found, 'PostgreSQL', 'psql');
