import type { Migration } from '../migration.ts';

/** The automatic actions that are allowed for a host. A host gets its policy from the token that enrolls it. */
export const hostPolicySchema: Migration = {
  id: 'host-policies-1',
  sql: `
    ALTER TABLE enroll_token ADD COLUMN automatic INTEGER NOT NULL DEFAULT 0;
    ALTER TABLE enroll_token ADD COLUMN expire_after_ms INTEGER;
    CREATE TABLE host_policy (host TEXT PRIMARY KEY, automatic INTEGER NOT NULL, expire_after_ms INTEGER) STRICT;
    CREATE TABLE automatic_version (site TEXT NOT NULL, run TEXT NOT NULL) STRICT;`,
};
