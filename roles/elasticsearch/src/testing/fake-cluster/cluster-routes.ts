import type { Call, FakeCluster, FakeIndex, Routes } from './state.ts';

const VERSION = '8.19.21';

function table({ query }: Call, rows: readonly Record<string, unknown>[]): unknown {
  if (query.get('format') === 'json') return rows;
  const columns = query.get('h')?.split(',') ?? [];
  return rows.map((row) => `${columns.map((column) => row[column]).join(' ')}\n`).join('');
}

const copiesOf = ({ name, replicas, holders }: FakeIndex) =>
  Array.from({ length: replicas + 1 }, (_, copy) => ({
    index: name,
    shard: 0,
    primary: copy === 0,
    prirep: copy === 0 ? 'p' : 'r',
    state: copy < holders.length ? 'STARTED' : 'UNASSIGNED',
    node: holders[copy],
  }));

const routingOf = (cluster: FakeCluster, index: FakeIndex) => ({
  shards: {
    0: copiesOf(index).map((copy) => (cluster.isRestoring(index) ? { ...copy, state: 'INITIALIZING' } : copy)),
  },
});

const colorOf = (...indexes: readonly FakeIndex[]): string =>
  indexes.every(({ holders, replicas }) => holders.length > replicas) ? 'green' : 'yellow';

const healthOf = ({ indexes, nodes }: FakeCluster) => ({
  status: colorOf(...indexes.values()),
  shards: [...indexes.values()].flatMap(({ holders }) => holders).length,
  'node.total': nodes.length,
  'node.data': nodes.length,
});

const byIndex = ({ indexes }: FakeCluster, describe: (index: FakeIndex) => object) =>
  Object.fromEntries([...indexes].map(([name, index]) => [name, describe(index)]));

export const CLUSTER_ROUTES: Routes = {
  'GET /_cluster/health': (cluster) => ({ status: healthOf(cluster).status, active_shards: healthOf(cluster).shards }),
  'GET /_cluster/settings': ({ persistent, transient }) => ({ persistent, transient }),
  'PUT /_cluster/settings': (cluster, { body }) => {
    for (const scope of ['persistent', 'transient'] as const) {
      const merged = Object.entries({ ...cluster[scope], ...JSON.parse(body)[scope] });
      cluster[scope] = Object.fromEntries(
        merged.flatMap(([key, value]) => (value === null ? [] : [[key, `${value}`]])),
      );
    }
  },
  'GET /_cluster/state/version': ({ uuid }) => ({ cluster_name: 'one', cluster_uuid: uuid, version: 7 }),
  'GET /_cluster/state/metadata': (cluster) => ({
    cluster_uuid: cluster.uuid,
    metadata: {
      indices: byIndex(cluster, ({ uuid, aliases }) => ({ state: 'open', aliases, settings: { index: { uuid } } })),
    },
  }),
  'GET /_cluster/state/routing_table': (cluster) => ({
    routing_table: { indices: byIndex(cluster, (index) => routingOf(cluster, index)) },
  }),
  'GET /_nodes/_local/http': () => ({ nodes: { id: { version: VERSION } } }),
  'GET /_cat/health': (cluster, call) => table(call, [healthOf(cluster)]),
  'GET /_cat/nodes': ({ nodes }, call) =>
    table(
      call,
      nodes.map((name) => ({ name, version: VERSION, 'node.role': 'dm' })),
    ),
  'GET /_cat/indices': ({ indexes }, call) =>
    table(
      call,
      [...indexes.values()].map((index) => ({ index: index.name, health: colorOf(index), rep: index.replicas })),
    ),
  'GET /_cat/indices/*': (_, call) => table(call, [{ status: 'open' }]),
  'GET /_cat/shards': ({ indexes }, call) => table(call, [...indexes.values()].flatMap(copiesOf)),
  'GET /_cat/recovery': (_, call) => table(call, []),
  'GET /_cat/allocation': (_, call) => table(call, [{ 'disk.avail': `${2 ** 30}`, 'disk.indices': '0' }]),
  'POST /_flush': () => ({}),
  'POST /_security/user/elastic/_password': (cluster, { body }) => {
    cluster.password = JSON.parse(body).password;
  },
};
