import { diagnostic, ProgramError } from '@rolecall/roles/program';
import { escapeName } from '../api/client.ts';
import {
  type Decoded,
  type Decoder,
  field,
  firstOf,
  integer,
  listOf,
  listOrEmpty,
  optional,
  shape,
  text,
} from '../api/decode.ts';
import { failureOf, orUnknown } from '../api/errors.ts';
import type { SnapshotSession } from './api.ts';
import type { Cluster } from './inventory.ts';
import { abbreviate } from './lists.ts';
import { repositoryPath } from './repositories.ts';
import { waitFor } from './wait.ts';

export const snapshotPath = (repository: string, name: string): string =>
  `${repositoryPath(repository)}/${escapeName(name)}`;

const ofSnapshot = <T>(decode: Decoder<T>): Decoder<T> => field('snapshots', firstOf(decode));

/** Returns the part of a snapshot's name that identifies the cluster. */
export const ownerOf = ({ uuid }: Pick<Cluster, 'uuid'>): string =>
  uuid
    .toLowerCase()
    .replace(/[^a-z0-9]/g, '')
    .slice(0, 12);

export const snapshotName = (cluster: Cluster, date: Date): string =>
  `rolecall-${date.toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-')}-${ownerOf(cluster)}`;

/** Returns the backups that any cluster has written to a repository, oldest first. */
export async function listBackups({ api }: SnapshotSession, repository: string) {
  const path = `${repositoryPath(repository)}/_all?verbose=false&filter_path=snapshots.snapshot,snapshots.state`;
  const snapshots = await api.get(
    path,
    field('snapshots', listOrEmpty(shape({ snapshot: text, state: optional(text) }))),
  );
  return snapshots
    .flatMap(({ snapshot: name, state }) => {
      const owner = /^rolecall-\d{8}-\d{6}-(\w+)$/.exec(name)?.[1];
      return owner === undefined ? [] : [{ name, owner, state }];
    })
    .sort((left, right) => (left.name < right.name ? -1 : 1));
}

export const listOwnBackups = async (session: SnapshotSession, repository: string, cluster: Pick<Cluster, 'uuid'>) =>
  (await listBackups(session, repository)).filter(({ owner }) => owner === ownerOf(cluster));

const Snapshot = shape({
  uuid: text,
  state: text,
  reason: optional(text),
  failures: listOrEmpty(shape({ index: text, shard_id: integer, reason: optional(text) })),
  shards: optional(shape({ total: integer, successful: integer, failed: integer })),
  indices: listOf(text),
  data_streams: listOrEmpty(text),
  feature_states: optional(listOf(shape({ feature_name: text, indices: listOf(text) }))),
});
export type Snapshot = Decoded<typeof Snapshot> & { readonly name: string };

/** Throws unless the snapshot is complete. */
export async function readSnapshot({ api }: SnapshotSession, repository: string, name: string): Promise<Snapshot> {
  const snapshot = await api.get(snapshotPath(repository, name), ofSnapshot(Snapshot));
  const { state, reason, failures, shards } = snapshot;
  if (state === 'SUCCESS' && failures.length === 0 && shards?.failed === 0 && shards.successful === shards.total)
    return { ...snapshot, name };
  const details = failures.map((failure) => `${failure.index}[${failure.shard_id}]: ${failure.reason}`);
  throw new ProgramError(
    `the snapshot ${name} has the state ${state}, and cannot be used as a backup. ${abbreviate(reason === undefined ? details : [reason, ...details])}`,
  );
}

const Size = field('size_in_bytes', optional(integer));
const Status = shape({
  shards_stats: shape({ done: integer, total: integer }),
  stats: shape({ processed: Size, incremental: Size }),
});

export async function snapshotProgress({ api }: SnapshotSession, path: string): Promise<string> {
  const filter = 'filter_path=snapshots.shards_stats,snapshots.stats';
  const { shards_stats: shards, stats } = await api.get(`${path}/_status?${filter}`, ofSnapshot(Status));
  return `${shards.done} of ${shards.total} shards, ${stats.processed ?? stats.incremental ?? 0} bytes`;
}

/** Waits until the snapshot has ended, in any state. `kinds` selects the indexes, for example "open". */
export async function takeSnapshot(
  session: SnapshotSession,
  repository: string,
  name: string,
  kinds: readonly string[],
): Promise<void> {
  const { api } = session;
  const path = snapshotPath(repository, name);
  const body = { indices: '*', expand_wildcards: kinds.join(','), include_global_state: true, partial: false };
  await api.change('PUT', `${path}?master_timeout=4m`, body);
  await waitFor(session, {
    title: `the snapshot ${name}`,
    isDone: async () =>
      (await api.get(`${path}?filter_path=snapshots.state`, ofSnapshot(field('state', text)))) !== 'IN_PROGRESS',
    describeProgress: () => snapshotProgress(session, path),
  });
}

/**
 * Returns the snapshot's size, and how much of it the repository lacked. They are undefined if the server does not report
 * them in time, which is not a reason to discard the snapshot.
 */
export async function sizesOf({ api }: SnapshotSession, repository: string, name: string) {
  const path = `${snapshotPath(repository, name)}/_status?filter_path=snapshots.stats`;
  const stats = await orUnknown(api.get(path, ofSnapshot(field('stats', shape({ total: Size, incremental: Size })))));
  return { bytes: stats?.total, sent: stats?.incremental };
}

export async function deleteSnapshots(
  { client, print, warn, settings }: SnapshotSession,
  repository: string,
  names: readonly string[],
): Promise<void> {
  const timeoutMs = Math.max(settings.recoveryMs, 60_000);
  for (const name of names) {
    const failure = await failureOf(client.send('DELETE', snapshotPath(repository, name), { timeoutMs }));
    if (failure === undefined) print(`deleted the old snapshot ${name}`);
    else warn(diagnostic('old_backups_not_deleted', `cannot delete the old snapshot ${name}: ${failure.message}`));
  }
}
