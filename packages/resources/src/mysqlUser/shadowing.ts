// A locked account still matches its clients, and so shuts them out of any other account that covers them. Such an
// account is parked: it gets a host part that matches no client. Unlike DROP USER, that keeps its grants for a rollback.
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { digestOf } from '../host/old-hashes.ts';
import { account, literal, readRows, requireReached, runSql } from '../mysql/client.ts';
import { type Account, accountOf, keyOf, type Sibling } from './accounts.ts';
import { matchesFirst, overlaps } from './hosts.ts';
import type { MysqlUserParams } from './resource.ts';

/** Without the colon, a server with skip_name_resolve would take it for a host name, and not load the account. */
const PARKED = 'removed:';

/** Has an empty file for each account that Rolecall has locked. Any other lock may be meant to keep a client out. */
const LOCKS = '/var/lib/rolecall-mysql-locks';
const ROOT = { owner: 'root', group: 'root' } as const;

const lockPathOf = (params: MysqlUserParams): string => `${LOCKS}/${digestOf(keyOf(params))}`;

export async function recordLock(host: Host, params: MysqlUserParams): Promise<void> {
  await host.makeDirectory(LOCKS, { ...ROOT, mode: 0o700 });
  await host.writeFile(lockPathOf(params), { content: new Uint8Array(), ...ROOT, mode: 0o600 });
}

export const overlapping = ({ from }: MysqlUserParams, { siblings }: Account): readonly Sibling[] =>
  siblings.filter((other) => !other.from.startsWith(PARKED) && overlaps(other.from, from));

/** Returns the accounts that take some of this account's clients. */
export const shadowsOf = (params: MysqlUserParams, current: Account): readonly Sibling[] =>
  overlapping(params, current).filter(({ from }) => matchesFirst(from, params.from, current.isMariadb));

/** Names an object that runs as this account, and would break if it were renamed. */
async function findDefinedObject(host: Host, params: MysqlUserParams): Promise<string | undefined> {
  const selects = Object.entries({ view: 'table', trigger: 'trigger', routine: 'routine', event: 'event' }).map(
    ([type, column]) => `SELECT '${type}', ${column}_schema, ${column}_name FROM information_schema.${type}s
      WHERE definer = ${literal(keyOf(params))} LIMIT 1;`,
  );
  const found = await readRows(
    host,
    params,
    selects.join('\n'),
    ([row]) => row && { name: `${row[0]} ${row[1]}.${row[2]}` },
  );
  return requireReached(found)?.name;
}

function parkSql({ name, from }: MysqlUserParams): string {
  const parked = account(name, PARKED + from);
  return `DROP USER IF EXISTS ${parked}; RENAME USER ${account(name, from)} TO ${parked};`;
}

/**
 * Returns the statements that must follow the locking of an account.
 * @throws ResourceError if the lock would shut out the clients of another account
 */
export async function sqlAfterLock(host: Host, params: MysqlUserParams, current: Account): Promise<string> {
  const open = overlapping(params, current).filter(({ locked }) => !locked);
  if (current.login === undefined || open.length === 0) return '';
  const object = await findDefinedObject(host, params);
  if (object === undefined) return parkSql(params);
  const hidden = open.find(({ from }) => matchesFirst(params.from, from, current.isMariadb));
  if (hidden === undefined) return '';
  const other = `${params.name}@${hidden.from}`;
  throw new ResourceError(
    'bad_params',
    `cannot remove ${keyOf(params)}: the ${object} runs as this account, and locking it would shut out clients of ${other}.`,
    {
      hint: `Keep both accounts in the site, recreate its objects with another DEFINER, or drop ${other} if it is unused.`,
    },
  );
}

/** Returns the statements that park the removed accounts that are in the way of a new or unlocked one. */
export async function sqlAfterUnlock(host: Host, params: MysqlUserParams, current: Account): Promise<string> {
  if (current.login !== undefined && !current.locked) return '';
  let sql = '';
  for (const { from, locked } of overlapping(params, current)) {
    const sibling = { ...params, from };
    if (!locked || (await host.stat(lockPathOf(sibling))) === undefined) continue;
    if ((await findDefinedObject(host, sibling)) === undefined) sql += parkSql(sibling);
  }
  return sql;
}

/** Gives a parked account its host part back, and returns the account's state. */
export async function unpark(host: Host, params: MysqlUserParams): Promise<Account> {
  const { name, from } = params;
  const current = await accountOf(host, params);
  if (current.login !== undefined || !current.siblings.some((other) => other.from === PARKED + from)) return current;
  const sql = `RENAME USER ${account(name, PARKED + from)} TO ${account(name, from)};`;
  await runSql(host, `failed to bring back the account ${keyOf(params)}`, params, sql);
  return accountOf(host, params);
}
