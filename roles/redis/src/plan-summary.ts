import { valuesByHost } from '@rolecall/roles';
import type { Observed } from './observed.ts';

/** Returns what plans say about the cluster. A server or data that is already there makes the first apply a take-over. */
export function planSummary(primary: string, members: number, { server, found }: Observed) {
  const isTakeOver = valuesByHost(server).length > 0 || valuesByHost(found).some(([, { written }]) => written !== null);
  const what = isTakeOver ? 'takes over the existing data' : members === 1 ? 'new server' : `new cluster of ${members}`;
  if (members === 1) return { first: what };
  return { first: `${what}; ${primary} is the primary`, restart: 'the primary hands over first' };
}
