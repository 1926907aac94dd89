import type { Migration } from '../migration.ts';
import { type JsonField, postgresField, sqliteField } from './json-field.ts';

const backfill = (field: JsonField): string => `
  UPDATE run SET kind = CASE drift_check WHEN 1 THEN 'drift-check' ELSE 'plan' END WHERE mode = 'plan';
  UPDATE run SET kind = CASE ${field('intent.is')}
      WHEN 'recipe' THEN ${field('intent.recipe')}
      WHEN 'undo' THEN 'rollback'
      WHEN 'converge' THEN CASE
        WHEN ${field('repeats')} IS NULL THEN 'apply'
        WHEN operator || ':' NOT LIKE 'schedule:%' THEN 'rotation'
        WHEN ${field('limit')} IS NULL THEN 'apply'
        ELSE 'repair' END
      ELSE ${field('intent.is')} END
    FROM run_event WHERE run_event.run = run.id AND seq = 1 AND mode = 'apply';`;

/** Records the kind of each run, as `kindOf` decides it. */
export const runKindSchema: Migration = {
  id: 'run-kind-1',
  sql: `ALTER TABLE run ADD COLUMN kind TEXT NOT NULL DEFAULT 'apply'; ${backfill(sqliteField)}`,
  postgres: `ALTER TABLE run ADD COLUMN kind text COLLATE "C" NOT NULL DEFAULT 'apply'; ${backfill(postgresField)}`,
};
