import type { Migration } from '../migration.ts';
import { type JsonField, postgresField, sqliteField } from './json-field.ts';

function statements(field: JsonField, text: string, options = ''): string {
  const recipes = `run JOIN run_event ON run_event.run = id AND seq = 1 WHERE mode = 'apply' AND ${field('intent.is')} = 'recipe'`;
  const [ticket, use] = [field('intent.ticket'), field('intent.use')];
  return `
    CREATE TABLE unfinished_recipe (run ${text} PRIMARY KEY REFERENCES run (id) ON DELETE CASCADE, ticket ${text} NOT NULL) ${options};
    INSERT INTO unfinished_recipe (run, ticket) SELECT id, ${ticket} FROM ${recipes} AND ${ticket} IS NOT NULL;
    DELETE FROM unfinished_recipe WHERE ticket IN (
      SELECT ticket FROM unfinished_recipe JOIN run ON id = unfinished_recipe.run WHERE outcome IN ('ok', 'changed'));

    CREATE TABLE last_backup_run (
      site ${text} NOT NULL, use ${text} NOT NULL, kind ${text} NOT NULL, run ${text} NOT NULL, PRIMARY KEY (site, use, kind)
    ) ${options};
    INSERT INTO last_backup_run (site, use, kind, run)
      SELECT site, ${use}, kind, max(id) FROM ${recipes}
        AND (kind = 'backup' OR (kind = 'drill' AND ${field('intent.former')} = 'none'))
      GROUP BY 1, 2, 3;`;
}

/** The recipes that have not succeeded, and the last backup and drill of each cluster. */
export const recipeRunSchema: Migration = {
  id: 'recipe-runs-1',
  sql: statements(sqliteField, 'TEXT', 'STRICT, WITHOUT ROWID'),
  postgres: statements(postgresField, 'text COLLATE "C"'),
};
