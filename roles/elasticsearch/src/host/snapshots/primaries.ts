import { ProgramError } from '@rolecall/roles/program';
import { type Decoded, field, flag, integer, listOf, mapOf, optional, shape, text } from '../api/decode.ts';
import { isActive } from '../cluster/copies.ts';
import { NodeDecisions } from '../cluster/recovery.ts';
import type { SnapshotSession } from './api.ts';
import { abbreviate, sortedUnique, sum } from './lists.ts';
import { waitFor } from './wait.ts';

const MAX_IDLE_ROUNDS = 15;

const ShardCopy = shape({
  index: text,
  shard: integer,
  primary: flag,
  state: text,
  unassigned_info: optional(
    shape({ allocation_status: optional(text), failed_attempts: optional(integer), details: optional(text) }),
  ),
});
type ShardCopy = Decoded<typeof ShardCopy>;

const RoutingTable = field('routing_table.indices', mapOf(field('shards', mapOf(listOf(ShardCopy)))));
const Explanation = shape({ node_allocation_decisions: NodeDecisions, allocate_explanation: optional(text) });

const isMoving = ({ state, unassigned_info: info }: ShardCopy): boolean =>
  state === 'INITIALIZING' || /throttled|fetching/.test(info?.allocation_status ?? '');

async function whyUnassigned(
  { api }: SnapshotSession,
  { index, shard, unassigned_info: info }: ShardCopy,
): Promise<string> {
  // The root cause, such as a wrong checksum, comes last.
  if (info?.failed_attempts && info.details)
    return info.details
      .replace(/\n\s+at .*/g, '')
      .replace(/\s+/g, ' ')
      .replace(/^.* (Caused by|nested): /, '')
      .slice(0, 1000);
  const reply = await api.json('POST', '/_cluster/allocation/explain', Explanation, { index, shard, primary: true });
  const reasons = sortedUnique(reply.node_allocation_decisions.flat().map(({ explanation }) => explanation));
  return abbreviate(reasons) || (reply.allocate_explanation ?? 'no node accepts the shards');
}

export async function restoreProgress({ api }: SnapshotSession): Promise<string> {
  const path = '/_cat/recovery?format=json&active_only=true&bytes=b&h=bytes_recovered';
  const bytes = sum(await api.get(path, listOf(field('bytes_recovered', integer))));
  return `${await api.get('/_cluster/health', field('active_shards', integer))} shards ready, ${bytes} bytes in transit`;
}

/** Waits until every shard of these indexes has been restored. Fails early if the cluster has given up. */
export function waitForPrimaries(session: SnapshotSession, indexes: readonly string[]): Promise<void> {
  const { api } = session;
  let idleRounds = 0;
  return waitFor(session, {
    title: 'the restore',
    async isDone() {
      const table = await api.get('/_cluster/state/routing_table', RoutingTable);
      const copies = indexes.flatMap((name) => [...(table.get(name)?.values() ?? [])].flat());
      const waiting = copies.filter(({ primary, state }) => primary && !isActive(state));
      if (waiting[0] === undefined) return true;
      idleRounds = waiting.some(isMoving) ? 0 : idleRounds + 1;
      if (idleRounds < MAX_IDLE_ROUNDS) return false;
      const failed = abbreviate(sortedUnique(waiting.map(({ index }) => index)));
      throw new ProgramError(
        `cannot restore ${failed}: ${await whyUnassigned(session, waiting[0])}. Fix the cause, delete these indexes, and repeat this command`,
      );
    },
    describeProgress: () => restoreProgress(session),
  });
}
