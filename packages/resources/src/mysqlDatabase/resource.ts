import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { MYSQL_NOTES, mysqlName, mysqlServer } from '../mysql/schema.ts';

const setting = z
  .string()
  .regex(/^[a-z0-9_]{1,64}$/, 'must be a lowercase name')
  .refine((name) => !/^utf8(_|$)/.test(name), 'utf8 is ambiguous: write utf8mb4 or utf8mb3')
  .optional();

export const mysqlDatabase = defineKind({
  kind: 'mysqlDatabase',
  summary: 'A MariaDB or MySQL database.',
  params: z.strictObject({
    name: mysqlName(64).describe('The name. This is its key.'),
    characterSet: setting.describe("The character set of new tables. Default: the server's, and not managed."),
    collation: setting.describe('The collation of new tables. Default: that of the character set, and not managed.'),
    server: mysqlServer,
  }),
  key: ({ name }) => name,
  example: `mysqlDatabase('shop', { characterSet: 'utf8mb4' })`,
  holdsData: true,
  notes: [
    ...MYSQL_NOTES,
    'Another character set or collation does not convert existing tables, and the plan warns about them.',
  ],
});

export type MysqlDatabaseParams = ParamsOf<typeof mysqlDatabase>;
