import type { Client } from '../api/client.ts';
import { field, listOrEmpty, shape, text } from '../api/decode.ts';
import { orUnknown } from '../api/errors.ts';

const INTERVENTION_MS = 300_000;

/** Returns a number that grows while data moves: started copies first, then the MiB of those in transit. */
export async function measureProgress(client: Client): Promise<number> {
  const copies = (await orUnknown(client.table('/_cat/shards?h=state'))) ?? [];
  const transfers = (await orUnknown(client.table('/_cat/recovery?active_only=true&bytes=mb&h=bytes_recovered'))) ?? [];
  const moved = transfers.reduce((sum, [size = '']) => sum + (Number.parseInt(size, 10) || 0), 0);
  return copies.filter((row) => row.includes('STARTED')).length * 1e9 + moved;
}

/** A missing node, master or primary needs manual intervention, so that wait ends after five minutes. */
export async function shortenUnlessRecovering(client: Client, limitMs: number): Promise<number> {
  if (limitMs <= INTERVENTION_MS) return limitMs;
  const active = await orUnknown(client.table('/_cat/recovery?active_only=true&h=index'));
  return active !== undefined && active.length > 0 ? limitMs : INTERVENTION_MS;
}

/** The reasons of each node in a reply of `/_cluster/allocation/explain`. */
export const NodeDecisions = listOrEmpty(field('deciders', listOrEmpty(shape({ decider: text, explanation: text }))));

/** Returns the cluster's reasons for not allocating a copy, or an empty string. */
export async function explainMissingCopy(client: Client): Promise<string> {
  const path = '/_cluster/allocation/explain?filter_path=node_allocation_decisions.deciders';
  const decisions = (await orUnknown(client.get(path, field('node_allocation_decisions', NodeDecisions)))) ?? [];
  // "same_shard" applies to every node that has a copy.
  const reasons = decisions.flat().filter(({ decider }) => decider !== 'same_shard');
  return [...new Set(reasons.map(({ explanation }) => explanation))].sort().slice(0, 3).join(';');
}

/** After five failures, the cluster stops allocating a copy until a retry is requested. */
export async function retryAllocations(client: Client): Promise<void> {
  await orUnknown(client.send('POST', '/_cluster/reroute?retry_failed=true&metric=none', { timeoutMs: 30_000 }));
}
