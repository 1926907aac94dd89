import { ADMIN, DATA_PROGRAM } from '../../../roles/cassandra/src/paths.ts';
import { type CassandraFleet, startCassandraFleet, type Version } from '../harness/cassandra/fleet.ts';
import { countRows, createTable, insertRows, journalSays, operate, serverRuns } from '../harness/cassandra/rows.ts';
import { apply, runIn } from '../harness/commands.ts';
import { out } from '../harness/fleet.ts';

/** A single-member ring that grows at the end. The tests run in order and share one ring. */
let cassandra: CassandraFleet;
let upgradeRun = '';
const DATA = '/var/lib/cassandra';
const IMPORT = '/usr/local/lib/rolecall/cassandra-import';
const BACKUP = '/usr/local/lib/rolecall/cassandra-backup';
const host = (name = 'db-1') => cassandra.fleet.host(name);
const shell = (script: string, name?: string) => out(host(name), 'sh', '-ec', script);

interface Shape {
  readonly version?: Version;
  readonly members?: readonly string[];
  readonly copies?: number;
  readonly mode?: string;
  readonly spare?: string;
}
const siteOf = ({ version = '5.0', members = ['db-1'], copies = 1, mode, spare }: Shape = {}) =>
  cassandra.siteOf(
    version,
    ["members = ['db-1', 'db-2', 'db-3']", `members = ${JSON.stringify(members)}`],
    [
      'java.on(members,',
      `java.on(${JSON.stringify(members.length === 1 ? members.concat(spare ?? []) : ['db-1', 'db-2', 'db-3'])},`,
    ],
    ['replication: 3', `replication: ${copies}`],
    ['heap:', mode === undefined ? 'heap:' : `settings: { storage_compatibility_mode: '${mode}' }, heap:`],
  );

/** Returns the estimated number of partitions of a table in the member's own SSTables. */
async function partitionsOn(name: string, table: string): Promise<number> {
  const stats = await shell(`nodetool flush; nodetool tablestats ${table}`, name);
  return Number(/Number of partitions \(estimate\): (\d+)/.exec(stats)?.[1]);
}

beforeAll(async () => {
  cassandra = await startCassandraFleet('4.1');
  await apply(cassandra.fleet, await siteOf({ version: '4.1' }));
  await createTable(host(), 'app.t');
  await insertRows(host(), 'app.t', 300, 'ONE');
}, 1_800_000);

afterAll(async () => {
  await cassandra?.fleet.remove();
}, 120_000);

test('a single member takes a snapshot before an upgrade, and keeps the storage mode that the site sets', async () => {
  using site = await siteOf({ mode: 'CASSANDRA_4' });
  upgradeRun = runIn(await operate(cassandra.fleet, 'upgrade', 'cassandra', '--site', site.path));
  expect(await shell(`ls ${DATA}/data/app/t-*`)).toMatch(/^nb-.*-Data\.db$/m);
  expect(await shell('nodetool version')).toContain('5.0.9');
  expect(await shell('nodetool listsnapshots')).toMatch(/^before-5\.0\.9 +app +t /m);
  expect(await shell(`ls ${DATA}/data/app/t-*/snapshots/before-5.0.9`)).toMatch(/-Data\.db/);
}, 600_000);

test('a rollback does not take 5.0 back to 4.1', async () => {
  const { exitCode, stdout, stderr } = await cassandra.fleet.cli(['rollback', upgradeRun, '-y'], { timeoutMs: 90_000 });
  expect([exitCode, stdout + stderr]).toEqual([1, expect.stringMatching(/cannot be (rolled back|undone)/)]);
  expect(await shell('nodetool version')).toContain('5.0.9');
}, 300_000);

test('a single member with a blank data disk does not bootstrap a new cluster, and a restore recovers its rows', async () => {
  const { fleet } = cassandra;
  await operate(fleet, 'backup', 'cassandra');
  // The import test needs SSTables in the format that only 5.0 writes.
  await apply(cassandra.fleet, await siteOf({ mode: 'NONE' }));
  await createTable(host(), 'app.newer');
  await insertRows(host(), 'app.newer', 300, 'ONE');
  await shell(`nodetool snapshot -t moving app; cp -a ${DATA}/data/app/newer-*/snapshots/moving /root/moving`);

  await shell(`systemctl stop cassandra; cd ${DATA}; mv data /root/data; install -d -o cassandra -g cassandra data`);
  await shell('systemctl start --no-block cassandra');
  await journalSays(host(), /must not start: this member had data/);
  expect(await serverRuns(host())).toBe(false);
  using current = await siteOf({ mode: 'NONE' });
  const planned = await fleet.cli(['plan', current.path]);
  expect(planned.exitCode).not.toBe(0);
  expect(planned.stdout + planned.stderr).toContain(
    'move everything in /var/lib/cassandra away, except links and mount points, and restore a backup',
  );

  await shell(`mkdir /root/former; mv ${DATA}/* /root/former`);
  using site = await siteOf();
  await operate(fleet, 'restore', 'cassandra', '--from', 'cassandra.backup', '--site', site.path);
  expect(await countRows(host(), 'app.t', 'ONE')).toBe(300);
  expect(await apply(cassandra.fleet, await siteOf())).not.toMatch(/changed=|failed=/);
}, 900_000);

