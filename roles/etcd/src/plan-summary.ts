import { type Answers, valuesByHost } from '@rolecall/roles';
import type { Decision } from './topology.ts';

function firstApply({ founder, takesOver }: Decision, members: number, data: Answers<boolean>): string {
  if (founder === null) return 'takes over the existing cluster';
  // The bootstrap node may have the data of a stopped member.
  if (takesOver || valuesByHost(data).some(([, hasData]) => hasData))
    return `takes over the existing data on ${founder}${members > 1 ? '; the other hosts join it' : ''}`;
  return members === 1 ? `new server on ${founder}` : `new cluster of ${members}`;
}

/** Returns what plans say about the cluster. Members are drained only once it has formed. */
export const planSummary = (
  decision: Decision,
  members: number,
  isFormed: boolean,
  data: Answers<boolean>,
): { readonly first: string; readonly restart?: string } => ({
  first: firstApply(decision, members, data),
  ...(isFormed && members > 1 && { restart: 'the leader hands over before it restarts' }),
});
