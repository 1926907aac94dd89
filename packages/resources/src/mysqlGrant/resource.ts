import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { MYSQL_NOTES, mysqlClientHost, mysqlName, mysqlServer } from '../mysql/schema.ts';

const privilege = z
  .string()
  .regex(
    /^(?!USAGE$|GRANT OPTION$|ALL )[A-Z_]+( [A-Z]+){0,3}$/,
    'must be a privilege in capitals, such as SELECT or ALL',
  );

export const mysqlGrant = defineKind({
  kind: 'mysqlGrant',
  summary: 'The privileges of a MariaDB or MySQL account on one table or database, or on the server.',
  params: z
    .strictObject({
      user: mysqlName(80).describe('The user name. Its key is `USER@FROM/DATABASE`.'),
      from: mysqlClientHost.describe('The host part of the account.'),
      database: mysqlName(64).describe('The database, or `*` for global privileges.'),
      table: mysqlName(64)
        .optional()
        .describe('Limits the privileges to this existing table, and adds `/TABLE` to the key.'),
      privileges: z
        .array(privilege)
        .min(1)
        .max(100)
        .describe("The complete list of privileges, or `['ALL']` for a database."),
      server: mysqlServer,
    })
    .refine(({ database, table }) => table === undefined || database !== '*', {
      path: ['table'],
      message: 'a table needs a database',
    })
    .refine(
      ({ database, privileges }) => !privileges.includes('ALL') || (database !== '*' && privileges.length === 1),
      {
        path: ['privileges'],
        message: 'ALL must be the only privilege, and needs a database',
      },
    ),
  key: ({ user, from, database, table }) => `${user}@${from}/${database}${table === undefined ? '' : `/${table}`}`,
  example: `mysqlGrant('reports', { from: '10.0.8.%', database: 'shop', privileges: ['SELECT', 'SHOW VIEW'] })`,
  holdsData: false,
  notes: [
    ...MYSQL_NOTES,
    'Other privileges on the same database or table are revoked. Undeclared tables, roles and `GRANT OPTION` are left alone. A table with column privileges is refused.',
    'Write each privilege as `SHOW GRANTS` prints it. For example, MariaDB calls `REPLICATION CLIENT` `BINLOG MONITOR`.',
    '`_` and `%` in a database name are not wildcards, unless the account already has a grant that uses them that way.',
  ],
});

export type MysqlGrantParams = ParamsOf<typeof mysqlGrant>;
