import { ProgramError } from '@rolecall/roles/program';
import type { SnapshotSession } from './api.ts';
import { type Measurement, measure, possibleCounts } from './counts.ts';
import type { Backup, SavedIndex } from './description.ts';
import {
  type Cluster,
  type Index,
  listDefinitions,
  listIndexes,
  listStreams,
  persistentSettings,
  type Stream,
} from './inventory.ts';
import { abbreviate, keysWhere } from './lists.ts';
import type { Snapshot } from './snapshot.ts';

interface MeasuredIndex extends Index {
  readonly measured: Measurement | undefined;
}

/** A cluster's contents. Clients keep writing, so a snapshot is described by one survey before it and one after. */
export interface Survey {
  readonly indexes: ReadonlyMap<string, MeasuredIndex>;
  readonly streams: ReadonlyMap<string, Stream>;
  readonly definitions: readonly string[];
}

export async function survey(session: SnapshotSession, cluster: Cluster): Promise<Survey> {
  const indexes = new Map<string, MeasuredIndex>();
  for (const [name, index] of await listIndexes(session))
    indexes.set(name, { ...index, measured: index.isClosed ? undefined : await measure(session, cluster, name) });
  return { indexes, streams: await listStreams(session), definitions: await listDefinitions(session) };
}

function inBoth(before: readonly string[], after: readonly string[]): readonly string[] {
  const known = new Set(before);
  return after.filter((name) => known.has(name));
}

function describeIndex(before: MeasuredIndex | undefined, after: MeasuredIndex | undefined): SavedIndex {
  if (after === undefined || (before !== undefined && before.uuid !== after.uuid)) return {};
  const start = before === undefined ? { documents: 0, applied: 0, begun: 0 } : before.measured;
  const end = after.measured;
  return {
    aliases: inBoth(before?.aliases ?? [], after.aliases),
    closed: after.isClosed || undefined,
    count: start && end && { ...possibleCounts(start, end), applied: start.applied, begun: end.begun },
  };
}

function describeIndexes(snapshot: Snapshot, before: Survey, after: Survey): ReadonlyMap<string, SavedIndex> {
  const indexes = new Map(
    snapshot.indices.toSorted().map((name) => [name, describeIndex(before.indexes.get(name), after.indexes.get(name))]),
  );
  const amend = (names: readonly string[], more: SavedIndex): void => {
    for (const name of names) if (indexes.has(name)) indexes.set(name, { ...indexes.get(name), ...more });
  };
  // If the server has feature states, system indexes and streams can only be restored through them.
  const features = snapshot.feature_states;
  if (features !== undefined) {
    const system = [
      ...features.flatMap(({ indices }) => indices),
      ...keysWhere(after.indexes, ({ isSystem }) => isSystem),
    ];
    amend(system, { system: true });
  }
  for (const name of snapshot.data_streams) {
    const stream = after.streams.get(name) ?? before.streams.get(name);
    if (stream !== undefined)
      amend(stream.indexes, features !== undefined && stream.isSystem ? { system: true } : { stream: name });
  }
  return indexes;
}

/** Throws if the snapshot lacks an open index that existed throughout. */
export function describeContents(
  snapshot: Snapshot,
  before: Survey,
  after: Survey,
): Pick<Backup, 'indexes' | 'definitions' | 'features' | 'omitted'> {
  const indexes = describeIndexes(snapshot, before, after);
  const missing = keysWhere(
    before.indexes,
    ({ isClosed, uuid }, name) => !indexes.has(name) && !isClosed && after.indexes.get(name)?.uuid === uuid,
  );
  if (missing.length > 0)
    throw new ProgramError(`the snapshot ${snapshot.name} lacks these indexes: ${abbreviate(missing)}`);
  return {
    indexes,
    definitions: inBoth(before.definitions, after.definitions),
    features: new Map(snapshot.feature_states?.map(({ feature_name, indices }) => [feature_name, indices])),
    omitted: keysWhere(before.indexes, ({ isClosed }, name) => isClosed && !indexes.has(name)),
  };
}

/** The settings that a restore must know in advance. Others may contain secrets. */
const SAVED_SETTINGS = ['cluster.max_shards_per_node', 'discovery.zen.minimum_master_nodes'];
const CONNECTION_SETTING = /^((cluster|search)\.remote\.|xpack\.(monitoring\.exporters|notification)\.)/;

export async function describeSettings(session: SnapshotSession): Promise<Pick<Backup, 'settings' | 'connections'>> {
  const all = await persistentSettings(session);
  return {
    settings: new Map(SAVED_SETTINGS.filter((key) => all.has(key)).map((key) => [key, String(all.get(key))])),
    connections: [...all.keys()].filter((key) => CONNECTION_SETTING.test(key)),
  };
}
