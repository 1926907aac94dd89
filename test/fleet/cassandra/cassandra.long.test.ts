import type { LabHost } from '../../lab/lab.ts';
import { cassandraClient } from '../harness/cassandra/client.ts';
import { type CassandraFleet, HOSTS, startCassandraFleet, type Version } from '../harness/cassandra/fleet.ts';
import { expectRound, rollUnderLoad } from '../harness/cassandra/roll.ts';
import { operate } from '../harness/cassandra/rows.ts';
import { NO_CHANGE } from '../harness/cassandra/sites.ts';
import { ALL_KEPT, readKept, writeKept } from '../harness/cassandra/test-data.ts';
import { apply, tryToApply } from '../harness/commands.ts';
import { enrol, out, until } from '../harness/fleet.ts';
import { injectFaultsInTurn, killBoth, untilShellTest } from '../harness/kill.ts';
import type { DowntimeSamples } from '../harness/load.ts';
import { differences, NO_DIFFERENCE, namesOn } from '../harness/names.ts';

/** Slow tests against real Cassandra on real hosts. They run in order and share one cluster. */
let cassandra: CassandraFleet;
/** The cluster's current state, tracked so that skipping a test doesn't break later ones. */
let version: Version = '4.1';
let members: readonly string[] = HOSTS;
let hasKept = false;
const FOUR = [...HOSTS, 'db-4'];
const FRESH = ['new-1', 'new-2', 'new-3'];
const SPARE = 'spare-1';
const PROVEN =
  /restore verified: (\d+) partitions with \d+ rows in \d+ tables, of 3 former members, from all copies; (\d+) more were deleted/;
/** Matches the name of the process, because a plan passes the path of the script to lsattr. */
const RUNS_LEAVE = 'grep -qsx cassandra-leave /proc/[0-9]*/comm';

/** Adds two hosts to the site and installs Java on all hosts. */
const EXTRA_HOSTS = [
  [
    "'db-3': {",
    "'db-4': { labels: { server: 'd', rack: 'd' } }, 'db-5': { labels: { server: 'e', rack: 'e' } }, 'db-3': {",
  ],
  ['java.on(members,', "java.on(['db-1', 'db-2', 'db-3', 'db-4', 'db-5'],"],
] as const;
const membersAre = (...names: readonly string[]): readonly [string, string] => [
  "members = ['db-1', 'db-2', 'db-3']",
  `members = ${JSON.stringify(names)}`,
];

const SLOWER = "cluster: 'example', settings: { compaction_throughput: '7MiB/s' },";
const addressOf = (host: string): string => cassandra.fleet.host(host).address;
const versionOf = async (host: string) => (await out(cassandra.fleet.host(host), 'nodetool', 'version')).trim();
/** Number of acknowledged writes, by key prefix. */
const written = new Map<string, number>();

/** Rolls out a change under continuous QUORUM reads and writes, while killing an agent, the controller and a host. */
async function changeUnderLoad(prefix: string, args: readonly string[], timeoutMs?: number): Promise<void> {
  const inject = (down: DowntimeSamples) => injectFaultsInTurn(cassandra.fleet, down);
  const result = await rollUnderLoad(cassandra, HOSTS, prefix, args, inject, timeoutMs);
  expectRound(result, HOSTS);
  written.set(prefix, result.met.acknowledged);
  await expectNoDataLoss();
}

async function expectNoDataLoss(): Promise<void> {
  using client = await cassandraClient(cassandra.fleet, members);
  for (const [prefix, count] of written) expect([prefix, await client.count(prefix)]).toEqual([prefix, count]);
}

beforeAll(async () => {
  cassandra = await startCassandraFleet('4.1');
  using site = cassandra.site();
  await apply(cassandra.fleet, site.path);
}, 1_800_000);

afterAll(async () => {
  await cassandra?.fleet.remove();
}, 120_000);

test('a setting rolls out member by member without data loss, despite agent, controller and host failures', async () => {
  using changed = cassandra.site(["cluster: 'example',", SLOWER]);
  await changeUnderLoad('rolled/', ['apply', changed.path]);
  for (const host of HOSTS) {
    expect(await out(cassandra.fleet.host(host), 'nodetool', 'getcompactionthroughput')).toMatch(/\b7\b/);
  }
  expect(await apply(cassandra.fleet, changed.path)).not.toMatch(NO_CHANGE);
}, 1_200_000);

