import type { LabHost } from '../../lab/lab.ts';
import { apply, failureOf, LONG_MS, longTest, succeed } from '../harness/commands.ts';
import { addDocuments, clusterId, countDocuments, request } from '../harness/elasticsearch/api.ts';
import { ANY_DISK, NODES } from '../harness/elasticsearch/fleet.ts';
import { allowOpenFiles, type Build, greetingPlugin, siteFor } from '../harness/elasticsearch/packaged.ts';
import { reindexAround } from '../harness/elasticsearch/programs.ts';
import { type Fleet, startFleet } from '../harness/fleet.ts';
import { turnsOf } from '../harness/turns.ts';

/** A dedicated master and two data nodes, with a plugin. The tests build on each other. */
let fleet: Fleet;
let first: LabHost;

const V6: Build = { server: 'elasticsearch-6', java: 8 };
const V7: Build = { server: 'elasticsearch-7', java: 21 };
const nodes = { 'search-1': { roles: ['data'] }, 'search-2': { roles: ['master'] }, 'search-3': { roles: ['data'] } };
const indices = { people: { shards: 2, mappings: { properties: { n: { type: 'long' } } } } };

const withPlugin = async (server: Build, pluginFor: Build) =>
  siteFor(fleet, server, {
    otherJava: server.java === 8 ? 21 : undefined,
    params: {
      nodes,
      indices,
      plugins: { greeting: await greetingPlugin(fleet, pluginFor) },
      settings: { ...ANY_DISK, 'greeting.text': 'hello' },
    },
  });
const rows = async (path: string) => (await request(first, 'GET', path)).trim().replace(/ +/g, ' ').split('\n').sort();
const upgrade = (site: string) => ['upgrade', 'elasticsearch', '--site', site, '--with', 'backup=none', '-y'];

beforeAll(async () => {
  fleet = await startFleet({ hosts: NODES });
  first = fleet.host('search-1');
  await allowOpenFiles(fleet.lab.hosts);
}, LONG_MS);

afterAll(() => fleet?.remove(), 120_000);

longTest('a new cluster has the declared roles, plugin and index', async () => {
  using site = await withPlugin(V6, V6);
  await apply(fleet, site.path);
  expect(await rows('/_cat/nodes?h=name,node.role')).toEqual(['search-1 d', 'search-2 m', 'search-3 d']);
  expect(await rows('/_cat/plugins?h=component')).toEqual(NODES.map(() => 'greeting'));
  expect(await request(first, 'GET', '/people/_mapping')).toContain('"_doc":{"properties":{"n":{"type":"long"}}}');
  await addDocuments(first, 'people/_doc', 1, 100);
  expect(await apply(fleet, site.path)).not.toMatch(/changed|failed=|skipped=/);
});

longTest('a plugin for another version fails the upgrade before any node stops', async () => {
  using site = await withPlugin(V7, V6);
  expect(await failureOf(fleet, ...upgrade(site.path))).toContain('was built for Elasticsearch version 6.8.23');
  expect(await rows('/_cat/nodes?h=version')).toEqual(NODES.map(() => '6.8.23'));
});

longTest('the only master is upgraded last, and keeps its cluster', async () => {
  const id = await clusterId(first);
  using site = await withPlugin(V7, V7);
  const upgraded = await succeed(fleet, [...upgrade(site.path), '--jsonl'], { timeoutMs: LONG_MS });
  expect(turnsOf(upgraded.stdout, 'elasticsearch').at(-1)?.instance).toBe('elasticsearch@search-2');
  expect(await rows('/_cat/nodes?h=version,node.role')).toEqual(['7.17.29 d', '7.17.29 d', '7.17.29 m']);
  expect(await rows('/_cat/plugins?h=component')).toEqual(NODES.map(() => 'greeting'));
  expect([await clusterId(first), await countDocuments(first, 'people')]).toEqual([id, 100]);
});

longTest('a plugin that leaves the site is removed', async () => {
  using site = await siteFor(fleet, V7, { params: { nodes, indices } });
  await apply(fleet, site.path);
  expect(await request(first, 'GET', '/_cat/plugins')).toBe('');
  expect(await countDocuments(first, 'people')).toBe(100);
});

longTest('a reindex includes what clients change and delete while it copies', async () => {
  await reindexAround(first, 'people', async () => {
    await request(first, 'DELETE', '/people/_doc/1');
    await request(first, 'POST', '/people/_doc/2', { n: -2 });
    await request(first, 'POST', '/people/_doc/new', { added: true });
  });
  const { docs } = JSON.parse(await request(first, 'POST', '/people/_mget', { ids: ['1', '2', 'new'] }));
  expect(docs).toMatchObject([
    { _index: 'people-reindexed-v7', found: false },
    { _source: { n: -2 } },
    { _source: { added: true } },
  ]);
  await addDocuments(first, 'people', 101, 110);
  expect(await countDocuments(first, 'people')).toBe(110);
});
