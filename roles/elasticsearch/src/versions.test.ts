import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { readJavaVersion } from './java.ts';
import { elasticsearch } from './role.ts';

const names = ['es-1', 'es-2', 'es-3'];
const serverOf = (version: string) =>
  ({ product: /^[1-4]\./.test(version) ? 'opensearch' : 'elasticsearch', version, sha256: 'a'.repeat(64) }) as const;
const call = evaluate(
  defineSite({
    name: 'test',
    hosts: Object.fromEntries(names.map((name) => [name, {}])),
    use: () => void elasticsearch.on(names, { server: serverOf('8.19.21') }),
  }),
);
const mem = { total: 8 * 2 ** 30, swap: 0, hugepages: 'never' };
const peers = names.map((name, index) => ({ name, address: `10.0.0.${index + 1}`, labels: {}, facts: { mem } }));
const use = 'elasticsearch';
const answer = (stdout: string, exitCode = 0) => ({ exitCode, stdout, stderr: '' });
const JAVA_11 = { java: { home: '/opt/java', version: 11 } };

/** Plans `version` for a cluster whose nodes run the given versions, or for a new one. */
function plan(version: string, running: readonly string[] = [], more: object = {}, observed: object = {}) {
  const params = call({ call: 'params', use, params: { server: serverOf(version), ...more } as never }) as object;
  const state = { master_node: 'es-1', nodes: Object.fromEntries(names.map((name) => [name, { name }])) };
  const look = (version: string) => JSON.stringify({ node: { cluster_name: use, cluster_uuid: 'Q' }, state, version });
  const node = Object.fromEntries(
    running.map((version, index) => [names[index], { is: 'value', value: answer(look(version)) }]),
  );
  const record = running.length === 0 ? null : { founder: 'es-1', formed: true };
  const context = { use, params, peers, record, decided: {} };
  const decided = call({ call: 'decide', ...context, answers: { node, ...observed } } as never) as Record<
    string,
    unknown
  >;
  const ask = (part: string, extra: object = {}) =>
    call({ call: part, ...context, decided, ...extra } as never) as never;
  const resources = (host: string, overrides: object = {}): readonly { key: string; params: { content?: string } }[] =>
    ask('resources', { host, params: { ...params, ...overrides } });
  const fileOn = (host: string, name: string) => resources(host).find(({ key }) => key.endsWith(name))?.params.content;
  return { decided, fileOn, resources, order: () => ask('order', { instances: names }) };
}
const all = (version: string) => names.map(() => version);

describe('the plan', () => {
  test.each(['5.6.16', '6.7.2', '7.9.3', '10.0.0', '1.3.20', '4.0.0'])(
    'refuses version %s, and names the supported ones',
    (version) => {
      expect(() => plan(version)).toThrow(
        /is not supported.*Elasticsearch 8, Elasticsearch 9, OpenSearch 2, OpenSearch 3/,
      );
    },
  );

  test.each([
    ['8.13.4', '9.1.5', 'First upgrade to 8.19'],
    ['2.11.1', '3.2.0', 'First upgrade to 2.19'],
    ['6.8.23', '9.1.5', 'First upgrade to 7.17, then to 8.19'],
    ['7.10.2', '8.19.21', 'First upgrade to 7.17'],
    ['9.1.5', '8.19.21', 'Downgrades are not possible'],
    ['9.1.5', 'our-own', 'Downgrades are not possible'],
  ])('refuses to go from %s to %s', (from, to, message) => {
    expect(() => plan(to, all(from))).toThrow(message);
  });

  test('refuses another product, whatever its version', () => {
    for (const server of [serverOf('2.19.6'), { ...serverOf('2.19.6'), version: '8.19.21' }])
      expect(() => plan('8.19.21', all('8.19.21'), { server })).toThrow(
        'cannot change product of elasticsearch@es-1 from "elasticsearch"',
      );
  });

  test('warns about versions that upstream no longer maintains', () => {
    expect(plan('8.13.4').decided.warnings).toEqual([
      expect.stringMatching(/8\.13\.4 no longer gets .* maintains 8\.19 and 9/),
    ]);
    expect(plan('8.19.21').decided.warnings).toBeUndefined();
  });

  test('refuses the wrong Java, whether it is installed or only declared', () => {
    const java = { 'es-2': { is: 'value', value: answer('openjdk version "17.0.9" 2023-10-17', 1) } };
    const message = 'Elasticsearch 9 needs Java 21 or later, but /opt/java on es-';
    expect(() => plan('9.1.5', [], { java: { home: '/opt/java' } }, { java })).toThrow(`${message}2 is Java 17`);
    expect(() => plan('9.1.5', [], JAVA_11)).toThrow(message);
    expect(() => plan('9.1.5', [], { java: { home: '/j', package: 'openjdk-17-jre-headless' } })).toThrow('is Java 17');
    expect(readJavaVersion(answer('openjdk version "1.8.0_472"'))).toBe(8);
  });

  test('refuses a setting that the version no longer has', () => {
    const settings = { 'gateway.expected_nodes': 3 };
    expect(() => plan('9.1.5', [], { settings })).toThrow('gateway.expected_nodes (use gateway.expected_data_nodes');
  });
});

