import type { Database } from '../database.ts';

/** No test takes the power away, and a sync of the disk for each commit takes most of its time. */
export const withoutSyncs = (database: Database): void => database.exec('PRAGMA synchronous = OFF');

/** Lets another store know what sites have answered in this one, so that they need not be asked again. */
export const copyAnswers = (from: Database, file: string): void =>
  from.exec(`
    ATTACH '${file}' AS other;
    INSERT OR IGNORE INTO other.delta_base SELECT NULL, hash, family, checksum, content FROM main.delta_base
      WHERE hash IN (SELECT base FROM main.evaluation_cache);
    INSERT OR IGNORE INTO other.evaluation_cache SELECT NULL, key, at, base, checksum, content FROM main.evaluation_cache;
    DETACH other;
  `);
