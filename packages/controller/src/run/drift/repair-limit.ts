import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { recentRepairs } from '../../store/records.ts';

export const MAX_REPAIRS_PER_HOUR = 3;
const HOUR_MS = 3_600_000;

/**
 * Counts an immediate repair, or returns false if the host has had so many that another tool is probably undoing them.
 * Calls must not overlap.
 */
export async function countRepair(database: Database, host: string, now: number): Promise<boolean> {
  const { repairs = [] } = (await recentRepairs.get(database, 'all')) ?? {};
  const recent = repairs.filter(({ at }) => Math.abs(now - at) < HOUR_MS);
  if (recent.filter((repair) => repair.host === host).length >= MAX_REPAIRS_PER_HOUR) return false;
  await commit(database, recentRepairs.put({ name: 'all', repairs: [...recent, { host, at: now }] }));
  return true;
}
