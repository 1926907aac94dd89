import { existsSync, readdirSync, statSync, utimesSync } from 'node:fs';
import { CQL, DATA, NODETOOL, SNAPSHOTS } from './paths.ts';
import { UPKEEP_PROGRAM } from './program-texts.ts';
import { DATA_PROGRAM, FakeCassandraHost, ring } from './testing/fake-host.ts';

/** These tests vary the age of a member's last repair. */
let host: FakeCassandraHost;
const GUARD = '/usr/local/sbin/rolecall-guard-cassandra';
const DAY = 86_400;
const REPAIRED = `${DATA}/repaired`;
const run = (task: string) => host.run(UPKEEP_PROGRAM, task);
const repairs = () => host.told().filter((command) => command.startsWith('nodetool repair')).length;
const age = () => Math.round(Date.now() / 1000 - statSync(host.inside(REPAIRED)).mtimeMs / 1000);
const lastRepair = (days: number): void => {
  host.write(REPAIRED, '');
  const then = Date.now() / 1000 - days * DAY;
  utimesSync(host.inside(REPAIRED), then, then);
};
const all = ring({ '10.0.0.1': 'UN', '10.0.0.2': 'UN' });

beforeEach(() => {
  host = new FakeCassandraHost();
  host.says(NODETOOL, all);
  host.program(GUARD, '');
  host.program(CQL, `printf '%s\\tapp\\tthings\\n' ${10 * DAY} 0 3600 ${20 * DAY}`);
});
afterEach(() => host[Symbol.dispose]());

test.each([
  ['is not repaired again within a week', 7, 0],
  ['is repaired again the day after a week without success', 7.9, 1],
])("a member's data %s", (_, days, count) => {
  lastRepair(days);
  expect(run('repair-again')).toEqual({ status: 0, stderr: '' });
  expect([repairs(), age() < DAY]).toEqual([count, count === 1]);
});

test('repairs sooner if a table has a shorter grace period', () => {
  host.program(CQL, `printf '%s\\tapp\\tthings\\n' ${8 * DAY}`);
  lastRepair(6.5);
  expect(run('repair-again').status).toBe(0);
  expect([repairs(), host.read(`${DATA}/graces`)]).toEqual([1, `${8 * DAY} app.things\n`]);
});

test('a failed repair reports the deadline and is not recorded', () => {
  host.says(NODETOOL, all, 'repair) exit 1 ;;');
  lastRepair(9);
  expect(run('repair-again')).toEqual({
    status: 1,
    stderr: expect.stringMatching(/succeeded for 9 days, and deleted rows may reappear after 10 days/),
  });
  expect(run('repair').status).toBe(1);
  expect(age()).toBeGreaterThan(8 * DAY);
});

test('starts counting from now if no repair was ever recorded', () => {
  expect(run('repair-again').status).toBe(0);
  expect([repairs(), existsSync(host.inside(REPAIRED))]).toEqual([0, true]);
});

test('an empty list of members does not count as a repair', () => {
  host.says(NODETOOL, 'status) ;;');
  lastRepair(9);
  expect([run('repair').status, age() > 8 * DAY]).toEqual([1, true]);
});

test('deletes failed and expired snapshots, and records the size of the new one', () => {
  host.program('/usr/local/bin/sync', ':');
  for (const name of ['rolecall-1Z', 'rolecall-2Z', 'rolecall-20Z.part', 'rolecall-3Z.part']) {
    host.write(`${SNAPSHOTS}/${name.replace('-', '-0')}/schema`, '');
  }
  const copy = host.inside(`${DATA}/data/app/things-1/snapshots/$3`);
  host.says(NODETOOL, `snapshot) mkdir -p ${copy} && echo rows >${copy}/nb-1-big-Data.db ;;`);
  host.program('/usr/local/sbin/rolecall-copies-cassandra', `echo "$*" >${host.inside(`${DATA}/rotated`)}`);
  expect(run('snapshot').status).toBe(0);
  expect(host.read(`${DATA}/rotated`)).toBe('rotate\n');
  const [latest] = readdirSync(host.inside(`${SNAPSHOTS}/.manifests`));
  expect(readdirSync(host.inside(SNAPSHOTS)).sort()).toEqual(['.manifests', 'rolecall-01Z', 'rolecall-02Z', latest]);
  expect(host.told()).toContain('nodetool clearsnapshot -t rolecall-03Z');
  expect(host.read(`${SNAPSHOTS}/.manifests/${latest}`)).toContain('note bytes 5\n');
});

test('a snapshot that cannot be counted is kept, and reported', () => {
  host.program('/usr/local/bin/sync', ':');
  host.program(DATA_PROGRAM, 'exit 1');
  expect(run('snapshot')).toEqual({ status: 1, stderr: expect.stringContaining('could not be counted') });
  expect(readdirSync(host.inside(SNAPSHOTS))).toEqual(['.manifests', expect.stringMatching(/Z$/)]);
});

test('no snapshot is taken of the wrong data', () => {
  host.program(GUARD, 'exit 1');
  expect([run('snapshot').status, readdirSync(host.inside(SNAPSHOTS))]).toEqual([1, []]);
});
