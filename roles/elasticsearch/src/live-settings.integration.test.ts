import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareIndexes, PRINT_INDEXES } from './existing-indexes.ts';
import { expectedSettings, PRINT_SETTINGS, settingsCheck } from './live-settings.ts';
import { params } from './params.ts';
import { fakeNode } from './testing/fake-node.ts';

const node = fakeNode();
const server = { product: 'elasticsearch', version: '8.19.21', sha256: 'a'.repeat(64) };
const pretty = (value: object): string => JSON.stringify(value, null, 2).replaceAll('": ', '" : ');

async function printed(command = PRINT_SETTINGS): Promise<Record<string, string>> {
  const { stdout } = await node.run(command);
  return Object.fromEntries([...stdout.matchAll(/^(.+)\t(.*)\t/gm)].map(([, name, value]) => [name, value]));
}

test("settings are read in the site's spelling, and a cluster setting overrides them", async () => {
  const declared = { a: { size: '1GB', on: true }, list: ['x', 'y'], none: [], text: 'a "b"', 'a.password': 'p' };
  const settings = { 'a.size': '1gb', 'a.on': 'true', list: ['x', 'y'], none: [], text: 'a "b"' };
  node.answers['GET /_nodes/_local/settings'] = pretty({ nodes: { id: { settings } } });
  expect(await printed()).toEqual(expectedSettings(params.parse({ server, settings: declared })));
  node.answers['GET /_cluster/settings'] = pretty({ persistent: { 'a.size': '2gb' } });
  expect(await printed()).toMatchObject({ 'a.size': '2gb' });
  node.answers['GET /_cluster/settings'] = 503;
  expect((await node.run(PRINT_SETTINGS)).exitCode).not.toBe(0);
});

test('a hidden setting differs only if a cluster setting overrides it', async () => {
  const name = 'xpack.security.http.filter.allow';
  const { command, expected } = settingsCheck(params.parse({ server, settings: { [name]: '10.0.0.1' } }));
  node.answers['GET /_nodes/_local/settings'] = pretty({ nodes: { id: { settings: { [name]: '10.0.0.1' } } } });
  node.answers['GET /_cluster/settings'] = '{}';
  expect(await printed(command)).toEqual(expected);
  node.answers['GET /_cluster/settings'] = pretty({ persistent: { [name]: '_all' } });
  expect(await printed(command)).toEqual({ [name]: '_all' });
});

test('a setting stays unchecked if the API would hide an override', async () => {
  const settings = { 'xpack.monitoring.exporters.a.auth.username': 'ann', 's3.client.a.endpoint': 'static' };
  node.answers['GET /_nodes/_local/settings'] = '{}';
  node.answers['GET /_cluster/settings'] = '{}';
  const { command } = settingsCheck(params.parse({ server, settings }));
  expect(await printed(command)).toEqual({ 's3.client.a.endpoint': 'UNREAD' });
});

test('an existing index that differs from the site is reported', async () => {
  const compare = async (people: object) =>
    compareIndexes(params.parse({ server, indices: { people } }).indices, await node.run(PRINT_INDEXES));
  const index = { number_of_shards: '1', number_of_replicas: '1', refresh_interval: '5s' };
  writeFileSync(join(node.folder, 'indices/people.json'), '{}');
  node.answers['GET /people'] = JSON.stringify({ 'people-2': { settings: { index } } });
  expect(await compare({ settings: { 'index.refresh_interval': '5s' } })).toEqual([]);
  expect(await compare({ replicas: 2, mappings: { properties: { age: { type: 'long' } } } })).toEqual([
    expect.stringContaining('number_of_replicas is 1, not 2; mappings.age.type is unset, not long'),
  ]);
  node.answers['GET /people'] = 503;
  expect(await compare({})).toBeUndefined();
});
