import { DatabaseSync } from 'node:sqlite';
import { endedLockSchema, jobSchema, lockScopeSchema } from '../schema/jobs.ts';

test('the migration scopes existing recipe locks to their site and leaves other locks global', () => {
  using database = new DatabaseSync(':memory:');
  database.exec(`${jobSchema.sql} ${endedLockSchema.sql}
    CREATE TABLE run_event (run TEXT, seq INTEGER, body TEXT);
    INSERT INTO run_event VALUES ('r1', 1, '{"intent":{"is":"recipe"}}'), ('r2', 1, '{"intent":{"is":"converge"}}');
    INSERT INTO lock VALUES ('cluster:db:maintenance', 'prod', 'r1', 1, 'db.backup@-', 5, 1, 1),
      ('cluster:db:schema', 'app', 'r2', 2, 'app.migrate@-', 6, 1, 0);`);

  database.exec(lockScopeSchema.sql);

  const rows = database.prepare('SELECT name, scope, site, holder, kept FROM lock ORDER BY name').all();
  expect(rows.map((row) => Object.values(row))).toEqual([
    ['cluster:db:maintenance', 'prod', 'prod', 'db.backup@-', 1],
    ['cluster:db:schema', '', 'app', 'app.migrate@-', 1],
  ]);
});
