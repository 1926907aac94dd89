import type { Database } from '../core/database.ts';

/** Disables fsync, which dominates test time. No test simulates a power failure. PostgreSQL is started without it. */
export async function withoutSyncs(database: Database): Promise<void> {
  if (database.dialect === 'sqlite') await database.run('PRAGMA synchronous = OFF');
}

/** Copies the evaluation cache into another SQLite store, so that sites don't have to be evaluated again. */
export async function copyEvaluationCache(from: Database, file: string): Promise<void> {
  if (from.dialect !== 'sqlite') return;
  await from.writes.flush();
  await from.run('ATTACH ? AS other', file);
  await from.run(`INSERT OR IGNORE INTO other.delta_base SELECT NULL, hash, family, checksum, content FROM main.delta_base
    WHERE hash IN (SELECT base FROM main.evaluation_cache)`);
  await from.run(`INSERT OR IGNORE INTO other.evaluation_cache SELECT NULL, key, at, base, checksum, content
    FROM main.evaluation_cache WHERE base IS NULL OR base IN (SELECT hash FROM other.delta_base)`);
  await from.run('DETACH other');
}

/** Executes statements that are separated by semicolons. */
export async function runScript(database: Database, script: string): Promise<void> {
  for (const statement of script.split(/;(?!\s*END\b)/)) if (statement.trim() !== '') await database.run(statement);
}

/** Changes hosts in a way that no write does, and reloads their cache. */
export async function updateHosts(database: Database, sql: string): Promise<void> {
  await database.run(sql);
  await database.hosts.load(database);
}

/** Writes a consistent copy of an SQLite store. */
export const copyTo = (database: Database, file: string): Promise<number> => database.run('VACUUM INTO ?', file);
