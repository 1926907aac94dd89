import type { ArtifactRow, RunId, UseName } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** A successful restore drill. */
interface Drill {
  readonly site: string;
  readonly use: UseName;
  /** The restored backup: its checksum if the controller stores it, otherwise the value passed to the role. */
  readonly backup: string;
  readonly run: RunId;
  /** Epoch milliseconds. */
  readonly at: number;
  /** The counts found in the restored data. */
  readonly found: string;
}

/** Records a drill. Only the latest one per backup is kept. */
export const recordDrill = defineWrite((database: Database, { site, use, backup, run, at, found }: Drill): void => {
  database.run(
    `INSERT INTO drill (site, use, backup, run, at, found) VALUES (?, ?, ?, ?, ?, ?)
     ON CONFLICT DO UPDATE SET run = excluded.run, at = excluded.at, found = excluded.found`,
    ...[site, use, backup, run, at, found],
  );
});

/** Returns the latest drill that restored this backup, or null if there is none. */
export const lastDrillOf = (database: Database, backup: string): ArtifactRow['drilled'] =>
  database.get<NonNullable<ArtifactRow['drilled']>>(
    'SELECT site, use, run, at, found FROM drill WHERE backup = ? ORDER BY at DESC LIMIT 1',
    backup,
  ) ?? null;
