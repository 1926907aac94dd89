import type { Migration } from '../migration.ts';

const DEFAULT_RETENTION_MS = 90 * 86_400_000;

/** Tables for pruning. Only a store without any history gets the default retention: an upgrade must not delete anything. */
export const retentionSchema: Migration = {
  id: 'retention-1',
  sql: `
    -- No row: not set yet. NULL: an admin chose to keep everything.
    CREATE TABLE retention (one INTEGER PRIMARY KEY CHECK (one = 1), keep_ms INTEGER) STRICT;
    INSERT INTO retention SELECT 1, ${DEFAULT_RETENTION_MS}
      WHERE NOT EXISTS (SELECT 1 FROM host) AND NOT EXISTS (SELECT 1 FROM run) AND NOT EXISTS (SELECT 1 FROM audit);
    -- Applies up to this term cannot be rolled back, because history around them is missing.
    CREATE TABLE rollback_limit (site TEXT PRIMARY KEY, term INTEGER NOT NULL) STRICT, WITHOUT ROWID;
    CREATE TABLE unused_blob (hash TEXT PRIMARY KEY, since INTEGER NOT NULL) STRICT, WITHOUT ROWID;
    CREATE INDEX made_change_text ON made_change (text);
    CREATE INDEX catalog_artifact_catalog ON catalog_artifact (catalog);
  `,
};

/** Blobs and cached evaluations, each compressed against a similar one. `checksum` is the CRC-32 of `content`. */
export const deltaSchema: Migration = {
  id: 'deltas-1',
  sql: `
    CREATE TABLE delta_base (
      id INTEGER PRIMARY KEY,
      hash TEXT NOT NULL UNIQUE,
      family TEXT NOT NULL,
      checksum INTEGER NOT NULL,
      content BLOB NOT NULL
    ) STRICT;
    CREATE INDEX delta_base_family ON delta_base (family, id);
    CREATE TABLE delta_blob (
      hash TEXT NOT NULL UNIQUE,
      size INTEGER NOT NULL,
      base TEXT REFERENCES delta_base (hash),
      checksum INTEGER NOT NULL,
      content BLOB NOT NULL
    ) STRICT;
    CREATE INDEX delta_blob_base ON delta_blob (base) WHERE base IS NOT NULL;
    -- A position is the number of bytes that were ever cached, up to and including its row.
    CREATE TABLE evaluation_cache (
      position INTEGER PRIMARY KEY,
      key TEXT NOT NULL UNIQUE,
      at INTEGER NOT NULL,
      base TEXT REFERENCES delta_base (hash),
      checksum INTEGER NOT NULL,
      content BLOB NOT NULL
    ) STRICT;
    CREATE INDEX evaluation_cache_base ON evaluation_cache (base) WHERE base IS NOT NULL;
  `,
};
