import type { Decision } from './topology.ts';

/** Returns what plans say about the cluster. There is a bootstrap node only if nothing shows an earlier cluster. */
export function planSummary(
  { founder, takenOver }: Decision,
  members: number,
  isFormed: boolean,
): { readonly first: string; readonly restart?: string } {
  const created = members === 1 ? `new node on ${founder}` : `new cluster of ${members}`;
  const first = founder === null ? 'takes over the existing cluster' : created;
  const isDrained = members > 1 && (isFormed || takenOver !== undefined);
  return { first, ...(isDrained && { restart: 'each member is drained first' }) };
}
