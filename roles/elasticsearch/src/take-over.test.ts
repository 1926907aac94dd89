import type { Answers } from '@rolecall/roles';
import type { Found, Told } from './found.ts';
import { params } from './params.ts';
import { takeOver } from './take-over.ts';

const mem = { total: 8 * 2 ** 30, swap: 0, hugepages: 'never' };
const peers = ['es-1', 'es-2', 'es-3'].map((name, index) => ({
  name,
  address: `10.0.0.${index + 1}`,
  labels: {},
  facts: { mem },
}));
const wanted = (more: object = {}) =>
  params.parse({
    server: { product: 'elasticsearch', version: '8.19.21', sha256: 'a'.repeat(64) },
    cluster: 'old',
    ...more,
  });
const absent = { is: 'absent', reason: 'not there' } as const;
const value = <T>(of: T) => ({ is: 'value', value: of }) as const;
const nobody = { 'es-1': absent, 'es-2': absent, 'es-3': absent };
const nothing = { node: nobody, origin: nobody, found: nobody, lock: nobody, olderLock: nobody, founding: nobody };

const told = (host: number, more: Partial<Told> = {}): Told => ({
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
  plugins: [],
  heap: 2 ** 30,
  nodes: ['node-1', 'node-2', 'node-3'],
  master: 'node-2',
  status: 'green',
  ...more,
});
const UNIT = { user: 'elasticsearch', unit: 'elasticsearch.service' };
const found = (...each: readonly (Partial<Found> | undefined)[]): Answers<Found> =>
  Object.fromEntries(
    each.map((one, index) => [
      `es-${index + 1}`,
      one === undefined ? absent : value({ runs: [UNIT], rests: [], told: told(index + 1), ...one }),
    ]),
  );
const one = (more: Partial<Told>) => ({ ...nothing, found: found({ told: told(1, more) }) });

describe('a cluster that was there before the role', () => {
  test('is taken over on all its hosts, and its nodes are called as their hosts', () => {
    const sees = { master: 'es-2', nodes: ['es-1', 'es-2', 'es-3'] };
    expect(takeOver(peers, { ...nothing, found: found({}, {}, {}) }, wanted())).toEqual({
      adopts: ['es-1', 'es-2', 'es-3'],
      node: Object.fromEntries(
        peers.map(({ name }) => [name, value({ cluster: 'old', id: 'Q', version: '8.19.0', sees })]),
      ),
    });
  });

  test('goes on being taken over where that ended halfway', () => {
    const node = {
      ...nobody,
      'es-1': value({
        cluster: 'old',
        id: 'Q',
        version: '8.19.21',
        sees: { master: 'node-2', nodes: ['es-1', 'node-2', 'node-3'] },
      }),
    };
    const nodes = ['es-1', 'node-2', 'node-3'];
    const rest = found(undefined, { told: told(2, { nodes }) }, { told: told(3, { nodes }) });
    const origin = { ...nobody, 'es-1': value({ cluster: 'old', id: 'Q', node: 'es-1' }) };
    const taken = takeOver(
      peers,
      { ...nothing, node, origin, found: rest, lock: { ...nobody, 'es-1': value(true) } },
      wanted(),
    );
    expect(taken.adopts).toEqual(['es-2', 'es-3']);
    expect(taken.node['es-1']).toMatchObject({ value: { sees: { master: 'es-2', nodes: ['es-1', 'es-2', 'es-3'] } } });
  });

  test('is nowhere on empty hosts', () => {
    expect(takeOver(peers, nothing, wanted())).toEqual({ adopts: [], node: nobody });
  });

  const refusals: readonly (readonly [string, object, RegExp])[] = [
    [
      'that does not run',
      { found: found({ runs: [], rests: ['opensearch.service'], told: null }) },
      /es-1 has opensearch\.service, which does not run.*start it/,
    ],
    [
      'in a container',
      { found: found({ runs: [{ user: 'root', unit: 'docker-1.scope' }] }) },
      /in docker-1\.scope.*snapshot/,
    ],
    ['of another account', { found: found({ runs: [{ ...UNIT, user: 'search' }] }) }, /runs as search.*chown/],
    ['that asks for a password', { found: found({ told: null }) }, /without a password and TLS/],
    [
      'whose data lies elsewhere',
      one({ settings: { 'path.data': ['/srv/es'] } }),
      /lies in \/srv\/es: say data: '\/srv\/es'/,
    ],
    ['of another name', one({ cluster: 'logs' }), /say cluster: 'logs'/],
    ['with plugins', one({ plugins: ['analysis-icu'] }), /analysis-icu/],
    [
      'with settings that the site lacks',
      one({ settings: { ...told(1).settings, 'indices.query.bool.max_clause_count': '4096' } }),
      /settings: \{"indices\.query\.bool\.max_clause_count":"4096"\}/,
    ],
    [
      'with a snapshot repository that the site lacks',
      one({ settings: { ...told(1).settings, 'path.repo': ['/srv/snapshots'] } }),
      /settings: \{"path\.repo":\["\/srv\/snapshots"\]\}/,
    ],
    [
      'that locks its heap',
      one({ settings: { ...told(1).settings, 'bootstrap.memory_lock': 'true' } }),
      /lockMemory: true/,
    ],
    [
      'whose keystore is elsewhere',
      { found: found({ configDirectories: ['/opt/es/config'] }) },
      /keystore in \/opt\/es\/config/,
    ],
    ['with more heap than the default', one({ heap: 6 * 2 ** 30 }), /heap of 6144 MiB, and would get 4096: say heap/],
    ['that is not whole', one({ status: 'yellow' }), /is yellow/],
    [
      'that the others reach elsewhere',
      one({ transport: '192.168.0.1:9300' }),
      /at 192\.168\.0\.1:9300, and would have to at 10\.0\.0\.1:9300/,
    ],
    [
      'of which only data is left',
      { lock: { ...nobody, 'es-3': value(true) } },
      /es-3 has data of another server in \/var\/lib\/elasticsearch/,
    ],
  ];
  test.each(refusals)('%s is refused with what to do', (_, answers, says) => {
    expect(() => takeOver(peers, { ...nothing, ...answers }, wanted())).toThrow(says);
  });

  test('is taken over once the site says what it has', () => {
    const settings = { 'path.data': '/srv/es', 'indices.query.bool.max_clause_count': '4096' };
    const more = { data: '/srv/es', heap: '3GiB', settings: { 'indices.query.bool.max_clause_count': 4096 } };
    expect(takeOver(peers, one({ settings, heap: 3 * 2 ** 30 }), wanted(more)).adopts).toEqual(['es-1']);
  });
});
