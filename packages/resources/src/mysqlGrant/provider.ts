import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import type { OnServer } from '../host/on-server.ts';
import { readEach } from '../host/read-each.ts';
import { account, identifier, type Rows, readRows, requireReached, runSql } from '../mysql/client.ts';
import type { MysqlGrantParams } from './resource.ts';

interface Grant {
  readonly privileges: readonly string[];
  /** The database and table as GRANT names them. Never compared. */
  readonly target: string;
}

const sorted = (privileges: readonly string[]): readonly string[] => [...new Set(privileges)].sort();

/** Parses the output of SHOW GRANTS, which on MariaDB also lists the grants of roles. */
function grantIn(rows: Rows, { user, from, database, table }: MysqlGrantParams): Grant {
  const grantee = `${identifier(user)}@${identifier(from)}`;
  const privilegesOn = (target: string): readonly string[] =>
    rows.flatMap(([line = '']) => {
      const end = line.indexOf(` ON ${target} TO ${grantee}`);
      const names = line.startsWith('GRANT ') && end > 0 ? line.slice('GRANT '.length, end).split(/, ?/) : [];
      return names.flatMap((name) => (name === 'USAGE' ? [] : name.replace('ALL PRIVILEGES', 'ALL')));
    });
  // With partial revokes, MySQL has no wildcards, and would take the backslashes literally.
  const hasWildcards = !rows.some(([name, value]) => name === 'partial_revokes' && value === 'ON');
  const escaped = identifier(hasWildcards ? database.replace(/[_%\\]/g, '\\$&') : database);
  const wholeDatabase = database === '*' ? ['*.*'] : [`${escaped}.*`, `${identifier(database)}.*`];
  const targets = table === undefined ? wholeDatabase : [`${identifier(database)}.${identifier(table)}`];
  const target = targets.find((name) => privilegesOn(name).length > 0) ?? targets[0] ?? '';
  const privileges = sorted(privilegesOn(target));
  // Revoking a privilege on a table also revokes it on the columns, which a rollback could not restore.
  if (privileges.some((name) => name.includes('('))) {
    throw new ResourceError('in_the_way', `${user}@${from} has privileges on single columns of ${target}.`, {
      hint: 'Revoke them, or do not declare this table.',
    });
  }
  return { privileges, target };
}

const readGrant = (host: Host, params: MysqlGrantParams): Promise<Observed<OnServer<Grant>>> =>
  readRows(
    host,
    params,
    `SHOW VARIABLES LIKE 'partial_revokes'; SHOW GRANTS FOR ${account(params.user, params.from)};`,
    (rows) => grantIn(rows, params),
  );

async function read(host: Host, params: MysqlGrantParams): Promise<Observed<OnServer<Grant>>> {
  const found = await readGrant(host, params);
  return found.is === 'present' && found.state.privileges?.length === 0 ? { is: 'absent' } : found;
}

async function setPrivileges(host: Host, params: MysqlGrantParams, desired: readonly string[]): Promise<void> {
  const { privileges, target } = requireReached(await readGrant(host, params)) ?? grantIn([], params);
  const grantee = account(params.user, params.from);
  const extra = desired.includes('ALL') ? [] : privileges.filter((name) => !desired.includes(name));
  const missing = desired.filter((name) => !privileges.includes(name));
  const revoke = extra.length === 0 ? '' : `REVOKE ${extra.join(', ')} ON ${target} FROM ${grantee};`;
  const grant = missing.length === 0 ? '' : `GRANT ${missing.join(', ')} ON ${target} TO ${grantee};`;
  // Granting first changes nothing if a privilege is misspelt. Revoking ALL would take the new ones away again.
  const sql = `${grant}${revoke}${extra.includes('ALL') ? grant : ''}`;
  if (sql !== '') await runSql(host, `failed to change the privileges of ${params.user}@${params.from}`, params, sql);
}

/** Manages privileges with the command-line client. */
export const mysqlGrantProvider: Provider<MysqlGrantParams, OnServer<Grant>> = {
  want: ({ privileges }) => ({ connection: 'ok', privileges: sorted(privileges) }),
  read: (host, resources) => readEach(resources, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await setPrivileges(host, params, params.privileges);
  },
  footprint: () => ({}),
  remove: (host, params) => setPrivileges(host, params, []),
  capture: async (host, params) => ({
    state: { privileges: [...(requireReached(await read(host, params))?.privileges ?? [])] },
  }),
  restore: (host, params, { state }) => setPrivileges(host, params, (state?.privileges ?? []) as readonly string[]),
};
