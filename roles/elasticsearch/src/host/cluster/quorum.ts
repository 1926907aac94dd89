// Elasticsearch 6 must be told how many master-eligible nodes make a majority, or a partition can elect two masters.
// Each node gets the number when it starts, and a cluster setting overrides it on the nodes that are already running.
import { anything, field, mapOf, mapOrEmpty, shape, text } from '../api/decode.ts';
import type { Session } from '../session.ts';
import { changeSettings } from './cluster-settings.ts';
import { listNodes } from './nodes.ts';
import { waitForServer } from './server.ts';

export const QUORUM = 'discovery.zen.minimum_master_nodes';

const AllSettings = shape({ persistent: mapOf(anything), transient: mapOf(anything) });

async function desiredQuorum({ client, settings }: Session): Promise<number | null | 'keep'> {
  const nodes = await listNodes(client, 'version,node.role');
  // In version 8, a leftover would block all changes to cluster settings.
  if (!settings.needsQuorum) return nodes.some(([version]) => version?.startsWith('6.')) ? 'keep' : null;
  // During a move, more nodes are present than the site lists. The cluster rejects a number that it cannot reach.
  const present = nodes.filter(([, roles]) => roles?.includes('m')).length;
  const majority = Math.floor(Math.max(present, settings.masters) / 2) + 1;
  return present < majority ? 'keep' : majority;
}

async function quorumsAtStart({ client }: Session): Promise<readonly string[]> {
  const path = `/_nodes/master:true/settings?filter_path=nodes.*.settings.${QUORUM}`;
  return [...(await client.get(path, field('nodes', mapOrEmpty(field(`settings.${QUORUM}`, text))))).values()];
}

export async function isQuorumSet(session: Session): Promise<boolean> {
  const desired = await desiredQuorum(session);
  if (desired === 'keep') return true;
  const { persistent, transient } = await session.client.get('/_cluster/settings?flat_settings=true', AllSettings);
  const overrides = [...persistent, ...transient].filter(([key]) => key.endsWith(QUORUM)).map(([, value]) => value);
  if (desired === null) return overrides.length === 0;
  const current = overrides.length > 0 ? overrides : await quorumsAtStart(session);
  return current.length > 0 && current.every((value) => value === `${desired}`);
}

/** The setting is transient, because a persistent one would end up in snapshots and keep them from smaller clusters. */
export async function setQuorum(session: Session): Promise<void> {
  const desired = await waitForServer(session, 'did not list the nodes', () => desiredQuorum(session));
  if (desired !== 'keep') await changeSettings(session, { [QUORUM]: null }, { [QUORUM]: desired });
}
