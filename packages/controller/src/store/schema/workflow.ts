import type { Migration } from '../migration.ts';

/** The state of background work, and which hosts have received which secrets. */
export const workflowSchema: Migration = {
  id: 'workflow-1',
  sql: `
    CREATE TABLE workflow_record (
      kind TEXT NOT NULL,
      name TEXT NOT NULL,
      body TEXT NOT NULL,
      PRIMARY KEY (kind, name)
    ) STRICT, WITHOUT ROWID;
    CREATE TABLE secret_delivery (
      host TEXT NOT NULL,
      name TEXT NOT NULL,
      PRIMARY KEY (host, name)
    ) STRICT, WITHOUT ROWID;
  `,
  postgres: `
    CREATE TABLE workflow_record (
      kind text COLLATE "C" NOT NULL,
      name text COLLATE "C" NOT NULL,
      body text COLLATE "C" NOT NULL,
      PRIMARY KEY (kind, name)
    );
    CREATE TABLE secret_delivery (
      host text COLLATE "C" NOT NULL,
      name text COLLATE "C" NOT NULL,
      PRIMARY KEY (host, name)
    );
  `,
};
