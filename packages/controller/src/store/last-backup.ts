import type { StoreWrite } from './core/commit.ts';
import type { Database } from './core/database.ts';
import { positions } from './records.ts';

const NAME = 'controller-backup';

/** Records a successful backup of the controller. `at` is in epoch milliseconds. */
export const recordBackup = (at: number): StoreWrite => positions.put({ name: NAME, at });

/** Returns the time of the controller's last successful backup, or null if there was none. */
export const lastBackup = async (database: Database): Promise<number | null> =>
  (await positions.get(database, NAME))?.at ?? null;
