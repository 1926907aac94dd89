import type { Answers } from '@rolecall/roles';
import type { ExistingNodeInfo, Found } from './found.ts';
import { order } from './order.ts';
import { params } from './params.ts';
import { previousServers, takeOver } from './take-over.ts';

const mem = { total: 8 * 2 ** 30, swap: 0, hugepages: 'never' };
const peers = ['es-1', 'es-2', 'es-3'].map((name, index) => ({
  name,
  address: `10.0.0.${index + 1}`,
  labels: {},
  facts: { mem },
}));
const desired = (more: object = {}) =>
  params.parse({
    server: { product: 'elasticsearch', version: '8.19.21', sha256: 'a'.repeat(64) },
    cluster: 'old',
    ...more,
  });
const absent = { is: 'absent', reason: 'not there' } as const;
const value = <T>(content: T) => ({ is: 'value', value: content }) as const;
const allAbsent = { 'es-1': absent, 'es-2': absent, 'es-3': absent };
const noFindings = {
  node: allAbsent,
  origin: allAbsent,
  found: allAbsent,
  lock: allAbsent,
  olderLock: allAbsent,
  founding: allAbsent,
};

const nodeInfo = (host: number, more: Partial<ExistingNodeInfo> = {}): ExistingNodeInfo => ({
  cluster: 'old',
  id: 'Q',
  name: `node-${host}`,
  version: '8.19.0',
  transport: `10.0.0.${host}:9300`,
  settings: {
    'cluster.name': 'old',
    'node.name': `node-${host}`,
    'path.data': '/var/lib/elasticsearch',
    'discovery.seed_hosts': ['10.0.0.1'],
    'client.type': 'node',
    'node.attr.ml.machine_memory': '8',
    'xpack.security.enabled': 'false',
  },
  roles: ['master', 'data', 'ingest'],
  plugins: [],
  heap: 2 ** 30,
  nodes: ['node-1', 'node-2', 'node-3'],
  master: 'node-2',
  status: 'green',
  ...more,
});
const UNIT = { user: 'elasticsearch', unit: 'elasticsearch.service' };
const found = (...perHost: readonly (Partial<Found> | undefined)[]): Answers<Found> =>
  Object.fromEntries(
    perHost.map((overrides, index) => [
      `es-${index + 1}`,
      overrides === undefined ? absent : value({ runs: [UNIT], rests: [], told: nodeInfo(index + 1), ...overrides }),
    ]),
  );
const singleNode = (more: Partial<ExistingNodeInfo>) => ({ ...noFindings, found: found({ told: nodeInfo(1, more) }) });

