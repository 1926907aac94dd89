import { addAbortListener } from 'node:events';
import { readFileSync } from 'node:fs';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Execute } from '../core/engine.ts';
import { pendingMigrations } from '../migrations.ts';
import { ConnectionLost, Session } from './session.ts';
import { describeUrl } from './url.ts';

const MIN_MAJOR_VERSION = 13;
const TIMEOUT_MS = 60_000;
/** An arbitrary number that identifies the advisory lock. */
const INSTALL_LOCK = 7_465_001;

/**
 * Runs `work` on a connection of its own, without retries.
 * @throws ControllerError `bad_database_url`, `database_unreachable`
 */
export async function withSession<T>(
  url: string,
  work: (execute: Execute) => Promise<T>,
  signal?: AbortSignal,
): Promise<T> {
  const shown = describeUrl(url);
  const session = new Session(url, TIMEOUT_MS);
  using _ = signal && addAbortListener(signal, () => session.close());
  try {
    await session.execute('SELECT 1');
    return await work((sql, parameters) => session.executeInTransaction(sql, parameters));
  } catch (cause) {
    if (!(cause instanceof ConnectionLost)) throw cause;
    throw new ControllerError('database_unreachable', `cannot connect to ${shown}: ${cause.message}`, {
      hint: 'Check the URL, that the server is running, and that pg_hba.conf admits this machine.',
      cause,
    });
  } finally {
    session.close();
  }
}

interface Settings {
  readonly version: number;
  readonly encoding: string;
  readonly read_only: string;
  readonly synchronous_commit: string;
  readonly has_timeout: 0 | 1;
  readonly user: string;
  readonly schema: string | null;
  readonly may_create: 0 | 1 | null;
}

/**
 * Checks that a database is suitable, without changing it. Returns false if it is empty.
 * @throws ControllerError `unsuitable_database`, `newer_store`
 */
export async function isInstalled(execute: Execute): Promise<boolean> {
  const { rows } = await execute(
    `SELECT current_setting('server_version_num')::int / 10000 AS version, current_setting('server_encoding') AS encoding,
       current_setting('transaction_read_only') AS read_only, current_setting('synchronous_commit') AS synchronous_commit,
       current_setting('statement_timeout') <> '0' AS has_timeout,
       current_user AS user, current_schema() AS schema, has_schema_privilege(current_schema(), 'CREATE') AS may_create`,
    [],
  );
  const settings = rows[0] as Settings;
  checkSettings(settings);
  const tables = await tablesOf(execute);
  if (tables.length === 0) return false;
  if (!tables.some(({ name }) => name === 'leader_lease'))
    throw unsuitable(`it has tables of another application, such as "${tables[0]?.name}"`, 'Create an empty database.');
  const foreign = tables.find(({ owned }) => owned === 0);
  if (foreign !== undefined)
    throw unsuitable(
      `${settings.user} does not own the table "${foreign.name}"`,
      'Use the same user for all controllers.',
    );
  await checkSchema(execute);
  return true;
}

/**
 * Checks that this release may use the database. Only the `mover` may read one whose data it has moved away.
 * @throws ControllerError `newer_store`, `wrong_database`
 */
export async function checkUsable(execute: Execute, mover?: string): Promise<void> {
  await checkSchema(execute);
  const [{ moved_to }] = (await execute('SELECT moved_to FROM leader_lease', [])).rows as [{ moved_to: string | null }];
  if (moved_to === null || moved_to === mover) return;
  throw new ControllerError(
    'wrong_database',
    `this database is out of date: its data was moved to SQLite in ${moved_to}`,
    { hint: 'Use that data directory, without a database URL.' },
  );
}

async function checkSchema(execute: Execute): Promise<void> {
  const { rows } = await execute('SELECT id FROM migration', []);
  pendingMigrations((rows as { id: string }[]).map(({ id }) => id));
}

/**
 * Creates the cluster's tables, and runs `fill` in the same transaction. Returns false, and changes nothing, if another
 * process was first.
 */
export async function install(execute: Execute, fill: () => Promise<void>): Promise<boolean> {
  await execute(`BEGIN ISOLATION LEVEL READ COMMITTED; SELECT pg_advisory_xact_lock(${INSTALL_LOCK})`, []);
  const isEmpty = (await tablesOf(execute)).length === 0;
  if (isEmpty) {
    await execute(readFileSync(new URL('cluster.sql', import.meta.url), 'utf8'), []);
    await fill();
  }
  await execute('COMMIT', []);
  return isEmpty;
}

async function tablesOf(execute: Execute): Promise<readonly { readonly name: string; readonly owned: 0 | 1 }[]> {
  const sql = `SELECT tablename AS name, pg_has_role(tableowner, 'USAGE') AS owned
    FROM pg_tables WHERE schemaname = current_schema() ORDER BY name`;
  return (await execute(sql, [])).rows as never;
}

function checkSettings(settings: Settings): void {
  const { version, encoding, read_only, synchronous_commit, has_timeout, user, schema, may_create } = settings;
  if (version < MIN_MAJOR_VERSION)
    throw unsuitable(`it runs PostgreSQL ${version}`, `Upgrade to version ${MIN_MAJOR_VERSION} or later.`);
  if (encoding !== 'UTF8')
    throw unsuitable(`its encoding is ${encoding}`, 'Create it with: createdb --encoding UTF8 --template template0');
  if (read_only === 'on') throw unsuitable('it is read-only', 'Use the address of the primary server.');
  if (synchronous_commit === 'off') {
    const hint = `Run: ALTER ROLE "${user}" SET synchronous_commit = on`;
    throw unsuitable('synchronous_commit is off, so a crash would lose acknowledged results', hint);
  }
  if (has_timeout === 1)
    throw unsuitable(
      'its statement_timeout could fail runs and migrations',
      `Run: ALTER ROLE "${user}" SET statement_timeout = 0`,
    );
  if (may_create !== 1)
    throw unsuitable(
      `${user} may not create tables`,
      `Run: GRANT USAGE, CREATE ON SCHEMA ${schema ?? 'public'} TO "${user}"`,
    );
}

const unsuitable = (why: string, hint: string): ControllerError =>
  new ControllerError('unsuitable_database', `cannot use this database: ${why}`, { hint });
