import { spawn, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { CLIENT, CONFIG_FOLDER } from '../paths.ts';
import { guardProgram, layoutText } from './guard.ts';

// Runs the guard as m-1, one of three hosts with four drives each and parity 4. A stand-in for mc replies for the peers.
const DRIVES = ['1', '2', '3', '4'];
const STARTS = 1;
const WAITS = 75;
let dir: string;
let scheme: string;
const at = (name: string): string => join(dir, name);
const environment = () => ({ PATH: `${at('bin')}:${process.env.PATH}`, TMPDIR: dir });

function write(name: string, content: string | Buffer): void {
  mkdirSync(dirname(at(name)), { recursive: true });
  writeFileSync(at(name), content, { mode: 0o755 });
}

function format(drive: string, { id = 'ours', uuid = `m-1/${drive}` } = {}): void {
  const sets = [DRIVES.flatMap((name) => ['m-1', 'm-2', 'm-3'].map((host) => `${host}/${name}`))];
  write(`${drive}/.minio.sys/format.json`, JSON.stringify({ id, xl: { this: uuid, sets } }));
}

function layout(hosts: readonly string[], setSize = hosts.length * DRIVES.length): void {
  const pools = [{ hosts, drives: DRIVES.map(at), setSize }];
  write('etc/erasure-sets', layoutText({ name: 'm-1' }, pools, { settings: {}, allowDataLoss: false }));
}

function install(protocol: 'http' | 'https'): void {
  scheme = protocol;
  write('etc/mc/config.json', `${scheme}://127.0.0.1:9000`);
  const text = guardProgram({ tls: scheme === 'https' })
    .replace('/var/lib/rolecall-guard/minio', at('record'))
    .replace('/usr/local/sbin/rolecall-guard-minio', at('guard'))
    .replace('/run/rolecall-minio-permit', at('permit'))
    .replace(`${CLIENT}/current/mc`, at('mc'))
    .replace(`=${CONFIG_FOLDER}`, `=${at('etc')}`);
  write('guard', text);
}

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'minio-guard-'));
  layout(['m-1', 'm-2', 'm-3']);
  write('record', 'member id 5\n');
  write('etc/mc/certs/CAs/authority.crt', '');
  write('mc', `#!/bin/sh\ncat "${dir}/$(sed 's|.*://\\(.*\\):9000|\\1|' "$2/config.json").$4"`);
  // Every reading is a minute later, so that the guard does not retry.
  write('bin/date', `#!/bin/sh\nseq 60 >>${dir}/clock\nwc -l <${dir}/clock`);
  write('bin/systemctl', `#!/bin/sh\ntouch "${dir}/$1"`);
  install('https');
  for (const drive of DRIVES) {
    format(drive);
    write(`${drive}/.rolecall-member`, 'id 5\n');
  }
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

function guard(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(at('guard'), args, { encoding: 'utf8', env: environment() });
  return { status, output: (stdout + stderr).trim() };
}

const refusal = (text: string) => ({ status: 1, output: expect.stringContaining(text) });
const isFormatted = (drive: string): boolean => existsSync(at(`${drive}/.minio.sys/format.json`));
const track = (drive: string, isFinished: boolean): void =>
  write(
    `${drive}/.minio.sys/buckets/.healing.bin`,
    Buffer.from(`\xa8Finished${isFinished ? '\xc3' : '\xc2'}`, 'latin1'),
  );

function damage(condition: string, count: number): void {
  for (const drive of DRIVES.slice(0, count)) {
    if (condition === 'blank') rmSync(at(drive), { recursive: true, force: true });
    if (condition === 'stale') write(`${drive}/.rolecall-member`, 'id 4\n');
    if (condition === 'healing') track(drive, false);
  }
}

/** A number stands for a running server with that many healing drives. */
type Peer = number | 'stopped' | 'starting' | 'unreachable';

