import type { Migration } from '../migration.ts';

/** Relays, and the relay that each enrollment token and host identity is bound to. */
export const relaySchema: Migration = {
  id: 'relay-1',
  sql: `
    CREATE TABLE relay (
      name TEXT PRIMARY KEY,
      url TEXT NOT NULL,
      token_hash TEXT NOT NULL UNIQUE,
      token_expires INTEGER NOT NULL,
      pin TEXT,
      revoked INTEGER
    ) STRICT;

    ALTER TABLE enroll_token ADD COLUMN relay TEXT;
    ALTER TABLE identity ADD COLUMN relay TEXT;
  `,
  postgres: `
    CREATE TABLE relay (
      name text COLLATE "C" PRIMARY KEY,
      url text COLLATE "C" NOT NULL,
      token_hash text COLLATE "C" NOT NULL UNIQUE,
      token_expires bigint NOT NULL,
      pin text COLLATE "C",
      revoked bigint
    );

    ALTER TABLE enroll_token ADD COLUMN relay text COLLATE "C";
    ALTER TABLE identity ADD COLUMN relay text COLLATE "C";
  `,
};
