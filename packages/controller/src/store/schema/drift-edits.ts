import type { Migration } from '../migration.ts';

/** When the agent saw the drift happen and who was logged in, as JSON. */
export const driftEditSchema: Migration = {
  id: 'drift-edits-1',
  sql: 'ALTER TABLE drift_result ADD COLUMN edit TEXT;',
  postgres: 'ALTER TABLE drift_result ADD COLUMN edit text COLLATE "C";',
};