function peer(name: string, state: Peer, { self = 'offline', via = name } = {}): void {
  if (state === 'stopped')
    write(`${name}.--json`, '{"status":"error","error":"Get URL: connect: connection refused"}\n');
  if (state === 'starting') write(`${name}.ready`, "The cluster 'here' is not ready");
  if (typeof state !== 'number') return;
  const drives = DRIVES.map((drive, index) => ({
    endpoint: `${scheme}://${name}:9000${at(drive)}`,
    healing: index < state || undefined,
    state: 'ok',
  }));
  const servers = [
    { state: self, endpoint: 'm-1:9000' },
    { state: 'online', endpoint: `${name}:9000`, drives },
  ];
  write(`${via}.--json`, `${JSON.stringify({ info: { deploymentID: 'ours', servers } })}\n`);
}

test.each([
  [2, STARTS],
  [3, WAITS],
])('counts %i healing drives of a peer over plain HTTP', (healing, status) => {
  install('http');
  damage('blank', 2);
  peer('m-2', healing);
  peer('m-3', 0);
  expect(guard('is-member').status).toBe(status);
});

test('guards the formatted drives, or all of them if none is formatted', () => {
  damage('blank', 3);
  expect([guard('directories').output, guard('has-data').status, guard('identify').output]).toEqual([
    at('4'),
    0,
    'ours',
  ]);
  damage('blank', 4);
  expect([guard('directories').output, guard('has-data').status]).toEqual([DRIVES.map(at).join('\n'), 1]);
});

test.each<[number, string, Peer, Peer, number]>([
  [0, 'blank', 'unreachable', 'unreachable', STARTS],
  [1, 'blank', 'stopped', 'starting', STARTS],
  [2, 'blank', 'stopped', 'starting', WAITS],
  [2, 'stale', 'stopped', 'stopped', WAITS],
  [2, 'healing', 'stopped', 'stopped', WAITS],
  [1, 'blank', 0, 'unreachable', WAITS],
  [1, 'blank', 3, 'stopped', WAITS],
  [1, 'stale', 4, 0, WAITS],
  [2, 'blank', 2, 0, STARTS],
  [2, 'blank', 2, 1, WAITS],
])('with %i %s drives and the peers %s and %s, is-member exits %i', (count, condition, second, third, status) => {
  damage(condition, count);
  peer('m-2', second);
  peer('m-3', third);
  const result = guard('is-member');
  expect([result.status, result.output.includes('more than 4 drives')]).toEqual([status, status === WAITS]);
});

test('while the server is down, a missing drive stays guarded, and a stale one is not offered for a new stamp', () => {
  write('bin/systemctl', '#!/bin/sh\nexit 3');
  write('record', `member id 5\n${at('1')}\n${at('3')}\n`);
  damage('stale', 2);
  damage('blank', 1);
  expect(guard('directories').output).toBe(['1', '3', '4'].map(at).join('\n'));
});

test('counts against the reduced-redundancy parity if the site declares one', () => {
  const pools = [{ hosts: ['m-1'], drives: DRIVES.map(at), setSize: 4 }];
  const params = { settings: { MINIO_STORAGE_CLASS_RRS: 'EC:1' }, allowDataLoss: false };
  write('etc/erasure-sets', layoutText({ name: 'm-1' }, pools, params));
  damage('blank', 2);
  expect(guard('rejoin', 'lost')).toEqual(refusal('Found 2'));
});

test('counts each erasure set separately', () => {
  layout(['m-1', 'm-2', 'm-3'], 6);
  peer('m-2', 2);
  peer('m-3', 0);
  for (const drive of ['3', '4']) rmSync(at(drive), { recursive: true });
  expect(guard('is-member').status).toBe(STARTS);
  damage('stale', 2);
  expect(guard('rejoin', 'stale')).toEqual(refusal('more than 3 drives'));
});

