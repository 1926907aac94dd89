import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { absolutePath } from '../contract/schema.ts';

export const mysqlName = (max: number) =>
  z
    .string()
    .min(1)
    .max(max)
    .regex(/^[^\n\r\t\0]*$/, 'must not contain a line break or a tab')
    .refine((name) => secretsIn(name).length === 0, 'must not contain a secret, because names are displayed');

export const mysqlClientHost = z
  .string()
  .regex(/^[a-z0-9%_.:/-]{1,255}$/, 'must be a lowercase host name, an address, or a pattern such as 10.0.%')
  .default('localhost');

export const mysqlServer = z
  .strictObject({
    host: z.string().min(1).max(255).optional().describe('Its name or address. Default: the local socket.'),
    port: z.int().min(1).max(65_535).optional().describe('Its port, with `host`. Default: 3306.'),
    optionFile: absolutePath
      .optional()
      .describe('A file in the format of `.my.cnf`, with `user`, `password`, `socket` or TLS options in `[client]`.'),
  })
  .refine(({ host, port }) => port === undefined || host !== undefined, '`port` needs `host`')
  .optional()
  .describe('The server. Default: the local server, as root, with /root/.my.cnf if it exists.');

export type MysqlServer = z.infer<typeof mysqlServer>;

export const MYSQL_NOTES: readonly string[] = [
  'Works with MariaDB 10.5 and later, and MySQL 8.0 and later. Needs the client `mariadb` or `mysql`. The server need not be managed by Rolecall.',
  'If the server cannot be reached, the plan shows that as a difference, because the same apply may be about to start it.',
];
