import { secretsIn } from '@rolecall/protocol/secret-marker';
import { z } from 'zod';
import { absolutePath } from '../contract/schema.ts';

/** PostgreSQL would silently truncate a longer name. */
export const postgresName = z
  .string()
  .min(1)
  .max(63)
  .regex(/^[^\n\r\0]*$/, 'must not contain a line break')
  .refine((name) => new TextEncoder().encode(name).length <= 63, 'must be at most 63 bytes long')
  .refine((name) => secretsIn(name).length === 0, 'must not contain a secret, because names are displayed');

export const postgresServer = z
  .strictObject({
    host: z.string().min(1).max(255).optional().describe('Its name or address. Default: the local socket.'),
    port: z.int().min(1).max(65_535).optional().describe('Its port. Default: 5432.'),
    user: postgresName.optional().describe('The administrator to log in as. Default: postgres.'),
    passwordFile: absolutePath.optional().describe('A file with that password, in the format of `.pgpass`.'),
    sslMode: z
      .enum(['disable', 'prefer', 'require', 'verify-ca', 'verify-full'])
      .optional()
      .describe('As in libpq. Default: `prefer`.'),
    authority: absolutePath.optional().describe("A file with the CA of the server's certificate."),
    service: postgresName
      .optional()
      .describe("An entry of libpq's `pg_service.conf`. It overrides the other settings."),
  })
  .optional()
  .describe('The server. Default: the one on this host, as the system user postgres.');

export type PostgresServer = z.infer<typeof postgresServer>;

export const POSTGRES_NOTES: readonly string[] = [
  'Needs `psql`, from the package postgresql-client. The server need not be managed by Rolecall.',
  'If the server cannot be reached, the plan shows that as a difference, because the same apply may be about to start it.',
];