test('a member takes snapshots with its schema and tokens, and repairs its ranges', async () => {
  const host = cassandra.fleet.host('db-2');
  await runOneshot(host, 'cassandra-snapshot');
  const [kept = ''] = (await out(host, 'ls', '/var/backups/cassandra')).trim().split('\n');
  expect(kept).toMatch(/^rolecall-\d{8}T\d{6}Z$/);
  expect(await host.readFile(`/var/backups/cassandra/${kept}/schema`)).toMatch(/CREATE TABLE app\.load/);
  expect(await host.readFile(`/var/backups/cassandra/${kept}/info`)).toMatch(/Token/);
  expect(await out(host, 'nodetool', 'listsnapshots')).toContain(kept);
  await runOneshot(host, 'cassandra-repair');
  expect(await out(host, 'journalctl', '-u', 'cassandra-repair', '--no-pager')).toMatch(
    /Repair completed successfully|Repair command #\d+ finished/,
  );
}, 600_000);

test('upgrades 4.1 to 5.0 member by member without data loss despite failures, and refuses to downgrade', async () => {
  using newer = await cassandra.siteOf('5.0');
  // Each member restarts three times: once for the version, and twice for the storage mode.
  await changeUnderLoad('upgraded/', ['upgrade', 'cassandra', '--site', newer.path], 1_800_000);
  version = '5.0';
  for (const host of HOSTS) {
    expect(await versionOf(host)).toBe('ReleaseVersion: 5.0.9');
    expect(await out(cassandra.fleet.host(host), 'nodetool', 'listsnapshots')).toContain('before-5.0.9');
  }
  expect(await apply(cassandra.fleet, newer.path)).not.toMatch(NO_CHANGE);
  using older = cassandra.site();
  const refused = await tryToApply(cassandra.fleet, older.path);
  expect([refused.exitCode, refused.stderr]).toEqual([
    1,
    expect.stringMatching(/5\.0\.9, which Cassandra 4\.1 cannot read/),
  ]);
}, 2_100_000);

test('a fourth member joins and is decommissioned without losing rows', async () => {
  const added = await cassandra.fleet.lab.addHosts(['db-4', 'db-5']);
  await Promise.all(added.map((host) => enrol(cassandra.fleet.controller, host)));
  using four = await cassandra.siteOf(version, ...EXTRA_HOSTS, membersAre(...FOUR));
  await apply(cassandra.fleet, four.path);
  expect(await cassandra.ring('db-1')).toEqual(FOUR.map((host) => `UN ${addressOf(host)}`).sort());
  members = FOUR;
  await expectNoDataLoss();

  using three = await cassandra.siteOf(version, ...EXTRA_HOSTS);
  const refused = await tryToApply(cassandra.fleet, three.path);
  expect([refused.exitCode, refused.stderr]).toEqual([1, expect.stringMatching(/is a member.*decommission/)]);
  await recipeWithKills('db-4', RUNS_LEAVE, 'decommission', 'cassandra@db-4');
  members = HOSTS;
  expect(await cassandra.ring('db-1')).toEqual(HOSTS.map((host) => `UN ${addressOf(host)}`));
  await expectNoDataLoss();
  expect(await apply(cassandra.fleet, three.path)).not.toMatch(/failed=/);
}, 1_200_000);

test('a new host replaces a dead member without losing rows', async () => {
  const up = await cassandra.fleet.cli(['replace', 'cassandra@db-3', 'db-5', '-y']);
  expect([up.exitCode, up.stderr]).toEqual([
    1,
    expect.stringMatching(/it is UN \(required: db-3 is in the ring and is down\)/),
  ]);
  const dead = addressOf('db-3');
  await cassandra.fleet.host('db-3').kill();
  await until(
    'it is known to be lost',
    async () => {
      const ring = await cassandra.ring('db-1');
      return ring.includes(`DN ${dead}`) && (await cassandra.fleet.cli(['hosts'])).stdout.includes('offline');
    },
    120_000,
  );
  await recipeWithKills('db-5', '[ -e /etc/cassandra/first-start ]', 'replace', 'cassandra@db-3', 'db-5');
  members = ['db-1', 'db-2', 'db-5'];
  expect(await cassandra.ring('db-1')).toEqual(members.map((host) => `UN ${addressOf(host)}`).sort());
  await expectNoDataLoss();

  const revoked = await cassandra.fleet.cli(['hosts', 'revoke', 'db-3']);
  expect([revoked.exitCode, revoked.stderr]).toEqual([0, expect.anything()]);
  using edited = await cassandra.siteOf(
    version,
    ["'db-3': {", "'db-5': {"],
    ["labels: { server: 'c', rack: 'c' }", "labels: { server: 'e', rack: 'e' }"],
    membersAre(...members),
  );
  expect(await apply(cassandra.fleet, edited.path)).not.toMatch(/cassandra@.*(changed|failed)/);
}, 1_200_000);

