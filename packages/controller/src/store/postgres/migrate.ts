import { readFileSync } from 'node:fs';
import type { Engine } from '../engine.ts';
import { pendingMigrations } from '../migrations.ts';

/** Runs pending migrations in one transaction. It is fenced like any other, so only the leader can migrate. */
export const migrate = (engine: Engine): Promise<void> =>
  engine.transact(async () => {
    const completed = (await engine.write('SELECT id FROM migration', [])).rows as { id: string }[];
    if (completed.length === 0) await engine.write(readFileSync(new URL('baseline.sql', import.meta.url), 'utf8'), []);
    for (const { id, postgres } of pendingMigrations(completed.map((row) => row.id))) {
      if (postgres !== undefined) await engine.write(postgres, []);
      await engine.write('INSERT INTO migration (id, at) VALUES ($1, $2)', [id, Date.now()]);
    }
  });
