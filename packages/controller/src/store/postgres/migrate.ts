import { readFileSync } from 'node:fs';
import type { Engine, Execute } from '../core/engine.ts';
import { pendingMigrations } from '../migrations.ts';

/** Runs pending migrations in one transaction. It is fenced like any other, so only the leader can migrate. */
export const migrate = (engine: Engine): Promise<void> => engine.transact(() => runMigrations(engine.write));

export async function runMigrations(execute: Execute): Promise<void> {
  const completed = (await execute('SELECT id FROM migration', [])).rows as { id: string }[];
  if (completed.length === 0) await execute(readFileSync(new URL('baseline.sql', import.meta.url), 'utf8'), []);
  for (const { id, postgres } of pendingMigrations(completed.map((row) => row.id))) {
    if (postgres !== undefined) await execute(postgres, []);
    await execute('INSERT INTO migration (id, at) VALUES ($1, $2)', [id, Date.now()]);
  }
}
