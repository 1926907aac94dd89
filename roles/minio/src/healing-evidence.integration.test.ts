import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MEMBER_PROGRAM } from './member-program.ts';
import { CLIENT, CONFIG_FOLDER, GUARD, HEALED } from './paths.ts';

// Checks that member.sh does not treat a missing or outdated response as success. Only `sleep` advances the clock.
const NOW = 1_000_000;
let dir: string;
let environment: Readonly<Record<string, string>>;
const at = (name: string): string => join(dir, name);
const program = (name: string, text: string): void => writeFileSync(at(name), `#!/bin/sh\n${text}`, { mode: 0o755 });

const reconnections = (count: number): void => program('curl', `echo '{"rpc":{"reconnectCount":${count}}}'`);

function cluster({ drive = {}, server = {}, file = 'info' } = {}): void {
  // member.sh relies on the order in which MinIO prints the fields.
  const drives = [{ endpoint: 'https://m-2:9000/d', healing: undefined, state: 'ok', ...drive }];
  const servers = [{ state: 'online', endpoint: 'm-2:9000', uptime: 5000, ...server, drives }];
  writeFileSync(at(file), JSON.stringify({ info: { servers } }));
}

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'minio-evidence-'));
  environment = {};
  writeFileSync(at('clock'), `${NOW}`);
  writeFileSync(at('healed'), `${NOW - 100}`);
  writeFileSync(at('calls'), '');
  program('guard', 'exit 0');
  program('systemctl', 'exit 0');
  mkdirSync(at('etc/mc'), { recursive: true });
  writeFileSync(at('etc/mc/config.json'), 'https://127.0.0.1:9000');
  for (const name of ['etc/root-user', 'etc/root-password', 'metrics']) writeFileSync(at(name), '');
  writeFileSync(at('healed.reconnections'), '0');
  reconnections(0);
  program('date', 'cat clock');
  program('sleep', 'now=$(cat clock); echo $((now + 60)) >clock');
  program(
    'mc',
    `case "$*" in
  *' admin info '*) cat info ;;
  *' prometheus '*) cat metrics ;;
  *' admin user info '*) exit 1 ;;
  *' --force here') echo scan >>calls; [ ! -e after-scan ] || cp after-scan info; [ ! -e items ] || cat items; echo '{"type":"summary","objects_scanned":2,"objects_healed":1,"size":7}' ;;
esac`,
  );
  cluster();
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

function member(...argv: readonly string[]) {
  const text = MEMBER_PROGRAM.replaceAll(`${CLIENT}/current/mc`, at('mc'))
    .replaceAll(HEALED, at('healed'))
    .replaceAll(GUARD, at('guard'))
    .replaceAll(CONFIG_FOLDER, at('etc'));
  const env = { PATH: `${dir}:${process.env.PATH}`, ...environment };
  const { status, stderr } = spawnSync('sh', ['-c', text, 'member', ...argv], { encoding: 'utf8', cwd: dir, env });
  return [status, stderr.trim()];
}
const scans = (): number => readFileSync(at('calls'), 'utf8').split('scan').length - 1;

test('the cluster is not healed while a drive is offline or healing, or if the last scan is dated in the future', () => {
  expect(member('is-healed')).toEqual([0, '']);
  cluster({ drive: { state: 'faulty' } });
  expect(member('is-healed')).toEqual([1, 'offline: https://m-2:9000/d']);
  cluster({ drive: { healing: true } });
  expect(member('is-healed')).toEqual([1, 'still healing: https://m-2:9000/d']);
  cluster();
  writeFileSync(at('healed'), `${NOW + 9000}`);
  expect(member('is-healed')).toEqual([1, expect.stringContaining('in the future')]);
});

test('"heal always" scans although no server has restarted', () => {
  expect([member('heal'), scans()]).toEqual([[0, ''], 0]);
  expect([member('heal', 'always'), scans()]).toEqual([[0, ''], 1]);
});

test('a scan does not count if a server went offline during it', () => {
  cluster({ server: { state: 'offline' }, file: 'after-scan' });
  expect(member('heal', 'always')).toEqual([1, expect.stringContaining('still offline: m-2:9000')]);
  expect(existsSync(at('healed'))).toBe(false);
});