test('stale drives are left alone until the member may rejoin, and then handed to MinIO for healing', () => {
  damage('stale', 4);
  peer('m-2', 0);
  expect(guard('rejoin', 'stale')).toEqual(refusal('could not check the drives on m-3'));
  expect(DRIVES.filter(isFormatted)).toEqual(DRIVES);
  peer('m-3', 0);
  expect([guard('rejoin', 'stale').status, DRIVES.filter(isFormatted)]).toEqual([0, []]);
});

test.each([
  [{ id: 'theirs' }, 'belongs to another MinIO deployment'],
  [{ uuid: 'm-2/1' }, 'belongs at another path or on another host'],
])('a drive with %j never rejoins', (change, message) => {
  peer('m-2', 0);
  peer('m-3', 0);
  format('1', change);
  write('1/.rolecall-member', 'other 9\n');
  expect([guard('rejoin', 'foreign'), isFormatted('1')]).toEqual([refusal(message), true]);
});

test("an apply's permit covers one start, with the drives that its plan saw", () => {
  damage('blank', 2);
  write('permit', 'within-parity\nblank\ncurrent\ncurrent\ncurrent\n');
  expect(guard('is-member').status).toBe(WAITS);
  write('permit', 'within-parity\nblank\nblank\ncurrent\ncurrent\n');
  expect([guard('is-member').status, guard('is-member').status]).toEqual([STARTS, WAITS]);
});

test('a permit still counts as issued once the guard has used it', () => {
  write('bin/systemctl', '#!/bin/sh\nexit 3');
  const script = readFileSync(new URL('./permit.sh', import.meta.url), 'utf8');
  write('permit.sh', script.replace('/run/rolecall-minio-permit', at('permit')));
  const args = ['within-parity', 'blank', 'blank', 'current', 'current'];
  const permit = (task: string) => spawnSync(at('permit.sh'), [task, ...args], { env: environment() }).status;
  damage('blank', 2);
  expect([permit('is-issued'), permit('issue'), guard('is-member').status, permit('is-issued')]).toEqual([
    1,
    0,
    STARTS,
    0,
  ]);
});

test('drives are not stale because a rejoining member could stamp only some of them', () => {
  write('record', 'rejoining id 5\n');
  utimesSync(at('record'), 0, 0);
  for (const drive of ['1', '2', '3']) write(`${drive}/.rolecall-member`, 'new-id 1\n');
  expect([guard('is-member').status, DRIVES.filter(isFormatted)]).toEqual([STARTS, DRIVES]);
});

test('a single member starts within its parity, and accepts a drive that MinIO has refilled', () => {
  layout(['m-1']);
  damage('blank', 2);
  rmSync(at('3/.rolecall-member'));
  expect(guard('rejoin', 'foreign')).toEqual(refusal('there is no other member'));
  track('3', true);
  expect([guard('rejoin', 'foreign').status, isFormatted('3')]).toEqual([0, true]);
});

test('a member counts as replaced only if a peer reaches another server under its name', () => {
  peer('m-2', 0);
  expect(guard('is-member').status).toBe(STARTS);
  expect(guard('rejoin', 'removed')).toEqual(refusal('has served as m-1'));
  peer('m-2', 0, { self: 'online' });
  expect(guard('is-member').status).toBe(10);
  expect(guard('rejoin', 'lost')).toEqual({ status: 10, output: 'another machine serves as m-1' });
});

test('a running cluster is beyond its parity only with the drives of several members', () => {
  peer('m-2', 4, { via: '127.0.0.1' });
  expect(guard('check-sets')).toEqual({ status: 0, output: '' });
  damage('healing', 1);
  expect(guard('check-sets')).toEqual(refusal('Found 5'));
});

test('a running server is sent through the guard once a swapped drive exceeds the parity', async () => {
  peer('m-2', 4, { via: '127.0.0.1' });
  using _watcher = spawn(at('guard'), ['watch'], { env: environment(), stdio: 'ignore' });
  while (!existsSync(at('is-active'))) await pause(50);
  expect(existsSync(at('try-restart'))).toBe(false);
  renameSync(at('1'), at('1.real'));
  while (!existsSync(at('try-restart'))) await pause(50);
});
