import { ProgramError } from '@rolecall/roles/program';
import { WORK } from '../../paths.ts';
import { escapeName } from '../api/client.ts';
import { decodeJson, mapOf, text } from '../api/decode.ts';
import type { SnapshotSession } from './api.ts';
import { canonicalJson } from './canonical-json.ts';
import type { Backup } from './description.ts';
import { listIndexes, listStreams } from './inventory.ts';
import { abbreviate, keysWhere, sortedUnique } from './lists.ts';
import { READER } from './repositories.ts';
import { snapshotPath } from './snapshot.ts';

export type RestoreKind = 'restore' | 'drill';

const allocation = (...names: readonly string[]) => names.map((name) => `index.routing.allocation.${name}`);

/** A restore drops what pins an index to the previous nodes. A drill must also fit on one node, and delete nothing. */
const INDEX_OVERRIDES = {
  restore: {
    ignore_index_settings: allocation(
      'require._*',
      'exclude._*',
      ...['_name', '_id', '_ip', '_host*', '_publish_ip'].map((name) => `include.${name}`),
    ),
  },
  drill: {
    ignore_index_settings: [
      ...allocation('require.*', 'exclude.*', 'include.*', 'total_shards_per_node'),
      'index.lifecycle.name',
    ],
    index_settings: { 'index.number_of_replicas': '0' },
  },
};

/** An empty list would select every index. */
export const NO_INDEXES = ['-*'];

export const startRestore = ({ api }: SnapshotSession, { snapshot }: Backup, body: object): Promise<void> =>
  api.change('POST', `${snapshotPath(READER, snapshot)}/_restore?master_timeout=4m`, body);

/** Makes room for the indexes. Deletes only indexes that a server or its tools create for themselves. */
async function clearConflicts(session: SnapshotSession, pending: Backup['indexes']): Promise<void> {
  const [foundIndexes, foundStreams] = [await listIndexes(session), await listStreams(session)];
  const streams = sortedUnique([...pending.values()].flatMap(({ stream }) => stream ?? [])).filter((name) =>
    foundStreams.has(name),
  );
  const indexes = keysWhere(
    pending,
    ({ stream, system }, name) => foundIndexes.has(name) && stream === undefined && !system,
  );
  const foreign = [...streams, ...indexes].filter((name) => !/^(\.|(ilm|slm)-history-\d)/.test(name));
  if (foreign.length > 0) {
    throw new ProgramError(
      `the new cluster already has ${abbreviate(foreign)}, which a restore never overwrites. Stop the clients that write there, save and delete these indexes, and repeat this command`,
    );
  }
  for (const name of [...streams, ...indexes]) session.print(`replacing ${name}, which the new cluster had created`);
  for (const name of streams) await session.api.change('DELETE', `/_data_stream/${escapeName(name)}`);
  for (const name of indexes) await session.api.change('DELETE', `/${escapeName(name)}`);
}

/** Restores the indexes that an earlier attempt has not. Their IDs tell them apart from indexes that clients created. */
export async function restoreIndexes(session: SnapshotSession, backup: Backup, kind: RestoreKind): Promise<void> {
  const record = `${WORK}/restored-${escapeName(backup.uuid)}`;
  const restored = new Map(decodeJson((await session.files.read(record)) ?? '{}', mapOf(text), record));
  const done = new Set(keysWhere(await listIndexes(session), ({ uuid }, name) => restored.get(name) === uuid));
  const pending = new Map([...backup.indexes].filter(([name]) => !done.has(name)));
  if (pending.size === 0) return;
  await clearConflicts(session, pending);
  const targets = sortedUnique([...pending].flatMap(([name, { system, stream }]) => (system ? [] : (stream ?? name))));
  const features = keysWhere(backup.features, (names) => names.some((name) => pending.has(name)));
  await startRestore(session, backup, {
    indices: targets.length > 0 ? targets : NO_INDEXES,
    include_global_state: false,
    feature_states: features.length > 0 ? features : undefined,
    ...INDEX_OVERRIDES[kind],
  });
  for (const [name, { uuid }] of await listIndexes(session)) if (pending.has(name)) restored.set(name, uuid);
  await session.files.write(record, canonicalJson(restored));
}
