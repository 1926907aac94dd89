import { ConnectionError, ProgramError } from '@rolecall/roles/program';
import { failureOf, hasStatus, orUnknown, succeeds } from '../api/errors.ts';
import type { Session } from '../session.ts';
import { pauseAllocation, resumeAndWait, warnIfOverridden } from './allocation.ts';
import { checkJoined, findLivePeer, listNodes } from './nodes.ts';

/**
 * Returns true if this node is not serving in the cluster, so stopping it is harmless. A slow reply or a rejected
 * password is not proof of that.
 */
async function isOutOfCluster(session: Session): Promise<boolean> {
  const peer = await findLivePeer(session);
  if (peer !== undefined) {
    const nodes = await orUnknown(listNodes(peer, 'name'));
    return nodes !== undefined && !nodes.flat().includes(session.settings.name);
  }
  const failure = await failureOf(session.client.send('GET', '/_cluster/health?master_timeout=3s'));
  // The connection was refused, or the node reports that it has no master.
  return (failure instanceof ConnectionError && !failure.wasSent) || hasStatus(failure, 503);
}

async function prepareToStop(session: Session, nodes: number): Promise<void> {
  await resumeAndWait(session, nodes);
  await pauseAllocation(session);
  // Only speeds up the recovery.
  await orUnknown(session.client.send('POST', '/_flush', { timeoutMs: 60_000 }));
}

/** Prepares to stop this node, once the cluster has this many nodes and all shard copies. */
export async function drain(session: Session, nodes: number, { allowDowntime = false } = {}): Promise<void> {
  const failure = await failureOf(checkJoined(session.client));
  if (failure === undefined) await warnIfOverridden(session);
  if (allowDowntime) return failure === undefined ? pauseAllocation(session) : undefined;
  if (failure?.message.includes('certificate has expired')) {
    throw new ProgramError(
      `the certificate of ${session.settings.name} has expired, so it is unknown whether the node may stop. First apply a site that restarts no node, which renews the certificate`,
    );
  }
  if (failure !== undefined && (await isOutOfCluster(session))) return;
  await prepareToStop(session, nodes);
}

/** Like `drain`, for a server that the role takes over. It may not listen on the loopback address. */
export async function drainPrevious(session: Session, unit: string, nodes: number): Promise<void> {
  const client = (await succeeds(checkJoined(session.client))) ? session.client : await findLivePeer(session);
  if (client === undefined)
    throw new ProgramError(`no node reports a master, so it is unknown whether ${unit} may stop`);
  await warnIfOverridden({ ...session, client });
  await prepareToStop({ ...session, client }, nodes);
}
