import { params } from '../../../../roles/elasticsearch/src/params.ts';
import { artifact } from '../../../artifacts/artifact.ts';
import { siteText } from '../../faults/subject.ts';
import { addArtifacts } from '../../harness/commands.ts';
import { elasticsearchByHand } from '../../harness/elasticsearch/by-hand.ts';
import { ANY_DISK, JRE, NOFILE } from '../../harness/elasticsearch/fleet.ts';
import { until } from '../../harness/fleet.ts';
import { code } from '../params.ts';
import type { Server, Subject, Transition } from '../subject.ts';

const FAST = ['-XX:TieredStopAtLevel=1', '-XX:+UnlockDiagnosticVMOptions', '-XX:-BytecodeVerificationRemote'];
const SETTINGS = Object.entries({
  'action.destructive_requires_name': [true, false],
  'cluster.max_shards_per_node': [500, 2000],
  'http.cors.enabled': [false, true],
  'http.max_content_length': ['50mb', '200MB'],
  'indices.fielddata.cache.size': ['10%', '20%'],
  'indices.memory.index_buffer_size': ['15%', '20%'],
  'indices.recovery.max_bytes_per_sec': ['20mb', '80mb'],
  'node.attr.rack': ['one', 'two'],
  'search.max_buckets': [1000, 2000],
  'thread_pool.write.queue_size': [100, 200],
});

/** Sends a request to whichever of the two HTTP ports is open. */
export async function request({ host }: Server, method: string, path: string, body?: object) {
  const send = (port: number) =>
    fetch(`http://${host.address}:${port}/${path}`, {
      method,
      headers: { connection: 'close', ...(body && { 'content-type': 'application/json' }) },
      body: body === undefined ? null : JSON.stringify(body),
      signal: AbortSignal.timeout(30_000),
    });
  const response = await send(9200).catch(() => send(9201));
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} /${path} returned ${response.status}: ${text}`);
  return JSON.parse(text);
}

const restarts = (shows: string, a: unknown, b: unknown): Transition => ({ a, b, shows: [shows], batch: 'the server' });
const TIMEOUT = "It limits a wait of the role's scripts, and the server never sees it.";

export const subject: Subject = {
  schema: params,
  required: {
    server: code('server'),
    java: { home: '/usr/lib/jvm/java-17-openjdk-amd64', package: JRE },
    // The default is half of the test machine's memory.
    heap: '256MiB',
    mmap: false,
    jvmOptions: FAST,
    environment: { LD_PRELOAD: NOFILE },
    settings: ANY_DISK,
    indices: { items: { replicas: 0 } },
  },
  transitions: {
    heap: restarts('heap', '256MiB', '320MiB'),
    'ports/http': restarts('http', 9200, 9201),
    'ports/transport': restarts('transport', 9300, 9301),
    jvmOptions: restarts('option', [...FAST, '-Doption=a'], [...FAST, '-Doption=b']),
    'environment/ES_JAVA_OPTS': restarts('variable', '-Dvariable=a', '-Dvariable=b'),
    'nodes/h1/roles': restarts('roles', undefined, ['master', 'data']),
    'nodes/h1/settings': restarts('node.attr.zone', undefined, { 'node.attr.zone': 'b' }),
    ...Object.fromEntries(SETTINGS.map(([name, [a, b]]) => [`settings/${name}`, restarts(name, a, b)])),
  },
  refusals: {
    cluster: { a: 'one', b: 'two', message: /cluster.*\bone\b.*\btwo\b/ },
    data: { a: undefined, b: '/srv/search', message: /cannot change data folder/ },
    'nodes/h1/data': { a: undefined, b: '/srv/search', message: /cannot change data folder/ },
    user: { a: undefined, b: 'search', message: /cannot change account/ },
  },
  reasons: {
    server: 'An upgrade cannot be rolled back, and security cannot be switched. See the suites in elasticsearch/.',
    java: 'The test archive has no JDK, and Debian 12 has only one.',
    'nodes/*/heap': 'On one host, it would hide the transition of `heap`.',
    plugins: 'A plugin must be compiled for the test build, as elasticsearch/roles.long.test.ts does.',
    mmap: 'A lab host cannot raise vm.max_map_count.',
    lockMemory: 'A lab host cannot raise its limit on locked memory.',
    openFiles: 'A lab host cannot raise this limit, so a shim fakes it.',
    indices: 'Existing indexes never change. elasticsearch/changes.long.test.ts checks the warning.',
    snapshots: 'An omitted repository stays registered by design. See elasticsearch/backup.long.test.ts.',
    recovery: TIMEOUT,
    absence: TIMEOUT,
    moving: TIMEOUT,
    replace: 'It only applies to a node that has lost its data, and needs other nodes.',
    reinstalled: 'It only applies to a host that has lost its system disk.',
  },
  freeForm: 'settings',
  pairs: [
    ['ports/http', 'ports/transport'],
    ['heap', 'settings/indices.memory.index_buffer_size'],
    ['jvmOptions', 'environment/ES_JAVA_OPTS'],
    ['nodes/h1/settings', 'settings/node.attr.rack'],
    ['nodes/h1/roles', 'settings/cluster.max_shards_per_node'],
  ],
  cachedPackages: [JRE],
  async prepare(fleet) {
    await addArtifacts(fleet, (await artifact('elasticsearch')).path);
    await fleet.host('h1').copyTo((await artifact('nofile')).path, NOFILE);
  },
  site: async (source) =>
    siteText(
      ['h1'],
      "import { elasticsearch } from '@rolecall/elasticsearch';",
      `const sha256 = '${(await artifact('elasticsearch')).sha256}';
      const server = { product: 'elasticsearch', format: 'zip', version: '8.19.21', sha256 } as const;
      elasticsearch.on(members, ${source});`,
    ),
  async installByHand(server) {
    const discovery = { 'cluster.name': 'one', 'discovery.type': 'single-node', 'http.host': '0.0.0.0' };
    await elasticsearchByHand(server.host, { ...discovery, ...ANY_DISK });
    await until('the server is up', () => request(server, 'GET', '_cluster/health').then(() => true));
    await request(server, 'PUT', 'items', { settings: { number_of_replicas: 0 } });
  },
  async observe(server) {
    const { nodes } = await request(server, 'GET', '_nodes/_local?flat_settings=true');
    const { settings, jvm, http, transport, roles } = nodes[Object.keys(nodes).join()];
    const options = (prefix: string) => jvm.input_arguments.filter((text: string) => text.startsWith(prefix)).join();
    const names = ['node.attr.zone', ...SETTINGS.map(([name]) => name)];
    return {
      ...Object.fromEntries(names.map((name) => [name, settings[name] ?? 'unset'])),
      heap: `${jvm.mem.heap_max_in_bytes}`,
      http: http.publish_address,
      transport: transport.publish_address,
      option: options('-Doption='),
      variable: options('-Dvariable='),
      roles: roles.join(),
      overrides: JSON.stringify(await request(server, 'GET', '_cluster/settings')),
    };
  },
  write: (server, item) => request(server, 'PUT', `items/_doc/${item}`, {}),
  async read(server) {
    await request(server, 'POST', 'items/_refresh');
    const { hits } = await request(server, 'GET', 'items/_search?size=10000');
    return hits.hits.map(({ _id }: { _id: string }) => Number(_id));
  },
};
