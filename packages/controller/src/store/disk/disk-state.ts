import { statfsSync } from 'node:fs';
import type { Output } from '@rolecall/protocol';
import type { Database } from '../core/database.ts';

const FULL_BYTES = 1024 * 1024;
/** Disk space counts as low when the free space is below both thresholds. */
const LOW_BYTES = 256 * 1024 * 1024;
const LOW_SHARE = 0.05;
/**
 * How long a failed write counts as recent. While the disk stays full, writes from agents and runs fail more often than
 * this.
 */
const RECENT_MS = 60_000;

/**
 * Returns the free space and state of the data directory. A failed write also counts as full, because quotas don't show
 * up in the free space.
 */
export function diskStateOf(data: string, database: Database): NonNullable<Output<'status'>['disk']> {
  const { bavail, bfree, blocks, bsize, files, ffree } = statfsSync(data);
  const freeBytes = (process.geteuid?.() === 0 ? bfree : bavail) * bsize;
  const hasFailed = database.writes.fullAt !== undefined && performance.now() - database.writes.fullAt < RECENT_MS;
  if (hasFailed || freeBytes < FULL_BYTES || (files > 0 && ffree === 0)) return { state: 'full', freeBytes };
  return { state: freeBytes < Math.min(LOW_BYTES, LOW_SHARE * blocks * bsize) ? 'low' : 'ok', freeBytes };
}
