import type { Migration } from '../migration.ts';

const statements = (text: string, integer: string, options = ''): string => `
  CREATE TABLE instance_failure (
    site ${text} NOT NULL,
    work ${text} NOT NULL,
    instance ${text} NOT NULL,
    outcome ${text} NOT NULL,
    run ${text} NOT NULL,
    first_at ${integer} NOT NULL,
    last_at ${integer} NOT NULL,
    PRIMARY KEY (site, work, instance)
  ) ${options};
  INSERT INTO workflow_record (kind, name, body)
    SELECT 'position', 'result-backfill', '{"name":"result-backfill","at":0}' WHERE EXISTS (SELECT 1 FROM run);`;

/** The failures that no run has resolved yet. The record makes `backfillResults` derive them from existing runs. */
export const runResultSchema: Migration = {
  id: 'run-results-1',
  sql: statements('TEXT', 'INTEGER', 'STRICT, WITHOUT ROWID'),
  postgres: statements('text COLLATE "C"', 'bigint'),
};

export const driftWarningSchema: Migration = {
  id: 'drift-warnings-1',
  sql: 'ALTER TABLE drift_result ADD COLUMN warnings TEXT;',
  postgres: 'ALTER TABLE drift_result ADD COLUMN warnings text COLLATE "C";',
};
