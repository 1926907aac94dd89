import type { Migration } from '../migration.ts';

/** Hosts whose certificate is in use on several machines. `addresses` is a JSON array. */
export const cloneSchema: Migration = {
  id: 'clones-1',
  sql: 'CREATE TABLE cloned_host (host TEXT PRIMARY KEY, addresses TEXT NOT NULL) STRICT;',
};