test("the server starts through the member script, with its version's JVM options", () => {
  const { fileOn } = plan('3.2.0');
  expect(fileOn('es-1', 'rolecall-launch.conf')).toContain(
    '-member launch /opt/elasticsearch/3.2.0/bin/opensearch $FOUNDING\n',
  );
  expect(fileOn('es-1', 'jvm.options')).toContain('-javaagent:agent/opensearch-agent.jar\n');
  expect(fileOn('es-1', 'jvm.options')).not.toContain('security.manager');
});

test('only the upgrade recipe starts a major upgrade, but any apply finishes it', () => {
  const { resources } = plan('8.19.21', all('7.17.29'));
  expect(() => resources('es-1')).toThrow('Run: controller upgrade elasticsearch --site FILE');
  expect(resources('es-1', { upgrading: true })).not.toEqual([]);
  expect(plan('8.19.21', ['7.17.29', '8.19.21', '7.17.29']).resources('es-1')).not.toEqual([]);
});

test('Elasticsearch 6 needs Java, and gets only settings that its open-source build knows', () => {
  expect(() => plan('6.8.23')).toThrow('its archive has none: set java');
  const { fileOn } = plan('6.8.23', [], JAVA_11);
  expect(fileOn('es-1', 'elasticsearch.yml')).toContain('discovery.zen.hosts_provider: "file"');
  expect(fileOn('es-1', 'elasticsearch.yml')).not.toContain('xpack');
  expect(fileOn('es-1', 'jvm.options')).toContain('-Xmx4096m\n');
});

describe('dedicated nodes', () => {
  const nodes = { 'es-1': { roles: ['data'] }, 'es-2': { roles: ['master'], heap: '1GiB' }, 'es-3': { roles: [] } };

  test('get their own roles and heap, and a master creates the cluster', () => {
    const { decided, fileOn, order } = plan('3.2.0', [], { nodes });
    expect([decided.founder, order()]).toEqual(['es-2', ['es-2', 'es-1', 'es-3']]);
    expect(fileOn('es-2', 'opensearch.yml')).toContain('node.roles: ["cluster_manager"]');
    expect(fileOn('es-2', 'heap.options')).toContain('-Xmx1024m');
  });

  test.each([
    [{ 'es-1': { roles: ['data'] } }, 'two master-eligible nodes'],
    [{ ...nodes, 'es-2': { roles: ['data'] } }, 'no node has the role master'],
    [{ ...nodes, 'es-1': { roles: ['ingest'] } }, 'no node has the role data'],
    [{ 'es-1': { settings: { 'node.roles': ['data'] } } }, 'use roles'],
  ])('are refused if they cannot form a cluster: %j', (bad, message) => {
    expect(() => plan('8.19.21', [], { nodes: bad })).toThrow(message);
  });
});