test('an import fails if Cassandra skips its files, and loads every row once the advice is followed', async () => {
  await createTable(host(), 'app.newer');
  await shell(`cp -a /root/moving ${DATA}/moving`);
  const skipped = await host().exec([IMPORT, 'app', 'newer', `${DATA}/moving`]);
  expect([skipped.exitCode, skipped.stderr]).toEqual([
    1,
    expect.stringContaining("storage_compatibility_mode: 'NONE'"),
  ]);
  await apply(cassandra.fleet, await siteOf({ mode: 'NONE' }));
  await out(host(), IMPORT, 'app', 'newer', `${DATA}/moving`);
  expect(await countRows(host(), 'app.newer', 'ONE')).toBe(300);
}, 600_000);

test('compaction stays disabled if a member restarts during a restore', async () => {
  await shell(`${DATA_PROGRAM} capture /root/manifest ${ADMIN} hold`);
  await shell(`${ADMIN} pack /root/part 1 1; ${ADMIN} let-go; ${BACKUP} take-in /root/part`);
  await shell('systemctl restart cassandra');
  expect(await shell('nodetool statusautocompaction app t')).toMatch(/^not running/);
  using site = await siteOf({ mode: 'NONE' });
  const planned = await cassandra.fleet.cli(['plan', site.path]);
  expect(planned.stdout + planned.stderr).toContain('A restore is unfinished on db-1');
  await shell(`${BACKUP} settle; nodetool compact app t`);
  expect(await shell('nodetool statusautocompaction app t')).toMatch(/^running/);
}, 600_000);

test('a stopped member cannot return to the storage mode of 4.x', async () => {
  await shell('systemctl stop cassandra');
  using site = await siteOf();
  const { exitCode, stdout, stderr } = await cassandra.fleet.cli(['plan', site.path]);
  await shell('systemctl start cassandra');
  expect([exitCode, stdout + stderr]).toEqual([1, expect.stringContaining('could not read its data with CASSANDRA_4')]);
}, 600_000);

test('a drill reads the format of 5.0 if an upgrade has set the storage mode, and not the site', async () => {
  await shell(`echo NONE >${DATA}/storage-mode`);
  await apply(cassandra.fleet, await siteOf({ spare: 'db-2' }));
  await operate(cassandra.fleet, 'backup', 'cassandra');
  expect(await shell(`ls ${DATA}/data/app/newer-*`)).toMatch(/^oa-.*-Data\.db$/m);
  const drilled = await operate(cassandra.fleet, 'drill', 'cassandra', '--from', 'cassandra.backup', '--on', 'db-2');
  expect(Number(/restore verified: (\d+) partitions/.exec(drilled)?.[1])).toBeGreaterThanOrEqual(600);
}, 1_200_000);

/** With one replica, each partition must be on exactly one member. The estimates are accurate to a few percent. */
async function expectNoStaleRows(members: readonly string[]): Promise<void> {
  const held = await Promise.all(members.map((name) => partitionsOn(name, 'app.t')));
  expect(held.reduce((sum, count) => sum + count)).toBeLessThan(315);
  expect(await countRows(host(), 'app.t', 'ONE')).toBe(300);
}

test('growing the ring deletes the rows that a member no longer owns', async () => {
  await apply(cassandra.fleet, await siteOf({ members: ['db-1', 'db-2'] }));
  await expectNoStaleRows(['db-1', 'db-2']);
}, 900_000);

test('a move deletes the rows that a member no longer owns', async () => {
  await operate(cassandra.fleet, 'move', 'cassandra@db-2', 'db-3');
  await expectNoStaleRows(['db-1', 'db-3']);
}, 900_000);

test('raising the replication fills the new replicas', async () => {
  const members = ['db-1', 'db-3'];
  await apply(cassandra.fleet, await siteOf({ members, copies: 2 }));
  for (const name of members) expect(await partitionsOn(name, 'app.t')).toBeGreaterThan(285);
}, 900_000);
