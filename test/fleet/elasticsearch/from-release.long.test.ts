import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DATA, MEMBER, MEMBER_OF } from '../../../roles/elasticsearch/src/paths.ts';
import { CONTRACT } from '../../../roles/elasticsearch/src/testing/contract.ts';
import { artifact } from '../../artifacts/artifact.ts';
import type { LabHost } from '../../lab/lab.ts';
import { siteText } from '../faults/subject.ts';
import { addArtifacts, apply, LONG_MS, longTest, outputOf, runIn } from '../harness/commands.ts';
import { call, contentsOf, fill, SHARED, SHARED_REPOSITORY } from '../harness/elasticsearch/backup.ts';
import { ANY_DISK, JRE, LAB_PARAMS, NODES, NOFILE } from '../harness/elasticsearch/fleet.ts';
import { type Build, releaseOf, shell } from '../harness/elasticsearch/packaged.ts';
import { reindexAround, sessionOn } from '../harness/elasticsearch/programs.ts';
import { until } from '../harness/fleet.ts';
import { type ReleasedFleet, startReleasedFleet } from '../harness/released-fleet.ts';
import { shareDirectory } from '../harness/shared-directory.ts';
import { rebootWithoutAgents } from '../harness/without-agent.ts';

/** Takes over a cluster with security that 0.2.0 built. Each test continues from the previous one. */
let fleet: ReleasedFleet;
let first: LabHost;
let site: string;
let contents: object;
let firstInvocations: readonly string[];

const BUILD: Build = { server: 'elasticsearch', java: 21 };

const siteWith = (sha256: string): string =>
  siteText(
    NODES,
    "import { elasticsearch } from '@rolecall/elasticsearch';",
    `elasticsearch.on(members, {
      server: {
        product: 'elasticsearch', format: 'zip', version: '${releaseOf(BUILD).version}', sha256: '${sha256}',
        security: { password: secret('search/password', { generate: 32 }) },
      },
      ${LAB_PARAMS}, heap: '256MiB', settings: ${JSON.stringify(ANY_DISK)},
      snapshots: ${JSON.stringify({ ...SHARED_REPOSITORY, keep: 2 })},
    });`,
  );

const onAll = (script: string) => Promise.all(fleet.lab.hosts.map((host) => shell(host, script)));
const invocations = () => onAll('systemctl show -p InvocationID elasticsearch');
const usesLauncher = async () =>
  (await onAll('cat /usr/local/lib/rolecall/elasticsearch-snapshots')).map((text) => text.includes('main.cjs'));
const isPaused = async () => JSON.stringify(await call(first, 'GET', '/_cluster/settings')).includes('primaries');

beforeAll(async () => {
  const [server, nofile] = [await artifact(BUILD.server), await artifact('nofile')];
  fleet = await startReleasedFleet({ hosts: NODES, cachedPackages: [JRE] });
  first = fleet.host(NODES[0]);
  await Promise.all(fleet.lab.hosts.map((host) => host.copyTo(nofile.path, NOFILE)));
  await shareDirectory(fleet, SHARED);
  await addArtifacts(fleet, server.path);
  await apply(fleet, fleet.writeReleasedSite(siteWith(server.sha256)));
  await fill(first, BUILD);
  contents = await contentsOf(first, BUILD);
  await outputOf(fleet, 'backup', 'elasticsearch', '-y');
  firstInvocations = await invocations();
  await fleet.upgradeController();
  site = join(import.meta.dirname, `../../../.cache/elasticsearch-from-release-${fleet.lab.number}.ts`);
  writeFileSync(site, siteWith(server.sha256));
}, LONG_MS);

afterAll(async () => {
  await fleet?.remove();
  if (site !== undefined) rmSync(site);
}, 120_000);

longTest('one node switches to the host programs, and a rollback restores its scripts', async () => {
  const output = await apply(fleet, site, '--limit', 'search-2');
  expect(await usesLauncher()).toEqual([false, true, false]);
  await onAll(`${MEMBER} wait-whole 3`);
  await outputOf(fleet, 'rollback', runIn(output), '-y');
  expect(await usesLauncher()).toEqual([false, false, false]);
  await onAll(`${MEMBER} wait-whole 3`);
});

longTest('the switch neither drains nor restarts a node', async () => {
  expect(await apply(fleet, site)).not.toContain('pause replica allocation');
  expect(await usesLauncher()).toEqual([true, true, true]);
  expect(await invocations()).toEqual(firstInvocations);
  await outputOf(fleet, 'plan', site, '--detailed-exitcode');
});

for (const [title, verify] of Object.entries(CONTRACT))
  longTest(`as in the fake, ${title}`, async () => verify(await sessionOn(first)));

longTest('a reindex includes what clients change and delete while it copies', async () => {
  await reindexAround(first, 'people', async () => {
    await call(first, 'DELETE', '/people/_doc/1');
    await call(first, 'PUT', '/people/_doc/2', { n: -2 });
  });
  const { docs } = await call(first, 'POST', '/everyone/_mget', { ids: ['1', '2'] });
  expect(docs).toMatchObject([{ _index: 'people-reindexed-v8', found: false }, { _source: { n: -2 } }]);
  expect((await call(first, 'GET', '/people/_count')).count).toBe(498);
});

longTest('restores the backup of 0.2.0', async () => {
  await outputOf(fleet, 'destroy', site, '-y');
  await onAll(`rm -rf ${DATA} ${MEMBER_OF}`);
  await outputOf(fleet, 'restore', 'elasticsearch', '--from', 'elasticsearch.snapshot', '--site', site, '-y');
  expect(await contentsOf(first, BUILD)).toEqual(contents);
  expect(await first.readFile('/etc/elasticsearch/users')).not.toContain('rolecall');
});

longTest('the restored cluster takes a backup', async () => {
  // A restore does not register the repository as writable.
  await apply(fleet, site);
  await outputOf(fleet, 'backup', 'elasticsearch', '--with', 'take-over=yes', '-y');
  const { persistent } = await call(first, 'GET', '/_cluster/settings');
  expect(persistent.cluster.metadata).toEqual({ rolecall_retention: expect.stringContaining('count documents 549') });
});

longTest('without agents, the cluster boots and resumes allocation, and its timers work', async () => {
  await shell(first, `${MEMBER} drain 3`);
  expect(await isPaused()).toBe(true);
  await rebootWithoutAgents(fleet, NODES);
  await until('the drained node has resumed allocation', async () => !(await isPaused()), 300_000);
  await onAll(`${MEMBER} wait-whole 3`);
  expect(await contentsOf(first, BUILD)).toEqual(contents);
  const overdue = { 'cluster.routing.allocation.enable': 'primaries', 'cluster.metadata.rolecall_held_until': '1' };
  await call(first, 'PUT', '/_cluster/settings', { persistent: overdue });
  await onAll('systemctl is-active elasticsearch-lapse.timer; systemctl start elasticsearch-lapse.service');
  expect(await isPaused()).toBe(false);
});
