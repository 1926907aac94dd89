import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/**
 * Returns how long history is kept, in milliseconds. Null means forever, and undefined means not set since the upgrade.
 */
export const retentionOf = (database: Database): number | null | undefined =>
  database.get<{ keep_ms: number | null }>('SELECT keep_ms FROM retention')?.keep_ms;

export const setRetention = defineWrite((database: Database, keepMs: number | null): number =>
  database.run('INSERT OR REPLACE INTO retention (one, keep_ms) VALUES (1, ?)', keepMs),
);

/** Returns the highest term of a site that can no longer be rolled back, or -1 if nothing was pruned. */
export const rollbackLimitOf = (database: Database, site: string): number =>
  database.get<{ term: number }>('SELECT term FROM rollback_limit WHERE site = ?', site)?.term ?? -1;

export const raiseRollbackLimit = defineWrite((database: Database, site: string, term: number): number =>
  database.run(
    'INSERT INTO rollback_limit (site, term) VALUES (?, ?) ON CONFLICT DO UPDATE SET term = max(term, excluded.term)',
    ...[site, term],
  ),
);
