import { WORK } from '../../paths.ts';
import { escapeName } from '../api/client.ts';
import { anything, decodeJson, listOf, mapOf, shape, text } from '../api/decode.ts';
import { QUORUM } from '../cluster/quorum.ts';
import type { SnapshotSession } from './api.ts';
import { canonicalJson } from './canonical-json.ts';
import type { Backup } from './description.ts';
import { type Cluster, persistentSettings, setPersistent } from './inventory.ts';
import { sortedUnique } from './lists.ts';
import { NO_INDEXES, type RestoreKind, startRestore } from './restore-indexes.ts';

/** Settings that refer to the nodes of one cluster. */
const NODE_SETTING =
  /^(discovery\.zen\.minimum_master_nodes|cluster\.metadata\.rolecall_\w+|cluster\.routing\.allocation\.(enable|(include|exclude|require)\._\w+))$/;

const nodeSettings = async (session: SnapshotSession): Promise<ReadonlyMap<string, unknown>> =>
  new Map([...(await persistentSettings(session))].filter(([key]) => NODE_SETTING.test(key)));

/** Returns why the templates and settings cannot be restored on these hosts, or undefined. */
export async function globalStateObstacle(
  { api }: SnapshotSession,
  backup: Backup,
  kind: RestoreKind,
): Promise<string | undefined> {
  const quorum = backup.settings.get(QUORUM);
  if (quorum !== undefined && backup.cluster.version.startsWith('6.')) {
    const nodes = await api.get('/_cat/nodes?format=json&h=node.role', listOf(shape({ 'node.role': text })));
    const masters = nodes.filter((node) => node['node.role'].includes('m'));
    if (Number(quorum) > masters.length) return `its settings require ${quorum} master-eligible nodes`;
  }
  return kind === 'drill' && backup.connections.length > 0 ? 'its settings connect to other systems' : undefined;
}

/** Restores templates, pipelines, scripts and settings, except for the settings that refer to nodes. */
export async function restoreGlobalState(session: SnapshotSession, cluster: Cluster, backup: Backup): Promise<void> {
  const { files, print } = session;
  // Without this record, the attempt after an interruption would take the backup's settings for the cluster's own.
  const record = `${WORK}/node-settings-${escapeName(cluster.uuid)}`;
  const recorded = await files.read(record);
  const own = recorded === undefined ? await nodeSettings(session) : decodeJson(recorded, mapOf(anything), record);
  await files.write(record, canonicalJson(own));
  await startRestore(session, backup, {
    indices: NO_INDEXES,
    include_global_state: true,
    feature_states: backup.features.size > 0 ? ['none'] : undefined,
  });
  const restored = await nodeSettings(session);
  const stale = sortedUnique([...own.keys(), ...restored.keys()]).filter(
    (key) => canonicalJson(own.get(key)) !== canonicalJson(restored.get(key)),
  );
  for (const key of stale)
    if (restored.has(key)) print(`not restoring the setting ${key}, which refers to the previous nodes`);
  if (stale.length > 0)
    await setPersistent(session, Object.fromEntries(stale.map((key) => [key, own.get(key) ?? null])));
  await files.remove(record);
}
