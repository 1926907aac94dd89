import { ProgramError } from '@rolecall/roles/program';
import type { Client } from '../api/client.ts';
import { integer, text } from '../api/decode.ts';
import { orUnknown } from '../api/errors.ts';
import type { Session } from '../session.ts';
import { indexesLackingCopies, indexTable } from './copies.ts';
import { explainMissingCopy, measureProgress, retryAllocations, shortenUnlessRecovering } from './recovery.ts';

/** Returns one column of the cluster's health, or undefined if the node does not report it. */
export const healthColumn = async (client: Client, column: string): Promise<string | undefined> =>
  (await orUnknown(client.table(`/_cat/health?h=${column}`)))?.[0]?.[0];

async function readHealth(client: Client) {
  const [[status, nodes, dataNodes] = []] = await client.table('/_cat/health?h=status,node.total,node.data');
  return {
    status: text(status, 'status'),
    nodes: integer(nodes, 'node.total'),
    dataNodes: integer(dataNodes, 'node.data'),
  };
}

/** Returns undefined if every shard has a primary. */
export async function whyUnavailable({ client, settings }: Session): Promise<string | undefined> {
  const status = await healthColumn(client, 'status');
  if (status === undefined) return `${settings.name} is not responding or has no elected master`;
  if (status === 'green' || status === 'yellow') return undefined;
  const red = (await orUnknown(indexTable(client, 'h=index&health=red'))) ?? [];
  return `these indexes have shards without any copy: ${red.slice(0, 10).flat().join(' ')}. Bring back the node that has them, or restore or delete the indexes`;
}

/**
 * Returns undefined if the cluster has this many nodes, and all shard copies. Yellow counts as healthy if an index
 * requests more copies than there are nodes.
 */
export async function whyUnhealthy(session: Session, nodes: number): Promise<string | undefined> {
  const health = await orUnknown(readHealth(session.client));
  if (health === undefined) return 'the node is not responding or has no elected master';
  if (health.nodes < nodes) return `${health.nodes} of ${nodes} nodes are in the cluster`;
  if (health.status === 'green') return undefined;
  if (health.status !== 'yellow') {
    const reason = await whyUnavailable(session);
    return reason === undefined ? health.status : `${health.status}: ${reason}`;
  }
  const lacking = await orUnknown(indexesLackingCopies(session.client, health.dataNodes));
  if (lacking === undefined) return 'yellow, and the node did not report which shard copies are missing';
  return lacking.length === 0 ? undefined : `yellow: missing shard copies in ${lacking.join(' ')}`;
}

/** Prints the problem, in the form that `isWhole` reads. */
export async function reportHealth(session: Session, nodes: number, withProgress: boolean): Promise<boolean> {
  const problem = await whyUnhealthy(session, nodes);
  if (problem === undefined) return true;
  session.print(problem);
  if (withProgress) session.print(`moved ${await measureProgress(session.client)}`);
  return false;
}

/** Only time without progress counts towards the timeout. */
export async function waitUntilHealthy(session: Session, nodes: number): Promise<void> {
  const {
    client,
    clock,
    settings: { recoveryMs },
  } = session;
  let best = { progress: 0, at: clock.now() };
  for (let round = 0; ; round++) {
    const problem = await whyUnhealthy(session, nodes);
    if (problem === undefined) return;
    const progress = await measureProgress(client);
    if (progress > best.progress) best = { progress, at: clock.now() };
    const limitMs = problem.startsWith('yellow') ? recoveryMs : await shortenUnlessRecovering(client, recoveryMs);
    const isStuck = clock.now() - best.at >= limitMs;
    if (isStuck || round % 15 === 0) {
      const explanation = await explainMissingCopy(client);
      const report = explanation === '' ? problem : `${problem}. The cluster reports: ${explanation}`;
      if (isStuck) throw new ProgramError(`timed out after ${limitMs / 1000} s without recovery progress: ${report}`);
      session.print(report);
    }
    if (round % 30 === 29) await retryAllocations(client);
    await clock.sleep('2s');
  }
}