test.each([
  ['unknown (Read failed. Insufficient number of drives online)', 'not on all its drives: orders/a (unreadable)'],
  ['offline', 'cannot reach drives'],
])('a scan distinguishes a corrupt object from an unreachable drive: %s', (state, message) => {
  const side = { drives: [{ endpoint: 'https://m-2:9000/d', state }] };
  const item = { status: 'success', detail: 'unreadable', type: 'object', name: 'orders/a', before: side, after: side };
  writeFileSync(at('items'), `${JSON.stringify(item)}\n`);
  expect(member('heal', 'always')).toEqual([1, expect.stringContaining(message)]);
});

test('healing waits for a new drive, and gives up if that makes no progress', () => {
  cluster({ drive: { healing: true } });
  expect([member('heal'), scans()]).toEqual([[1, expect.stringContaining('no progress for 30 minutes')], 0]);
});

test('the timer scans after a server was unreachable, although it did not restart', () => {
  cluster({ server: { state: 'offline' } });
  expect([member('heal-missed'), scans()]).toEqual([[0, ''], 0]);
  cluster();
  expect([member('heal-missed'), scans()]).toEqual([[0, ''], 1]);
});

test.each([
  ['members have reconnected', () => reconnections(2)],
  ['calls have failed', () => writeFileSync(at('metrics'), 'minio_inter_node_traffic_errors_total{server="m-2"} 3\n')],
  ['a drive was unavailable', () => cluster({ drive: { metrics: { totalErrorsAvailability: 1 } } })],
])('the timer scans once if %s since its last run', (_, interrupt) => {
  utimesSync(at('healed'), 0, 0);
  expect([member('heal-missed'), scans()]).toEqual([[0, ''], 0]);
  interrupt();
  expect([member('heal-missed'), member('heal-missed'), scans()]).toEqual([[0, ''], [0, ''], 1]);
});

test('errors cause no scan soon after the last one', () => {
  cluster({ drive: { metrics: { totalErrorsAvailability: 1 } } });
  expect([member('heal-missed'), scans()]).toEqual([[0, ''], 0]);
});

test('the cluster is not healed after a short partition', () => {
  reconnections(2);
  expect(member('is-healed')).toEqual([1, expect.stringContaining('lost their connection')]);
});

test('the request for the reconnections has the Host header that curl before 7.86 signs', () => {
  program('curl', `case "$*" in *'-H Host: 127.0.0.1 '*) echo '"reconnectCount":0' ;; *) exit 22 ;; esac`);
  expect(member('is-healed')).toEqual([0, '']);
});

test('the timer warns, and scans daily, if the reconnections cannot be read', () => {
  program('curl', 'exit 22');
  rmSync(at('healed.reconnections'));
  expect([member('heal-missed'), scans()]).toEqual([[0, expect.stringContaining('scanned daily')], 0]);
  utimesSync(at('healed'), 0, 0);
  expect([member('heal-missed')[0], scans()]).toEqual([0, 1]);
});

test.each([{ healing: true }, { state: 'unformatted' }])('the timer fails if too many drives are %j', (drive) => {
  cluster({ drive });
  program('guard', 'echo too many; exit 1');
  expect([member('heal-missed'), scans()]).toEqual([[1, expect.stringContaining('Refusing to heal: too many')], 0]);
});

test.each(['may-stop', 'heal'])('%s does not mistake a failed systemctl for a stopped server', (task) => {
  program('systemctl', 'exit 1');
  expect(member(task)).toEqual([1, expect.stringContaining('Could not tell whether MinIO is running')]);
});

test('a member may stop while another is offline only if the operator allows downtime', () => {
  program('mc', 'exit 1');
  expect([member('heal', 'always')[0], member('may-stop')[0]]).toEqual([1, 1]);
  environment = { ROLECALL_ALLOW_DOWNTIME: '1' };
  expect([member('heal', 'always')[0], member('may-stop')[0]]).toEqual([0, 0]);
});

test('grant does not mistake a failed query for a user without policies', () => {
  expect(member('grant', 'app', '')).toEqual([1, expect.stringContaining('Could not read the policies of app')]);
});