test('after losing all hosts, a restore on new hosts recovers every row in the backup', async () => {
  const { fleet } = cassandra;
  const [first = ''] = members;
  await ensureKeptWritten();
  await recipeWithKills(first, '[ -e /var/backups/cassandra/held/about ]', 'backup', 'cassandra');
  const kept = (await fleet.cli(['artifacts', 'list'])).stdout;
  for (const name of [...members.map((host) => `cassandra.${host}.tar`), 'cassandra.backup'])
    expect(kept).toContain(name);
  using client = await cassandraClient(fleet, members);
  for (let i = 0; i < 50; i++) await client.put(`late/${i}`, 'written after the backup');

  for (const host of members) await fleet.host(host).kill();
  const fresh = await fleet.lab.addHosts(FRESH);
  await Promise.all(fresh.map((host) => enrol(fleet.controller, host)));
  for (const host of members) await fleet.cli(['hosts', 'revoke', host]);
  using site = await cassandra.siteOf(
    version,
    ...HOSTS.map((host, index) => [`'${host}': {`, `'${FRESH[index]}': {`] as const),
    membersAre(...FRESH),
  );
  const early = await tryToApply(fleet, site.path);
  expect([early.exitCode, early.stdout]).toEqual([4, expect.stringMatching(/no member is responding.*restore/)]);
  const incoming = '[ -e /var/backups/cassandra/incoming/cassandra.backup ]';
  await recipeWithKills('new-1', incoming, 'restore', 'cassandra', '--from', 'cassandra.backup', '--site', site.path);
  members = FRESH;
  expect(await cassandra.ring('new-2')).toEqual(FRESH.map((host) => `UN ${addressOf(host)}`).sort());
  written.set('late/', 0);
  await expectNoDataLoss();
  expect(await readKept(fleet, 'new-3')).toEqual(ALL_KEPT);
  expect(await apply(cassandra.fleet, site.path)).not.toMatch(NO_CHANGE);
}, 2_400_000);

test('a drill restores and verifies a backup on a spare host and cleans up, despite controller and agent kills', async () => {
  const { fleet } = cassandra;
  const [first = ''] = members;
  const added = await fleet.lab.addHosts([SPARE]);
  await Promise.all(added.map((host) => enrol(fleet.controller, host)));
  using site = await cassandra.siteOf(
    version,
    ["'db-3': {", `'${SPARE}': {}, 'db-3': {`],
    ...HOSTS.map((host, index) => [`'${host}': {`, `'${members[index]}': {`] as const),
    ['java.on(members,', `java.on([...members, '${SPARE}'],`],
    membersAre(...members),
  );
  await apply(cassandra.fleet, site.path);
  const spare = fleet.host(SPARE);
  const untouched = await namesOn(spare, 'cassandra');
  await ensureKeptWritten();
  await operate(fleet, 'backup', 'cassandra');

  const drilling = fleet.cli(['drill', 'cassandra', '--from', 'cassandra.backup', '--on', SPARE, '-y'], {
    timeoutMs: 1_200_000,
  });
  await Promise.race([untilShellTest(spare, '[ -e /var/backups/cassandra/measured ]'), drilling]);
  await killBoth(fleet, SPARE);
  const { exitCode, stdout, stderr } = await drilling;
  expect([exitCode, stdout + stderr]).toEqual([0, expect.stringMatching(PROVEN)]);
  const [, partitions = '', gone = ''] = PROVEN.exec(stdout + stderr) ?? [];
  const minPartitions = ALL_KEPT[0] + [...written.values()].reduce((sum, count) => sum + count, 0);
  expect([Number(partitions) >= minPartitions, Number(gone) >= 10]).toEqual([true, true]);

  expect(differences(untouched, await namesOn(spare, 'cassandra'))).toEqual(NO_DIFFERENCE);
  expect((await fleet.cli(['locks'])).stdout).not.toContain('cassandra');
  expect((await fleet.cli(['artifacts', 'list'])).stdout).toMatch(/cassandra\.backup .* ago by host \S+ +\d+ s ago/);
  expect(await cassandra.ring(first)).toEqual(members.map((host) => `UN ${addressOf(host)}`).sort());
  await expectNoDataLoss();
  expect(await apply(cassandra.fleet, site.path)).not.toMatch(NO_CHANGE);
}, 2_400_000);

/** Writes the fixture of easily lost data, unless it has been written already. */
async function ensureKeptWritten(): Promise<void> {
  const { fleet } = cassandra;
  if (!hasKept) await writeKept(fleet, members[0] ?? '');
  hasKept = true;
}

/** Runs a recipe, and kills the controller and the host's agent once the shell test `middle` succeeds on that host. */
async function recipeWithKills(host: string, middle: string, ...args: readonly string[]): Promise<void> {
  const running = operate(cassandra.fleet, ...args);
  await Promise.race([untilShellTest(cassandra.fleet.host(host), middle), running]);
  await killBoth(cassandra.fleet, host);
  await running;
}

/** Starts a oneshot service and waits for it to succeed. */
async function runOneshot(host: LabHost, service: string): Promise<void> {
  const done = await host.exec(['systemctl', 'start', service], { timeoutMs: 420_000 });
  expect([service, done.exitCode, done.stderr]).toEqual([service, 0, '']);
}
