import { FOUNDING, MEMBER_OF } from '../../paths.ts';
import { field, text } from '../api/decode.ts';
import { orUnknown, ReplyError, succeeds } from '../api/errors.ts';
import type { Session } from '../session.ts';
import { HELD_BY, isPaused, resumeAllocation } from './allocation.ts';
import { readSettings, waitForSettings } from './cluster-settings.ts';
import { healthColumn, waitUntilHealthy } from './health.ts';
import { checkJoined } from './nodes.ts';
import { waitForServer } from './server.ts';

/** Returns the cluster's ID. A new master reports the cluster's health before it has loaded the cluster's state. */
const waitForCluster = (session: Session): Promise<string> =>
  waitForServer(session, 'did not join its cluster', async () => {
    await checkJoined(session.client);
    const path = '/_cluster/state/version?local=true&filter_path=cluster_name,cluster_uuid';
    const id = await session.client.get(path, field('cluster_uuid', text));
    if (id === '' || id === '_na_') throw new ReplyError('the cluster has no ID yet');
    return id;
  });

export async function isSettled({ client, files }: Session): Promise<boolean> {
  if ((await files.read(MEMBER_OF)) === undefined || (await files.read(FOUNDING)) !== undefined) return false;
  if (!(await succeeds(checkJoined(client)))) return false;
  const settings = await orUnknown(readSettings(client));
  return settings !== undefined && !isPaused(settings);
}

/** Waits until the node is in a cluster, records which one, and waits for all shard copies. */
export async function settle(session: Session): Promise<void> {
  const { client, files, settings } = session;
  if (!(await isSettled(session))) {
    const id = await waitForCluster(session);
    await files.write(MEMBER_OF, `cluster=${settings.cluster}\nid=${id}\nnode=${settings.name}\n`, { mode: 0o644 });
    // From now on, a start without data must not create another cluster.
    await files.remove(FOUNDING);
    await resumeAllocation(session);
  }
  // The first master of a new cluster may have no data nodes yet.
  if ((await healthColumn(client, 'node.data')) !== '0') await waitUntilHealthy(session, 1);
}

/** Runs after every start. After a rollback or reboot, no other task runs before the cluster must be green again. */
export async function resumeAfterStart(session: Session): Promise<void> {
  await waitForCluster(session);
  if ((await waitForSettings(session)).get(HELD_BY) === session.settings.name) await resumeAllocation(session);
}
