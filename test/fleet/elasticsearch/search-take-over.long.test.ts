import type { LabHost } from '../../lab/lab.ts';
import { apply, tryToApply } from '../harness/commands.ts';
import { elasticsearchByHand } from '../harness/elasticsearch/by-hand.ts';
import { ANY_DISK, type ElasticsearchFleet, NODES, startElasticsearchFleet } from '../harness/elasticsearch/fleet.ts';
import { out, until } from '../harness/fleet.ts';
import { snapshot } from '../harness/snapshot.ts';

/** Tests adopting a manually installed cluster with the layout of Elastic's packages. */
let search: ElasticsearchFleet;
const SETTINGS = { ...ANY_DISK, 'indices.query.bool.max_clause_count': 4096 };
const snapshots = () => Promise.all(search.fleet.lab.hosts.map(snapshot));
const curlJson = async (host: LabHost, ...args: readonly string[]): Promise<Record<string, unknown>> =>
  JSON.parse(await out(host, 'curl', '-sS', '--fail', '-H', 'content-type: application/json', ...args));
const url = (path: string): string => `http://127.0.0.1:9200${path}`;

beforeAll(async () => {
  search = await startElasticsearchFleet();
  const { hosts } = search.fleet.lab;
  await Promise.all(
    hosts.map((host, index) =>
      elasticsearchByHand(host, {
        'cluster.name': 'directory',
        'node.name': `node-${index + 1}`,
        'network.host': [host.address, '127.0.0.1'],
        'network.publish_host': host.address,
        'discovery.seed_hosts': hosts.map(({ address }) => address),
        'cluster.initial_master_nodes': ['node-1', 'node-2', 'node-3'],
        ...SETTINGS,
      }),
    ),
  );
  const [first] = hosts as readonly [LabHost];
  await until(
    'the cluster is healthy',
    async () =>
      (await out(first, 'curl', '-sS', url('/_cluster/health'))).includes(
        '"status":"green","timed_out":false,"number_of_nodes":3',
      ),
    180_000,
  );
  await curlJson(first, '-XPUT', url('/people'), '-d', '{"settings":{"number_of_replicas":1}}');
  for (let id = 1; id <= 20; id++)
    await curlJson(first, '-XPUT', url(`/people/_doc/${id}?refresh=true`), '-d', `{"id":${id}}`);
}, 1_800_000);

afterAll(() => search?.fleet.remove(), 120_000);

describe('a manually installed Elasticsearch cluster', () => {
  test('is refused without any change while the site lacks one of its settings', async () => {
    const before = await snapshots();
    using site = search.site();
    const done = await tryToApply(search.fleet, site.path);
    expect([done.exitCode, done.stderr]).toEqual([
      1,
      expect.stringMatching(
        /has settings that are missing from the site: add settings: \{"indices\.query\.bool\.max_clause_count":"4096"\}/,
      ),
    ]);
    expect(done.stderr.trim().split('\n').length).toBeLessThanOrEqual(3);
    expect(await snapshots()).toEqual(before);
  });

  test('is adopted node by node, keeping its documents and staying available', async () => {
    const { hosts } = search.fleet.lab;
    const id = (await curlJson(hosts[0] as LabHost, url('/_cluster/state/version'))).cluster_uuid;
    using site = search.site(['indices: {', `settings: ${JSON.stringify(SETTINGS)}, indices: {`]);
    let isDone = false;
    const down: string[] = [];
    const watching = (async () => {
      while (!isDone) {
        const counts = await Promise.all(
          hosts.map((host) =>
            curlJson(host, '--max-time', '20', url('/people/_count')).then(
              ({ count }) => count,
              () => undefined,
            ),
          ),
        );
        if (!counts.includes(20)) down.push(counts.join());
        await new Promise((resolve) => setTimeout(resolve, 500));
      }
    })();
    const output = await apply(search.fleet, site.path).finally(() => {
      isDone = true;
    });
    await watching;
    expect(down).toEqual([]);
    expect(output).not.toMatch(/new cluster/);
    for (const host of NODES) {
      expect(JSON.parse(await search.get(host, '/_cluster/health'))).toMatchObject({
        status: 'green',
        number_of_nodes: 3,
      });
      expect(JSON.parse(await search.get(host, '/_cluster/state/version'))).toMatchObject({ cluster_uuid: id });
      expect(await search.get(host, '/_cat/nodes?h=name')).toContain(`${host}\n`);
      expect(JSON.parse(await search.get(host, '/people/_count'))).toMatchObject({ count: 20 });
    }
    const before = await snapshots();
    expect(await apply(search.fleet, site.path)).not.toMatch(/changed|failed=|skipped=|unreachable=/);
    expect(await snapshots()).toEqual(before);
  });
});
