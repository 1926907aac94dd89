import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { elasticsearch } from './role.ts';

const names = ['es-1', 'es-2', 'es-3'];
const server = { product: 'elasticsearch' as const, version: '8.19.21', sha256: 'a'.repeat(64) };
const opensearch = { ...server, product: 'opensearch' as const, version: '2.19.6' };
const site = (params: Parameters<typeof elasticsearch.on>[1]) =>
  evaluate(
    defineSite({
      name: 'test',
      hosts: Object.fromEntries(names.map((name) => [name, {}])),
      use: () => void elasticsearch.on(names, params),
    }),
  );
const call = site({ server });
const mem = { total: 8 * 2 ** 30, swap: 0, hugepages: 'never' };
const peers = names.map((name, index) => ({ name, address: `10.0.0.${index + 1}`, labels: {}, facts: { mem } }));
const paramsOf = (given: object) =>
  call({ call: 'params', use: 'elasticsearch', params: { server, ...given } as never }) as Record<string, never>;
const founding = { founder: 'es-1', master: null, nodes: [] };
const running = { founder: null, master: 'es-2', nodes: names };
const record = { founder: 'es-1', formed: true };
const cluster = { use: 'elasticsearch', params: paramsOf({}), peers, record, decided: running };

interface Declared {
  readonly kind: string;
  readonly key: string;
  readonly params: {
    readonly content?: string;
    readonly argv?: readonly string[];
    readonly restartOn?: readonly string[];
  };
}
const resources = (on: string, more: object = {}) =>
  call({ call: 'resources', ...cluster, host: on, ...more }) as unknown as readonly Declared[];
const found = (list: readonly Declared[], id: string) => list.find(({ kind, key }) => `${kind}:${key}` === id)?.params;
const contentOf = (id: string, more: object = {}) => found(resources('es-1', more), id)?.content ?? '';