describe('an unmanaged cluster', () => {
  test('is adopted on all its hosts, with nodes renamed after their hosts', () => {
    const sees = { master: 'es-2', nodes: ['es-1', 'es-2', 'es-3'] };
    expect(takeOver(peers, { ...noFindings, found: found({}, {}, {}) }, desired())).toEqual({
      adopts: ['es-1', 'es-2', 'es-3'],
      unfinished: [],
      node: Object.fromEntries(
        peers.map(({ name }) => [name, value({ cluster: 'old', id: 'Q', version: '8.19.0', sees })]),
      ),
    });
  });

  test('is adopted on the remaining hosts after an interruption', () => {
    const node = {
      ...allAbsent,
      'es-1': value({
        cluster: 'old',
        id: 'Q',
        version: '8.19.21',
        sees: { master: 'node-2', nodes: ['es-1', 'node-2', 'node-3'] },
      }),
    };
    const nodes = ['es-1', 'node-2', 'node-3'];
    const rest = found(undefined, { told: nodeInfo(2, { nodes }) }, { told: nodeInfo(3, { nodes }) });
    const origin = { ...allAbsent, 'es-1': value({ cluster: 'old', id: 'Q', node: 'es-1' }) };
    const taken = takeOver(
      peers,
      { ...noFindings, node, origin, found: rest, lock: { ...allAbsent, 'es-1': value(true) } },
      desired(),
    );
    expect(taken.adopts).toEqual(['es-2', 'es-3']);
    expect(taken.node['es-1']).toMatchObject({ value: { sees: { master: 'es-2', nodes: ['es-1', 'es-2', 'es-3'] } } });
  });

  test('first starts a node that an earlier attempt left down, although the cluster is yellow', () => {
    const degraded = { nodes: ['node-1', 'node-2'], status: 'yellow' };
    const rest = found({ told: nodeInfo(1, degraded) }, { told: nodeInfo(2, degraded) }, undefined);
    const founding = { ...allAbsent, 'es-3': value(true as const) };
    const { adopts, unfinished } = takeOver(peers, { ...noFindings, found: rest, founding }, desired());
    const decided = { founder: null, master: 'es-1', nodes: adopts, adopts, unfinished };
    expect(order({ decided, instances: ['es-1', 'es-2', 'es-3'] })).toEqual(['es-3', 'es-2', 'es-1']);
  });

  test('is adopted from an instance unit with its own directories', () => {
    const instance = { runs: [{ ...UNIT, unit: 'es-1_elasticsearch.service' }], configDirectories: ['/etc/es/one/'] };
    const told = nodeInfo(1, { settings: { 'path.data': '/srv/one', 'node.master': 'true' }, plugins: ['icu'] });
    const answers = { ...noFindings, found: found({ ...instance, told }) };
    const site = desired({ nodes: { 'es-1': { data: '/srv/one' } }, plugins: { icu: 'bundled' } });
    expect(takeOver(peers, answers, site).adopts).toEqual(['es-1']);
    expect(previousServers(answers.found).previous).toEqual({
      'es-1': { unit: 'es-1_elasticsearch.service', config: '/etc/es/one' },
    });
  });

  test('is not found on empty hosts', () => {
    expect(takeOver(peers, noFindings, desired())).toEqual({ adopts: [], unfinished: [], node: allAbsent });
  });

  const refusals: readonly (readonly [string, object, RegExp])[] = [
    [
      'that does not run',
      { found: found({ runs: [], rests: ['opensearch.service'], told: null }) },
      /cannot inspect opensearch\.service on es-1, because it is not running.*start it/,
    ],
    [
      'in a container',
      { found: found({ runs: [{ user: 'root', unit: 'docker-1.scope' }] }) },
      /as docker-1\.scope.*snapshot/,
    ],
    ['of another account', { found: found({ runs: [{ ...UNIT, user: 'search' }] }) }, /set user: 'search'/],
    ['that does not respond', { found: found({ told: null }) }, /cannot inspect the server on es-1/],
    [
      'whose data is in another directory',
      singleNode({ settings: { 'path.data': ['/srv/es'] } }),
      /stores its data in \/srv\/es: set data: '\/srv\/es'/,
    ],
    ['of another name', singleNode({ cluster: 'logs' }), /set cluster: 'logs'/],
    ['with plugins', singleNode({ plugins: ['analysis-icu'] }), /analysis-icu/],
    [
      'with settings that the site lacks',
      singleNode({ settings: { ...nodeInfo(1).settings, 'indices.query.bool.max_clause_count': '4096' } }),
      /settings: \{"indices\.query\.bool\.max_clause_count":"4096"\}/,
    ],
    [
      'with a snapshot repository that the site lacks',
      singleNode({ settings: { ...nodeInfo(1).settings, 'path.repo': ['/srv/snapshots'] } }),
      /settings: \{"path\.repo":\["\/srv\/snapshots"\]\}/,
    ],
    [
      'that locks its heap',
      singleNode({ settings: { ...nodeInfo(1).settings, 'bootstrap.memory_lock': 'true' } }),
      /lockMemory: true/,
    ],
    [
      'with a hidden setting that the site lacks',
      { found: found({ file: { 'cluster.name': null, 's3.client.default.endpoint': null } }) },
      /copy s3\.client\.default\.endpoint from it/,
    ],
    [
      'with dedicated nodes',
      singleNode({ roles: ['master', 'ml'], settings: { ...nodeInfo(1).settings, 'node.data': 'false' } }),
      /set nodes: \{ 'es-1': \{ roles: \["master","ml"\] \} \}/,
    ],
    [
      "with a realm's TLS setting that the site lacks",
      { found: found({ file: { 'xpack.security.authc.realms.ldap.a.ssl.certificate_authorities': null } }) },
      /copy xpack.security.authc.realms.ldap.a.ssl/,
    ],
    [
      'that has security, but allows anonymous access',
      { found: found({ open: true, told: nodeInfo(1, { settings: { 'xpack.security.enabled': 'true' } }) }) },
      /has security enabled/,
    ],
    ['of an older major version', singleNode({ version: '7.17.29' }), /take it over with that version/],
    [
      'with several data directories',
      singleNode({ settings: { 'path.data': '/srv/a,/srv/b' } }),
      /several data directories/,
    ],
    [
      'with TLS that the site lacks',
      { found: found({ told: null, open: false, file: { 'xpack.security.transport.ssl.enabled': 'true' } }) },
      /tls: \{"settings":\{"xpack.security.transport.ssl.enabled":"true"\}\}/,
    ],
    [
      "with OpenSearch's security plugin",
      { found: found({ told: null, open: false, file: { 'plugins.security.ssl.http.enabled': null } }) },
      /security plugin, which this role does not support/,
    ],
    [
      'with more heap than the default',
      singleNode({ heap: 6 * 2 ** 30 }),
      /would shrink from 6144 to 4096 MiB: set `heap`/,
    ],
    ['that is unhealthy', singleNode({ status: 'yellow' }), /is yellow/],
    [
      'that the others reach elsewhere',
      singleNode({ transport: '192.168.0.1:9300' }),
      /would change from 192\.168\.0\.1:9300 to 10\.0\.0\.1:9300/,
    ],
    [
      'of which only data is left',
      { lock: { ...allAbsent, 'es-3': value(true) } },
      /\/var\/lib\/elasticsearch on es-3 contains data that this role does not recognise/,
    ],
  ];
  test.each(refusals)('%s is rejected with instructions', (_, answers, message) => {
    expect(() => takeOver(peers, { ...noFindings, ...answers }, desired())).toThrow(message);
  });

  test('is adopted once the site matches its configuration', () => {
    const settings = { 'path.data': '/srv/es', 'indices.query.bool.max_clause_count': '4096' };
    const more = { data: '/srv/es', heap: '3GiB', settings: { 'indices.query.bool.max_clause_count': 4096 } };
    expect(takeOver(peers, singleNode({ settings, heap: 3 * 2 ** 30 }), desired(more)).adopts).toEqual(['es-1']);
  });
});

test('only a take-over warns about the configuration that it cannot compare', () => {
  const file = { 'cluster.name': null, 'xpack.security.authc.realms.ldap.one.bind_dn': null };
  const jvm = expect.stringContaining('`jvmOptions`');
  expect(previousServers(allAbsent).warnings).toEqual([]);
  expect(previousServers(found({})).warnings).toEqual([jvm]);
  expect(previousServers(found({ file }, { file })).warnings).toEqual([
    jvm,
    expect.stringMatching(/settings: [\w.]+bind_dn \[hint: .* \[code: check_skipped\]$/),
  ]);
});
