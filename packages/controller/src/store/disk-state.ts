import { statfsSync } from 'node:fs';
import type { Output } from '@rolecall/protocol';
import type { Database } from './database.ts';

const FULL_BYTES = 1024 * 1024;
/** Space is low if less than both of these is free. */
const LOW_BYTES = 256 * 1024 * 1024;
const LOW_SHARE = 0.05;
/** While the disk stays full, agents and runs fail to write more often than this. */
const RECENT_MS = 60_000;

/** How much room the data folder has. A failed write also counts, because a quota does not show in the free space. */
export function diskStateOf(data: string, database: Database): NonNullable<Output<'status'>['disk']> {
  const { bavail, bfree, blocks, bsize, files, ffree } = statfsSync(data);
  const freeBytes = (process.geteuid?.() === 0 ? bfree : bavail) * bsize;
  const hasFailed = database.fullAt !== undefined && performance.now() - database.fullAt < RECENT_MS;
  if (hasFailed || freeBytes < FULL_BYTES || (files > 0 && ffree === 0)) return { state: 'full', freeBytes };
  return { state: freeBytes < Math.min(LOW_BYTES, LOW_SHARE * blocks * bsize) ? 'low' : 'ok', freeBytes };
}
