import { ProgramError } from '@rolecall/roles/program';
import { orUnknown } from '../api/errors.ts';
import type { Session } from '../session.ts';
import { readSettings } from './cluster-settings.ts';
import { isActive } from './copies.ts';
import { EXCLUDED, exclude, namesIn } from './exclusions.ts';
import { healthColumn, whyUnavailable } from './health.ts';
import { holdsData, listNodes } from './nodes.ts';
import { measureProgress, retryAllocations, shortenUnlessRecovering } from './recovery.ts';

interface Obstacle {
  readonly reason: string;
  readonly lacksNodes?: true;
  readonly shardsLeft?: number;
}

async function checkShards(
  { client, settings }: Session,
  node: string,
  staying: number,
): Promise<Obstacle | undefined> {
  const active = await healthColumn(client, 'shards');
  if (active === undefined) return { reason: `${settings.name} does not report the cluster's health` };
  const rows = await orUnknown(client.table('/_cat/shards?h=index,shard,state,node'));
  if (rows === undefined) return { reason: `${settings.name} does not list the shards` };
  // A relocating copy is listed as "SOURCE -> ADDRESS ID TARGET".
  const copies = rows.map(([index, shard, state, ...holders]) => ({
    shard: `${index}[${shard}]`,
    state,
    isSafe: isActive(state) && holders[0] !== node && holders.at(-1) !== node,
  }));
  if (copies.filter(({ state }) => isActive(state)).length !== Number(active))
    return { reason: 'the list of shards is incomplete or changing' };
  const left = [...Map.groupBy(copies, ({ shard }) => shard)]
    .filter(([, all]) => all.filter(({ isSafe }) => isSafe).length < Math.min(all.length, staying))
    .map(([shard]) => shard);
  if (left.length === 0) return undefined;
  return {
    reason: `${left.length} shards lack copies outside ${node}, such as ${left.slice(0, 5).join(' ')}`,
    shardsLeft: left.length,
  };
}

/**
 * Returns undefined if this many other nodes are present and have all copies of every shard, so the node can stop safely.
 * Its own shard count proves nothing, because a crashed node has no shards either.
 */
async function findObstacle(session: Session, node: string, others: number): Promise<Obstacle | undefined> {
  const settings = await orUnknown(readSettings(session.client));
  if (settings === undefined) return { reason: `${session.settings.name} is not responding or has no elected master` };
  if (!namesIn(settings, EXCLUDED).includes(node)) return { reason: `shards may still be allocated to ${node}` };
  const nodes = (await orUnknown(listNodes(session.client, 'name,node.role'))) ?? [];
  const staying = nodes.filter(([name, roles]) => name !== node && holdsData(roles)).length;
  if (staying < others)
    return { reason: `only ${staying} of the ${others} other nodes are in the cluster`, lacksNodes: true };
  return checkShards(session, node, staying);
}

/** Recipes ask the same question with emptied.sh, because they may run before this program is installed. */
export async function reportEmptied(session: Session, node: string, others: number): Promise<boolean> {
  const obstacle = await findObstacle(session, node, others);
  if (obstacle !== undefined) session.print(obstacle.reason);
  return obstacle === undefined;
}

async function timeoutFor(session: Session, { lacksNodes }: Obstacle): Promise<{ limitMs: number; advice: string }> {
  const { movingMs } = session.settings;
  const unavailable = await whyUnavailable(session);
  if (unavailable === undefined && !lacksNodes)
    return { limitMs: movingMs, advice: 'Check that the other nodes have room' };
  return {
    limitMs: await shortenUnlessRecovering(session.client, movingMs),
    advice: `Start the missing nodes, and repeat this command${unavailable === undefined ? '' : `: ${unavailable}`}`,
  };
}

/** Moves a node's shards to the other nodes. Only time without progress counts towards the timeout. */
export async function empty(session: Session, node: string, others: number): Promise<void> {
  const { client, clock } = session;
  await exclude(session, node);
  let best = { shardsLeft: Number.POSITIVE_INFINITY, progress: 0, at: clock.now() };
  for (let round = 0; ; round++) {
    const obstacle = await findObstacle(session, node, others);
    if (obstacle === undefined) return;
    const shardsLeft = Math.min(obstacle.shardsLeft ?? best.shardsLeft, best.shardsLeft);
    const progress = await measureProgress(client);
    if (shardsLeft < best.shardsLeft || progress > best.progress) best = { shardsLeft, progress, at: clock.now() };
    const { limitMs, advice } = await timeoutFor(session, obstacle);
    if (clock.now() - best.at >= limitMs)
      throw new ProgramError(`no shard has left ${node} for ${limitMs / 1000} s: ${obstacle.reason}. ${advice}`);
    if (round % 12 === 0) session.print(obstacle.reason);
    if (round % 12 === 11) await retryAllocations(client);
    await clock.sleep('5s');
  }
}