describe('elasticsearch role', () => {
  test('configures a node fully before it joins and starts', () => {
    const ids = resources('es-2').map(({ kind, key }) => `${kind}:${key}`);
    const expectedOrder = [
      'artifact:/opt/elasticsearch',
      'file:/etc/elasticsearch/elasticsearch.yml',
      'command:create the Elasticsearch keystore',
      'unit:elasticsearch.service',
      'command:bootstrap or join the Elasticsearch cluster',
      'service:elasticsearch',
      'command:wait for the node to join and recover all shard copies',
    ];
    expect(ids.filter((id) => expectedOrder.includes(id))).toEqual(expectedOrder);
  });

  test('bootstraps on one host, joins the others, and replaces only named hosts', () => {
    const joinModeOf = (on: string, more: object = {}) =>
      found(resources(on, more), 'command:bootstrap or join the Elasticsearch cluster')?.argv?.at(-1);
    expect(names.map((name) => joinModeOf(name, { record: null, decided: founding }))).toEqual([
      'found',
      'join',
      'join',
    ]);
    expect(names.map((name) => joinModeOf(name))).toEqual(['join', 'join', 'join']);
    expect(names.map((name) => joinModeOf(name, { params: paramsOf({ replace: ['es-3'] }) }))).toEqual([
      'join',
      'join',
      'replace',
    ]);
  });

  test('keeps bootstrap settings out of the settings file, and rejects them in a site', () => {
    expect(contentOf('file:/etc/elasticsearch/elasticsearch.yml', { record: null, decided: founding })).not.toMatch(
      /initial/,
    );
    for (const name of ['cluster.initial_master_nodes', 'cluster.initial_cluster_manager_nodes', 'cluster.name']) {
      expect(() => paramsOf({ settings: { [name]: 'x' } })).toThrow('one of these settings is managed by the role');
    }
  });

  test('lists the settings that cannot be read back', () => {
    const settings = { 's3.client.other.endpoint': 'a', 'search.max_buckets': 9 };
    const params = paramsOf({ settings, nodes: { a: { settings } } });
    expect(call({ call: 'decide', ...cluster, record: null, params, answers: {} })).toMatchObject({
      unverifiedSettings: ['s3.client.other.endpoint', ['nodes', 'a', 'settings', 's3.client.other.endpoint']],
    });
  });

  test('gives half of the memory to the heap and rejects a larger one', () => {
    expect(contentOf('file:/etc/elasticsearch/jvm.options.d/heap.options')).toBe('-Xms4096m\n-Xmx4096m\n');
    expect(() => paramsOf({ heap: '32GiB' })).toThrow('31 GiB');
    expect(() => call({ call: 'decide', ...cluster, params: paramsOf({ heap: '5GiB' }), answers: {} })).toThrow(
      'more than half of the memory of es-1',
    );
  });

  test('restarts no node when a host is added or removed', () => {
    const resourcesById = (hosts: readonly object[]) =>
      new Map(resources('es-1', { peers: hosts }).map((resource) => [`${resource.kind}:${resource.key}`, resource]));
    const [three, two] = [resourcesById(peers), resourcesById(peers.slice(0, 2))];
    const differ = [...three].filter(
      ([id, resource]) => JSON.stringify(resource.params) !== JSON.stringify(two.get(id)?.params),
    );
    expect(differ.map(([id]) => id)).toEqual([
      'file:/etc/elasticsearch/unicast_hosts.txt',
      'file:/usr/local/lib/rolecall/programs/elasticsearch-cluster.json',
      'file:/usr/local/lib/rolecall/programs/elasticsearch-snapshots.json',
      'file:/etc/elasticsearch/member.conf',
    ]);
    const restarts = three.get('service:elasticsearch')?.params.restartOn ?? [];
    expect(restarts).toContain('file:/etc/elasticsearch/elasticsearch.yml');
    expect(restarts.filter((id) => differ.some(([changed]) => changed === id))).toEqual([]);
  });

  test('requires the data mount through a drop-in that causes no restart', () => {
    const params = paramsOf({ data: '/srv/search' });
    const boot = 'unit:elasticsearch.service.d/rolecall-boot.conf';
    expect(contentOf(boot, { params })).toContain('RequiresMountsFor=/srv/search\n');
    expect(contentOf(boot, { params })).toContain('ReadWritePaths=\nReadWritePaths=-/srv/search ');
    expect(found(resources('es-1'), 'service:elasticsearch')?.restartOn).not.toContain(boot);
  });

  test('brackets IPv6 addresses that are followed by a port', () => {
    const ipv6Peers = peers.map((peer, index) => ({ ...peer, address: `fd00::${index + 1}` }));
    expect(contentOf('file:/etc/elasticsearch/unicast_hosts.txt', { peers: ipv6Peers })).toContain('[fd00::2]:9300\n');
    expect(contentOf('file:/etc/elasticsearch/member.conf', { peers: ipv6Peers })).toContain(
      "others='http://[fd00::2]:9200 ",
    );
  });

  test('declares the same resources regardless of the master', () => {
    const owned = (master: string) => JSON.stringify(resources('es-1', { decided: { ...running, master } }));
    expect(owned('es-1')).toBe(owned('es-3'));
  });

  test('drains and undrains only in a formed cluster of several nodes', () => {
    const part = (which: 'drain' | 'undrain', more: object = {}) =>
      call({ call: which, ...cluster, host: 'es-1', ...more }) as unknown as readonly Declared[];
    expect(part('drain').map(({ params }) => params.argv?.slice(1))).toEqual([['drain', '3']]);
    expect(part('undrain').map(({ params }) => params.argv?.slice(1))).toEqual([['undrain']]);
    expect(part('drain', { record: { ...record, formed: false } })).toEqual([]);
    expect(part('drain', { peers: peers.slice(0, 1) })).toEqual([]);
  });

  test('installs a timer that resumes allocation if a stopped node does not return', () => {
    expect(found(resources('es-1'), 'timer:elasticsearch-lapse')?.argv?.slice(1)).toEqual(['lapse']);
    expect(JSON.parse(contentOf('file:/usr/local/lib/rolecall/programs/elasticsearch-cluster.json')).absenceMs).toBe(
      900_000,
    );
    expect(found(resources('es-1', { peers: peers.slice(0, 1) }), 'timer:elasticsearch-lapse')).toBeUndefined();
  });

  test('runs OpenSearch in the same paths, with its own names', () => {
    const params = paramsOf({ server: opensearch, java: { home: '/opt/java-17' } });
    const unit = contentOf('unit:elasticsearch.service', { params });
    expect(unit).toContain('ExecStart=/opt/elasticsearch/2.19.6/bin/opensearch $FOUNDING\n');
    expect(unit).toContain('Environment="OPENSEARCH_JAVA_HOME=/opt/java-17"\n');
    expect(contentOf('file:/etc/elasticsearch/opensearch.yml', { params })).not.toContain('xpack');
    expect(contentOf('file:/etc/elasticsearch/member.conf', { params })).toContain(
      "initial='cluster.initial_cluster_manager_nodes'\n",
    );
  });

  test('creates each index once, from a file with its full definition', () => {
    const params = paramsOf({ indices: { people: { shards: 5, replicas: 2, settings: { refresh_interval: '5s' } } } });
    expect(JSON.parse(contentOf('file:/etc/elasticsearch/indices/people.json', { params }))).toEqual({
      settings: { number_of_shards: 5, number_of_replicas: 2, refresh_interval: '5s' },
      mappings: {},
    });
    expect(call({ call: 'jobs', ...cluster, params, host: 'es-1' })).toMatchObject([
      { job: 'index-create', form: 'job', key: null },
    ]);
  });

  test('waits for every member before stopping one, including members missing at plan time', () => {
    const decided = { ...running, nodes: ['es-1', 'es-2'] };
    const [drain] = call({ call: 'drain', ...cluster, decided, host: 'es-1' }) as unknown as readonly Declared[];
    expect(drain?.params.argv?.slice(1)).toEqual(['drain', '3']);
  });

  test('checks a cluster that was down only after all its nodes have started', () => {
    const down = { ...cluster, decided: { ...running, master: null, nodes: [], recovering: names }, host: 'es-1' };
    expect(call({ call: 'clusterProbe', ...down })).toBeNull();
    expect(call({ call: 'jobs', ...down })).toMatchObject([{ job: 'index-create' }, { job: 'health', form: 'check' }]);
  });

  test('guards every start, and restarts no node to add the guard', () => {
    const dropIn = 'unit:elasticsearch.service.d/start-guard.conf';
    expect(contentOf(dropIn)).toContain('rolecall-guard-elasticsearch start');
    expect(found(resources('es-1'), 'service:elasticsearch')?.restartOn?.join()).not.toMatch(/guard|member/);
    const guard = 'file:/usr/local/sbin/rolecall-guard-elasticsearch';
    expect(contentOf(guard)).toContain('can_rejoin=yes');
    expect(contentOf(guard, { peers: peers.slice(0, 1) })).toContain('can_rejoin=no');
  });

  test('lets the server write to its snapshot repositories', () => {
    const unitWith = (repo: unknown) =>
      contentOf('unit:elasticsearch.service', { params: paramsOf({ settings: { 'path.repo': repo } }) });
    expect(unitWith(['/srv/a', '/mnt/b'])).toContain('/var/log/elasticsearch -/srv/a -/mnt/b\n');
    expect(unitWith('/home/backup')).toContain('ProtectHome=read-only\n');
    for (const repo of ['backups', '/tmp/backups', '/srv/a b']) expect(() => unitWith(repo)).toThrow('path.repo must');
  });
});
