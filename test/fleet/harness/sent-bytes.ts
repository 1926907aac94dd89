import type { LabHost } from '../../lab/lab.ts';
import { out } from './fleet.ts';

/** Returns how much a host has sent over the network since it booted. */
export async function sentBytes(host: LabHost): Promise<number> {
  const rows = (await out(host, 'cat', '/proc/net/dev')).split('\n').map((line) => line.trim().split(/[:\s]+/));
  return rows.slice(2).reduce((sum, row) => (row[0] === 'lo' ? sum : sum + Number(row[9] ?? 0)), 0);
}
