import type { LabHost } from '../../lab/lab.ts';
import { apply, LONG_MS, longTest, succeed, tryToApply } from '../harness/commands.ts';
import { clusterId, nodeNames, request, untilStatus } from '../harness/elasticsearch/api.ts';
import { type ElasticsearchClient, elasticsearchClient } from '../harness/elasticsearch/client.ts';
import { ANY_DISK, NODES } from '../harness/elasticsearch/fleet.ts';
import {
  allowOpenFiles,
  type Build,
  installPackage,
  releaseOf,
  shell,
  siteFor,
  startAsWireDoes,
} from '../harness/elasticsearch/packaged.ts';
import { during, type Fleet, startFleet } from '../harness/fleet.ts';
import type { DowntimeSamples } from '../harness/load.ts';
import { shareDirectory } from '../harness/shared-directory.ts';
import { underLoad } from '../harness/under-load.ts';

/** Follows docs/how-to/clusters/upgrade-elasticsearch.md from Wire's Elasticsearch 6.8 to 9. The tests build on each other. */
let fleet: Fleet;
let first: LabHost;
let client: ElasticsearchClient;
let id: string;
/** The number of acknowledged writes by key prefix. */
const written = new Map<string, number>();

const V6: Build = { server: 'elasticsearch-6', java: 8 };
const V7: Build = { server: 'elasticsearch-7', java: 21 };
const V8: Build = { server: 'elasticsearch', java: 21 };
/** Released after the test's 8.19, unlike 9.1. */
const V9: Build = { server: 'elasticsearch-9.5', java: 21 };
const MEMBER = '/usr/local/lib/rolecall/elasticsearch-member';
/** Would change if a copy parsed or re-encoded it. */
const AWKWARD = '{"name":"a \\"b\\" }, \\\\","big":9007199254740993,"nested":[{"ü":[]},{}],"empty":""}';

const params = {
  cluster: 'elasticsearch-directory',
  settings: { ...ANY_DISK, 'action.auto_create_index': true },
  snapshots: { repositories: { backups: { type: 'fs', location: '/mnt/backups' } } },
  nodes: Object.fromEntries(NODES.map((name) => [name, { data: `/var/lib/elasticsearch/${name}-${name}` }])),
};
/** Both Java versions stay installed, so that no apply has one to remove. */
const siteOf = (build: Build) => siteFor(fleet, build, { params, otherJava: build.java === 8 ? 21 : 8 });
const cli = (...args: readonly string[]) => fleet.cli(args, { timeoutMs: LONG_MS });
const versions = async () => (await request(first, 'GET', '/_cat/nodes?h=version')).trim().split(/\s+/);

/** Runs `work` under a client that writes and retries, and checks that every write so far is still there. */
async function whileWriting(prefix: string, work: (down: DowntimeSamples) => Promise<unknown>): Promise<void> {
  const { met, most } = await underLoad({ fleet, members: NODES, port: 9200 }, client, prefix, work, 500);
  written.set(prefix, met.acknowledged);
  process.stderr.write(`${new Date().toISOString()} ${prefix} ${met.acknowledged} writes\n`);
  expect(met.failed).toEqual([]);
  expect(met.acknowledged).toBeGreaterThan(0);
  expect(most).toBeLessThanOrEqual(1);
  for (const [earlier, count] of written) expect([earlier, await client.count(earlier)]).toEqual([earlier, count]);
  expect(await clusterId(first)).toBe(id);
}

async function expectSilent(build: Build): Promise<void> {
  using site = await siteOf(build);
  expect(await versions()).toEqual(NODES.map(() => releaseOf(build).version));
  expect(await apply(fleet, site.path)).not.toMatch(/changed|failed=|skipped=|unreachable=/);
}

async function upgradeTo(build: Build, meanwhile = async (_: DowntimeSamples, __: Promise<unknown>) => {}) {
  using site = await siteOf(build);
  await whileWriting(`${build.server}/`, async (down) => {
    const upgrading = succeed(fleet, ['upgrade', 'elasticsearch', '--site', site.path, '-y'], { timeoutMs: LONG_MS });
    await meanwhile(down, upgrading);
    expect((await upgrading).stdout).toMatch(/cannot be downgraded/);
  });
  await expectSilent(build);
}

/** Expects the upgrade to name the old indexes, and runs the commands that it suggests. */
async function reindexFor(build: Build, names: readonly string[]): Promise<void> {
  using site = await siteOf(build);
  const refused = await cli('upgrade', 'elasticsearch', '--site', site.path, '-y');
  const suggested = [...refused.stderr.matchAll(new RegExp(`${MEMBER} reindex \\S+`, 'g'))].map(([command]) => command);
  expect([refused.exitCode, refused.stderr]).toEqual([1, expect.stringContaining('is not ready')]);
  expect(suggested.sort()).toEqual(names.map((name) => `${MEMBER} reindex ${name}`));
  await whileWriting(`before-${build.server}/`, async () => {
    for (const command of suggested) await shell(first, command);
  });
}

