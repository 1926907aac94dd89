import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { POSTGRES_NOTES, postgresName, postgresServer } from '../postgres/schema.ts';

const attribute = (meaning: string) => z.boolean().optional().describe(`${meaning} Default: no, and not managed.`);

export const postgresUser = defineKind({
  kind: 'postgresUser',
  summary: 'A PostgreSQL user or role.',
  params: z.strictObject({
    name: postgresName.describe('The name. This is its key.'),
    password: z.string().min(1).max(1024).optional().describe('The password, from a secret. Default: not managed.'),
    login: z.boolean().default(true).describe('Whether it can log in.'),
    superuser: attribute('Whether it bypasses all permission checks.'),
    createDatabases: attribute('Whether it can create databases.'),
    replication: attribute('Whether it can start replication.'),
    server: postgresServer,
  }),
  key: ({ name }) => name,
  example: `postgresUser('shop', { password: params.password })`,
  holdsData: true,
  notes: [
    ...POSTGRES_NOTES,
    'The password is hashed on the host with SCRAM-SHA-256, so it never reaches the server or its log. An existing MD5 hash of the same password is kept.',
    'If the administrator may not read hashes, as on hosted services, each plan checks the password by logging in with it.',
    'A rollback restores the previous password, or warns if the administrator may not read hashes. The last 20 hashes are kept on the host, for root only.',
  ],
});

export type PostgresUserParams = ParamsOf<typeof postgresUser>;
