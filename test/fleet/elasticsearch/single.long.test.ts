import type { LabHost } from '../../lab/lab.ts';
import { apply, tryToApply } from '../harness/commands.ts';
import {
  addDocuments,
  clusterId,
  countDocuments,
  request,
  untilRefused,
  untilStatus,
} from '../harness/elasticsearch/api.ts';
import { elasticsearchByHand } from '../harness/elasticsearch/by-hand.ts';
import { ANY_DISK, type ElasticsearchFleet, startElasticsearchFleet } from '../harness/elasticsearch/fleet.ts';
import { out, until } from '../harness/fleet.ts';

/** One server that was set up by hand, with snapshots and a keystore. The tests build on each other. */
let search: ElasticsearchFleet;
let host: LabHost;

const DATA = '/var/lib/elasticsearch';
const KEYSTORE =
  'ES_PATH_CONF=/etc/elasticsearch ES_JAVA_HOME=/usr/lib/jvm/java-17-openjdk-amd64 /usr/share/elasticsearch/bin/elasticsearch-keystore';
const SETTINGS = { ...ANY_DISK, 'path.repo': ['/srv/snapshots'] };

const shell = (script: string): Promise<string> => out(host, 'sh', '-ec', script);
const siteWith = (settings: object, version = '8.19.21') =>
  search.site(
    ["['search-1', 'search-2', 'search-3']", "['search-1']"],
    ["cluster: 'directory',", `cluster: 'directory', settings: ${JSON.stringify(settings)},`],
    ['replicas: 2', 'replicas: 0'],
    ["version: '8.19.21'", `version: '${version}'`],
  );
const takeSnapshot = async (name: string): Promise<string> =>
  JSON.parse(await request(host, 'PUT', `/_snapshot/backups/${name}?wait_for_completion=true`)).snapshot.state;

beforeAll(async () => {
  search = await startElasticsearchFleet();
  host = search.fleet.host('search-1');
  await shell('install -d -m 777 /srv/snapshots');
  await elasticsearchByHand(host, { ...SETTINGS, 'cluster.name': 'directory', 'discovery.type': 'single-node' });
  await untilStatus(host, 'green', 1);
  await shell(`echo made-up | ${KEYSTORE} add --stdin bootstrap.password; chmod 640 /etc/elasticsearch/*.keystore`);
  await request(host, 'PUT', '/kept', { settings: { number_of_replicas: 0 } });
  await addDocuments(host, 'kept', 1, 100);
  await request(host, 'PUT', '/_snapshot/backups', { type: 'fs', settings: { location: '/srv/snapshots' } });
}, 1_800_000);

afterAll(() => search?.fleet.remove(), 120_000);

test('adoption preserves the snapshot repository and the keystore entries', async () => {
  expect(await takeSnapshot('before')).toBe('SUCCESS');
  using incomplete = siteWith(ANY_DISK);
  const refused = await search.fleet.cli(['plan', incomplete.path], { timeoutMs: 180_000 });
  expect([refused.exitCode, refused.stderr]).toEqual([1, expect.stringContaining('"path.repo":["/srv/snapshots"]')]);

  using site = siteWith(SETTINGS);
  await apply(search.fleet, site.path);
  expect(await shell('systemctl show -P ExecStart elasticsearch')).toContain('/opt/elasticsearch/');
  expect(await countDocuments(host, 'kept')).toBe(100);
  expect(await takeSnapshot('after')).toBe('SUCCESS');
  expect(await request(host, 'GET', '/_cat/snapshots/backups?h=id')).toMatch(/before\s+after/);
  expect(await shell(`${KEYSTORE} show bootstrap.password`)).toContain('made-up');
}, 900_000);

test('a downgrade is refused while the node is stopped', async () => {
  await shell('systemctl stop elasticsearch');
  using older = siteWith(SETTINGS, '8.19.20');
  const refused = await tryToApply(search.fleet, older.path);
  expect([refused.exitCode, refused.stderr]).toEqual([1, expect.stringContaining('search-1 last ran 8.19.21')]);
}, 300_000);

test('the only node does not create a new cluster on a blank disk, and starts once its disk is back', async () => {
  await shell(`systemctl stop elasticsearch; cp -a ${DATA} /root/disk; find ${DATA} -mindepth 1 -delete`);
  await host.kill();
  await host.start();
  await untilRefused(host, /had data in/);
  using site = siteWith(SETTINGS);
  await until('the agent is connected', async () => !(await search.fleet.cli(['hosts'])).stdout.includes('offline'));
  for (const command of [['plan'], ['apply', '-y']]) {
    const refused = await search.fleet.cli([...command, site.path], { timeoutMs: 180_000 });
    expect([refused.exitCode === 0, refused.stdout + refused.stderr]).toEqual([
      false,
      expect.stringContaining('had data in'),
    ]);
  }
  expect(await shell(`ls -A ${DATA}`)).toBe('');

  await shell(`systemctl stop elasticsearch; cp -a /root/disk/. ${DATA}`);
  await apply(search.fleet, site.path);
  expect(await countDocuments(host, 'kept')).toBe(100);
  expect(await shell('cat /etc/elasticsearch/member-of')).toContain(`id=${await clusterId(host)}\n`);
}, 900_000);
