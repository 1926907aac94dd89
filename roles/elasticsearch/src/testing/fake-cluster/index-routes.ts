import { type Call, type FakeCluster, type Routes, reject } from './state.ts';

const PAGE_SIZE = 2;
const ALL_SHARDS = { _shards: { total: 1, successful: 1, failed: 0 } };

function nextPage({ scrolls }: FakeCluster, id: number): string {
  const hits = scrolls[id] ?? reject(404, 'search_context_missing_exception');
  return `{"_scroll_id":"${id}","hits":{"total":{"value":${hits.length}},"hits":[${hits.splice(0, PAGE_SIZE)}]}}`;
}

function search(cluster: FakeCluster, { names: [name], body }: Call): string {
  const { ids, range } = JSON.parse(body).query ?? {};
  const hits = [...cluster.index(name).searchable]
    .filter(([id, { sequence }]) => (ids?.values.includes(id) ?? true) && sequence > (range?._seq_no.gt ?? -1))
    .map(([id, { source }]) => `{"_index":"${name}","_id":${JSON.stringify(id)},"_version":1,"_source":${source}}`);
  return nextPage(cluster, cluster.scrolls.push(hits) - 1);
}

function bulk(cluster: FakeCluster, { names: [name], body }: Call): object {
  const lines = body.split('\n');
  for (let line = lines.shift(); line; line = lines.shift()) {
    const action = JSON.parse(line);
    if (action.delete) cluster.write(name, action.delete._id);
    else cluster.write(name, action.index._id, lines.shift());
  }
  return { errors: false };
}

function describeIndex(cluster: FakeCluster, { names }: Call): object {
  const { name, uuid, replicas, aliases, isBlocked } = cluster.index(names[0]);
  const settings = {
    'index.uuid': uuid,
    'index.number_of_replicas': `${replicas}`,
    'index.blocks.write': `${isBlocked}`,
  };
  return { [name]: { aliases: Object.fromEntries(aliases.map((alias) => [alias, {}])), mappings: {}, settings } };
}

export const INDEX_ROUTES: Routes = {
  'POST /_search/scroll': (cluster, { body }) => nextPage(cluster, Number(JSON.parse(body).scroll_id)),
  'DELETE /_search/scroll': () => ({}),
  'POST /_aliases': (cluster, { body }) => {
    for (const { remove_index: removal, add } of JSON.parse(body).actions) {
      if (removal) cluster.indexes.delete(removal.index);
      else cluster.index(add.index).aliases.push(add.alias);
    }
  },
  'HEAD /*': (cluster, { names: [name] }) => cluster.index(name) && '',
  'GET /*': describeIndex,
  'GET /*/_settings/*': describeIndex,
  'PUT /*': (cluster, { names: [name], body }) => {
    cluster.createIndex(name, Number(JSON.parse(body).settings?.['index.number_of_replicas'] ?? 1));
  },
  'DELETE /*': (cluster, { names: [name] }) => void cluster.indexes.delete(cluster.index(name).name),
  'DELETE /*/_alias/*': (cluster, { names: [name] }) => {
    if (cluster.index(name).aliases.splice(0).length === 0) reject(404, 'aliases_not_found_exception');
  },
  'PUT /*/_mapping': (cluster, { names: [name] }) => void cluster.index(name),
  'PUT /*/_block/write': (cluster, { names: [name] }) => {
    cluster.beforeBlock?.();
    cluster.index(name).isBlocked = true;
    return { acknowledged: true, shards_acknowledged: true };
  },
  'PUT /*/_settings': (cluster, { names: [name], body }) => {
    cluster.index(name).isBlocked = JSON.parse(body)['index.blocks.write'] === true;
  },
  'PUT /*/_doc/*': (cluster, { names: [name, id], body }) => cluster.write(name, id, body),
  'DELETE /*/_doc/*': (cluster, { names: [name, id] }) => cluster.write(name, id),
  'GET /*/_source/*': (cluster, { names: [name, id] }) =>
    cluster.sourcesOf(name)[id] ?? reject(404, 'resource_not_found_exception'),
  'POST /*/_bulk': bulk,
  'POST /*/_search': search,
  'POST /*/_refresh': (cluster, { names: [name] }) => {
    const index = cluster.index(name);
    index.searchable = new Map(cluster.isRestoring(index) ? [] : index.documents);
    return ALL_SHARDS;
  },
  'GET /*/_count': (cluster, { names: [name] }) => ({ count: cluster.index(name).searchable.size, ...ALL_SHARDS }),
  'GET /*/_stats/docs': (cluster, { names: [name] }) => {
    const last = cluster.index(name).writes - 1;
    const copy = { seq_no: { max_seq_no: last, local_checkpoint: last, global_checkpoint: last } };
    return { ...ALL_SHARDS, indices: { [name]: { shards: { 0: [copy] } } } };
  },
};
