import { existsSync, utimesSync } from 'node:fs';
import { CONFIG, CQL, DATA, NODE_SETTINGS, VERSION } from './paths.ts';
import { GRACES_PROGRAM } from './program-texts.ts';
import { FakeCassandraHost } from './testing/fake-host.ts';

/** These tests vary the age of the heartbeat and the last repair on one member of a three-member ring. */
let host: FakeCassandraHost;
const DAY = 86_400;
const HEARTBEAT = `${DATA}/data/cassandra-heartbeat`;
const REPAIRED = `${DATA}/repaired`;
const ask = (task: string): string => {
  const { status, stdout, stderr } = host.ran(['sh', '-s'], GRACES_PROGRAM, [task]);
  expect([status, stderr]).toEqual([0, '']);
  return stdout.trim();
};
const setAge = (path: string, days: number): void => {
  host.write(path, '');
  const then = Date.now() / 1000 - days * DAY;
  utimesSync(host.inside(path), then, then);
};
const setGracePeriods = (...seconds: readonly number[]): void => {
  host.program(CQL, seconds.map((grace) => `printf '${grace}\\tapp\\tt${grace}\\n'`).join('\n'));
  ask('note');
};
const addSetting = (line: string): void => host.write(NODE_SETTINGS, `${host.read(NODE_SETTINGS)}${line}\n`);

beforeEach(() => {
  host = new FakeCassandraHost();
  host.write(CONFIG, 'cluster_name: "one"\n');
  host.write(`${DATA}/data/app/t1/x`, '');
});
afterEach(() => host[Symbol.dispose]());

test.each<[string, number, readonly number[], string]>([
  ['for less than the grace period', 9, [], ''],
  ['for longer than the default grace period', 11, [], 'more than 10 days'],
  ['for longer than the grace period of one table', 4, [3600, 3 * DAY, 10 * DAY], 'more than 3 days'],
  ['for a long time, with a table that has a TTL', 2, [3600, 10 * DAY], ''],
])('checks a member that was offline %s: %i days', (_, days, tables, message) => {
  setAge(HEARTBEAT, days);
  setGracePeriods(...tables);
  expect(ask('away')).toEqual(message === '' ? '' : expect.stringMatching(`db-2 was down for ${message}.*replace it`));
});

test('a single member is never stale, and its heartbeat is reset', () => {
  setAge(HEARTBEAT, 100);
  addSetting('members=1');
  expect([ask('away'), ask('checks')]).toEqual(['', '']);
  expect(existsSync(host.inside(HEARTBEAT))).toBe(false);
});

test.each<[string, number, string]>([
  ['is not reported within its limit', 9, ''],
  ['is reported once deleted rows could reappear', 11, 'db-2 has had no successful repair for more than 10 days'],
])('the last repair %s', (_, days, message) => {
  setAge(REPAIRED, days);
  expect(ask('overdue')).toContain(message);
  expect(ask('overdue') === '').toBe(message === '');
  addSetting('repair=never');
  expect(ask('overdue')).toBe('');
});

test("enables Cassandra's resurrection check, with a minimum of one day", () => {
  const check = (rest: string) => `startup_checks: {"check_data_resurrection": {"enabled": true, ${rest}}}`;
  setGracePeriods(3600, 10 * DAY);
  expect(ask('checks')).toBe(check('"excluded_keyspaces": "app"'));
  setAge(HEARTBEAT, 2);
  expect(ask('checks')).toBe(check('"excluded_tables": "app.t3600"'));
});

test.each([
  ['false', false],
  ['true', true],
])("respects the site's own startup_checks with enabled: %s", (enabled, stays) => {
  setAge(HEARTBEAT, 2);
  host.write(CONFIG, `startup_checks: {"check_data_resurrection":{"enabled":${enabled}}}\n`);
  expect([ask('checks'), existsSync(host.inside(HEARTBEAT))]).toEqual(['', stays]);
});

describe.each(['3.11.5', '4.0.18'])('a member that last ran %s, which has no heartbeat,', (version) => {
  const SEGMENT = `${DATA}/commitlog/CommitLog-7-1.log`;
  beforeEach(() => {
    host.write(VERSION, `${version}\n`);
    host.says('/usr/local/bin/systemctl', 'is-active) exit 3 ;;');
    setAge(`${DATA}/data/system/local-1/nb-1-big-Data.db`, 30);
    // The start guard writes its stamp just before the check.
    setAge(`${DATA}/commitlog/.rolecall-member`, 0);
  });

  test('starts if it wrote anything within the grace period', () => {
    setAge(SEGMENT, 9);
    expect(ask('away')).toBe('');
  });

  test('stays down after the grace period, until an operator accepts the downtime', () => {
    expect(ask('away')).toContain('was down for more than 10 days');
    setAge(SEGMENT, 11);
    expect(ask('away')).toContain(`run touch ${host.inside(DATA)}/downtime-accepted`);
    setAge(`${DATA}/downtime-accepted`, 0);
    expect(ask('away')).toBe('');
  });
});
