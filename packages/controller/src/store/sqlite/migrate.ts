import type { DatabaseSync } from 'node:sqlite';
import { pendingMigrations } from '../migrations.ts';

/** Runs pending migrations in one transaction. After an error, close the connection to roll them back. */
export function migrate(sqlite: DatabaseSync): void {
  sqlite.exec('CREATE TABLE IF NOT EXISTS migration (id TEXT PRIMARY KEY, at INTEGER NOT NULL) STRICT');
  sqlite.exec('BEGIN IMMEDIATE');
  const done = sqlite.prepare('SELECT id FROM migration').all();
  for (const migration of pendingMigrations(done.map(({ id }) => String(id)))) {
    sqlite.exec(migration.sql);
    sqlite.prepare('INSERT INTO migration (id, at) VALUES (?, ?)').run(migration.id, Date.now());
  }
  sqlite.exec('COMMIT');
}