beforeAll(async () => {
  fleet = await startFleet({ hosts: NODES });
  const { hosts } = fleet.lab;
  first = fleet.host('search-1');
  await allowOpenFiles(hosts);
  await shareDirectory(fleet, '/mnt/backups');
  await installPackage(hosts, V6);
  await Promise.all(hosts.map((host) => startAsWireDoes(host, hosts, {})));
  await untilStatus(first, 'green', 3);
  id = await clusterId(first);
  for (const host of hosts) await shell(host, `echo 'tv, television' >/etc/elasticsearch/${host.name}/synonyms.txt`);
  const analysis = { analyzer: { names: { tokenizer: 'standard', filter: ['lowercase'] } } };
  await request(first, 'PUT', '/directory', {
    settings: { number_of_shards: 2, number_of_replicas: 1, analysis },
    mappings: { user: { dynamic: false, properties: { name: { type: 'text', analyzer: 'names' } } } },
    aliases: { people: {}, named: { filter: { exists: { field: 'name' } } } },
  });
  await request(first, 'PUT', '/directory/user/awkward?routing=r&version=41&version_type=external', AWKWARD);
  const users = Array.from({ length: 2500 }, (_, n) => `{"index":{"_id":"${n}"}}\n{"name":"user ${n}"}\n`);
  await request(first, 'POST', '/directory/user/_bulk?filter_path=errors', users.slice(0, 1250).join(''));
  await request(first, 'POST', '/directory/user/_bulk?filter_path=errors', users.slice(1250).join(''));
  await request(first, 'PUT', '/load', {
    settings: { number_of_shards: 2, number_of_replicas: 2 },
    mappings: { _doc: { properties: { key: { type: 'keyword' }, value: { type: 'keyword' } } } },
  });
  await untilStatus(first, 'green', 3);
  client = await elasticsearchClient(fleet, NODES, 120_000);
}, LONG_MS);

afterAll(async () => {
  client?.[Symbol.dispose]();
  await fleet?.remove();
}, 120_000);

longTest('6.8 is taken over in place without losing a write, and a second apply is silent', async () => {
  using incomplete = await siteFor(fleet, V6, { params: { ...params, nodes: {} } });
  expect((await cli('plan', incomplete.path)).stderr).toContain("{ data: '/var/lib/elasticsearch/search-1-search-1' }");
  using site = await siteOf(V6);
  await whileWriting('take-over/', () => apply(fleet, site.path));
  await expectSilent(V6);
  expect(await nodeNames(first)).toEqual(NODES);
  const settings = await request(first, 'GET', '/_nodes/settings?flat_settings=true');
  expect(settings.match(/minimum_master_nodes":"2"/g)).toHaveLength(3);
  for (const host of fleet.lab.hosts) {
    expect((await host.exec(['systemctl', 'is-enabled', `${host.name}_elasticsearch`])).stdout).toBe('masked\n');
    expect(await host.readFile('/etc/elasticsearch/synonyms.txt')).toContain('television');
  }
});

longTest('a plan refuses to skip a major version, or to cross one without the upgrade command', async () => {
  using latest = await siteOf(V9);
  expect((await cli('plan', latest.path)).stderr).toContain('First upgrade to 7.17, then to 8.19');
  using next = await siteOf(V7);
  const refused = await tryToApply(fleet, next.path);
  expect([refused.exitCode, refused.stdout + refused.stderr]).toEqual([
    1,
    expect.stringContaining('controller upgrade elasticsearch'),
  ]);
  expect(await versions()).toEqual(NODES.map(() => '6.8.23'));
});

longTest('6.8 is upgraded to 7, although the controller is killed while the second node is down', async () => {
  await upgradeTo(V7, async (down, upgrading) => {
    await during(upgrading, 'the second node is stopped', async () => down.soFar().length > 1, 900_000);
    await fleet.controller.kill();
    await fleet.controller.start();
  });
  expect(await request(first, 'GET', '/_cluster/settings?flat_settings=true')).not.toContain('minimum_master_nodes');
});

longTest('7 is upgraded to 8 once the indexes from 6 are reindexed', async () => {
  await reindexFor(V8, ['directory', 'load']);
  await upgradeTo(V8);
});

longTest('8 is upgraded to 9 once the indexes from 7 are reindexed', async () => {
  await reindexFor(V9, ['directory-reindexed-v7', 'load-reindexed-v7']);
  await upgradeTo(V9);
});

test('every document is there, with its text, version, routing and aliases', async () => {
  expect(await versions()).toEqual(NODES.map(() => '9.5.3'));
  for (const name of ['directory', 'people', 'named'])
    expect(JSON.parse(await request(first, 'GET', `/${name}/_count`)).count).toBe(2501);
  const awkward = await request(first, 'GET', '/directory/_doc/awkward?routing=r');
  expect(awkward).toContain(`"_source":${AWKWARD}`);
  expect(JSON.parse(awkward)).toMatchObject({ _version: 41, _routing: 'r' });
  expect(await request(first, 'GET', '/directory')).toMatch(/"filter":\{"exists".*"analyzer":"names"/);
  expect(written.size).toBe(6);
  expect((await request(first, 'GET', '/_cat/snapshots/backups?h=status')).match(/SUCCESS/g)).toHaveLength(3);
});
