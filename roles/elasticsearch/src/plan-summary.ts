import type { Decision } from './topology.ts';

/** Returns what plans say about the cluster. There is a bootstrap node only if nothing shows an earlier cluster. */
export function planSummary(
  { founder }: Decision,
  nodes: number,
  isFormed: boolean,
): { readonly first: string; readonly restart?: string } {
  const created = nodes === 1 ? `new node on ${founder}` : `new cluster of ${nodes}`;
  return {
    first: founder === null ? 'takes over the existing cluster' : created,
    ...(isFormed && nodes > 1 && { restart: 'each node first waits for all shard copies' }),
  };
}
