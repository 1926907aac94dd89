import { ResourceError } from '../contract/error.ts';
import type { Asker, Host } from '../contract/host.ts';
import type { Observed } from '../contract/provider.ts';
import { commandFailed, lastLines, runChecked, succeeded } from '../host/checked.ts';
import { type OnServer, stateIfReached, unreachable } from '../host/on-server.ts';
import type { MysqlServer } from './schema.ts';

interface Connection {
  readonly server?: MysqlServer;
}

export type Rows = readonly (readonly string[])[];

const CLIENTS = ['/usr/bin/mariadb', '/usr/bin/mysql', '/usr/local/bin/mysql'];
const TIMEOUT_MS = 600_000;
/** The client's own errors, a failed login, and an option file that the same apply may be about to write. */
const CANNOT_CONNECT = /^ERROR (20\d\d|1045|1698)\b|defaults file/m;
/** These modes change neither how backslashes are read nor how names are quoted, and GRANT creates no user. */
const PREAMBLE = `SET sql_mode = CONCAT('STRICT_ALL_TABLES', IF(VERSION() LIKE '%MariaDB%', ',NO_AUTO_CREATE_USER', '')),
  sql_quote_show_create = 1, lock_wait_timeout = 60;\n`;

export const identifier = (name: string): string => `\`${name.replaceAll('`', '``')}\``;
export const literal = (text: string): string => `'${text.replace(/['\\]/g, '$&$&')}'`;
export const account = (name: string, from: string): string => `${literal(name)}@${literal(from)}`;

async function clientOf(host: Host, { server = {} }: Connection): Promise<readonly string[] | undefined> {
  const entries = await Promise.all(CLIENTS.map((path) => host.stat(path)));
  const program = CLIENTS.find((_, index) => entries[index] !== undefined);
  if (program === undefined) return undefined;
  return [
    program,
    ...(server.optionFile === undefined ? [] : [`--defaults-file=${server.optionFile}`]),
    ...(server.host === undefined ? [] : ['--protocol=tcp', `--host=${server.host}`]),
    ...(server.port === undefined ? [] : [`--port=${server.port}`]),
    // An option file may ask for a table, or to continue after errors.
    ...['--batch', '--raw', '--skip-table', '--skip-force', '--skip-column-names'],
    ...['--binary-mode', '--default-character-set=utf8mb4', '--connect-timeout=10'],
  ];
}

const contextOf = (sql: string): Asker => ({ environment: { HOME: '/root' }, input: PREAMBLE + sql });

/** Runs statements. They go to standard input, because they may contain a password hash. */
export async function runSql(host: Host, what: string, connection: Connection, sql: string): Promise<void> {
  // MariaDB's client would print a failed statement. With `loose`, other clients ignore the option.
  const argv = [...((await clientOf(host, connection)) ?? ['mysql']), '--loose-skip-print-query-on-error'];
  await runChecked(host, what, { argv, ...contextOf(sql), timeoutMs: TIMEOUT_MS });
}

/** Runs a query and parses its rows. The resource is absent if `parse` returns undefined, or the account is unknown. */
export async function readRows<State>(
  host: Host,
  connection: Connection,
  query: string,
  parse: (rows: Rows) => State | undefined,
): Promise<Observed<OnServer<State>>> {
  const argv = await clientOf(host, connection);
  if (argv === undefined) return unreachable('unknown until a client is installed');
  const completed = await host.query(argv, contextOf(query));
  if (!succeeded(completed)) {
    const reason = lastLines({ stdout: '', stderr: completed.stderr }).join(' ');
    if (CANNOT_CONNECT.test(completed.stderr)) return unreachable(reason);
    if (/^ERROR 1141\b/m.test(completed.stderr)) return { is: 'absent' };
    throw commandFailed(`the query failed (${reason})`, argv, { ...completed, stdout: '' });
  }
  // No option turns `verbose` off again, and the echoed statements would be read as rows.
  if (completed.stdout.startsWith('--------------'))
    throw new ResourceError('unknown_state', 'the client echoes statements. Remove `verbose` from its option file.');
  const state = parse(completed.stdout.split('\n').flatMap((line) => (line === '' ? [] : [line.split('\t')])));
  return state === undefined ? { is: 'absent' } : { is: 'present', state: { ...state, connection: 'ok' } };
}

/** Returns the state, or undefined if the resource is absent. Throws if the server could not be reached. */
export const requireReached = <State>(found: Observed<OnServer<State>>): State | undefined =>
  stateIfReached(found, 'MariaDB or MySQL', 'its client') as State | undefined;
