import { type Call, type FakeCluster, type FakeIndex, type FakeSnapshot, type Routes, reject } from './state.ts';

/** The only directory that all nodes share. */
export const SHARED = '/mnt/backups';

const cloneIndex = (index: FakeIndex): FakeIndex => ({
  ...index,
  holders: [...index.holders],
  aliases: [...index.aliases],
  documents: new Map(index.documents),
});

const repositoryOf = ({ repositories }: FakeCluster, { names: [name] }: Call) =>
  repositories.get(name) ?? reject(404, 'repository_missing_exception');

function verify(cluster: FakeCluster, call: Call): void {
  if (!repositoryOf(cluster, call).settings.location?.startsWith(SHARED))
    reject(500, 'repository_verification_exception');
}

function checkWritable(cluster: FakeCluster, call: Call): void {
  if (repositoryOf(cluster, call).settings.readonly === 'true') reject(400, 'repository_exception');
}

function snapshotOf(cluster: FakeCluster, call: Call): FakeSnapshot {
  verify(cluster, call);
  return cluster.snapshots.get(call.names[1]) ?? reject(404, 'snapshot_missing_exception');
}

const describeSnapshot = ({ now }: FakeCluster, name: string, { indexes, endsAt }: FakeSnapshot) => ({
  snapshot: name,
  uuid: `id-of-${name}`,
  state: now() < endsAt ? 'IN_PROGRESS' : 'SUCCESS',
  indices: indexes.map((index) => index.name),
  shards: { total: indexes.length, successful: indexes.length, failed: 0 },
});

function restore(cluster: FakeCluster, call: Call): void {
  const snapshot = snapshotOf(cluster, call);
  const request = JSON.parse(call.body);
  const indexes = snapshot.indexes.filter(({ name }) => request.indices.includes(name));
  if (indexes.some(({ name }) => cluster.indexes.has(name))) reject(500, 'snapshot_restore_exception');
  const restoredAt = cluster.now() + cluster.snapshotMs;
  for (const index of indexes)
    cluster.indexes.set(index.name, { ...cloneIndex(index), uuid: cluster.newId(), restoredAt });
  if (indexes.some(({ name }) => name.startsWith('.security'))) cluster.password = snapshot.password;
  if (request.include_global_state) cluster.persistent = { ...snapshot.persistent };
}

const runningSnapshots = ({ snapshots, now }: FakeCluster) =>
  [...snapshots].flatMap(([snapshot, { repository, endsAt }]) => (now() < endsAt ? { snapshot, repository } : []));

export const SNAPSHOT_ROUTES: Routes = {
  'GET /_snapshot': ({ repositories }) => Object.fromEntries(repositories),
  'GET /_snapshot/_status': (cluster) => ({ snapshots: runningSnapshots(cluster) }),
  'PUT /_snapshot/*': (cluster, call) => {
    cluster.repositories.set(call.names[0], JSON.parse(call.body));
    if (call.query.get('verify') !== 'false') verify(cluster, call);
  },
  'DELETE /_snapshot/*': (cluster, { names: [name] }) => {
    const isWriting = runningSnapshots(cluster).some(({ repository }) => repository === name);
    if (isWriting || [...cluster.indexes.values()].some((index) => cluster.isRestoring(index)))
      reject(409, 'repository_conflict_exception');
    if (!cluster.repositories.delete(name)) reject(404, 'repository_missing_exception');
  },
  'POST /_snapshot/*/_verify': verify,
  'GET /_snapshot/*/_all': (cluster, call) => {
    verify(cluster, call);
    return { snapshots: [...cluster.snapshots].map(([name, snapshot]) => describeSnapshot(cluster, name, snapshot)) };
  },
  'PUT /_snapshot/*/*': (cluster, call) => {
    const { snapshots, indexes, persistent, password, now } = cluster;
    checkWritable(cluster, call);
    if (snapshots.has(call.names[1])) reject(400, 'snapshot_name_already_in_use_exception');
    const contents = { indexes: [...indexes.values()].map(cloneIndex), persistent: { ...persistent }, password };
    snapshots.set(call.names[1], { ...contents, repository: call.names[0], endsAt: now() + cluster.snapshotMs });
  },
  'GET /_snapshot/*/*': (cluster, call) => ({
    snapshots: [describeSnapshot(cluster, call.names[1], snapshotOf(cluster, call))],
  }),
  'GET /_snapshot/*/*/_status': (cluster, call) => {
    const { indexes, endsAt } = snapshotOf(cluster, call);
    const shards = { done: cluster.now() < endsAt ? 0 : indexes.length, total: indexes.length };
    const size = { size_in_bytes: 1000 * indexes.length };
    return { snapshots: [{ shards_stats: shards, stats: { incremental: size, total: size } }] };
  },
  'DELETE /_snapshot/*/*': (cluster, call) => {
    checkWritable(cluster, call);
    if (!cluster.snapshots.delete(call.names[1])) reject(404, 'snapshot_missing_exception');
  },
  'POST /_snapshot/*/*/_restore': restore,
};
