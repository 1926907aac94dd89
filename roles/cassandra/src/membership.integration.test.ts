import { once } from 'node:events';
import { readdirSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { ADMIN, AWAIT_PEER, DATA, MEMBER } from './paths.ts';
import { MEMBERSHIP_PROGRAM } from './program-texts.ts';
import { installAdmin, runAdmin } from './testing/admin.ts';
import { FakeCassandraHost } from './testing/fake-host.ts';

let host: FakeCassandraHost;
const run = (...args: readonly string[]) => host.run(MEMBERSHIP_PROGRAM, ...args).status;
const peersSay = (opinions: string) =>
  host.program(ADMIN, `[ "$*" = 'ask-peers 10.0.0.1 10.0.0.3' ] && echo ${opinions}`);

beforeEach(() => {
  host = new FakeCassandraHost();
  host.write(MEMBER, '');
  host.write(`${DATA}/data/system/local`, 'rows');
  host.write(`${DATA}/ring`, '10.0.0.1\n10.0.0.3\n');
  host.write('/run/.keep', '');
  host.program(AWAIT_PEER, 'exit 1');
  host.says('/usr/local/bin/systemctl', 'is-active) exit 3 ;;');
});
afterEach(() => host[Symbol.dispose]());

describe('before a start, a member', () => {
  test.each([
    ['starts if a peer lists it', 'member', 0],
    ['is removed if no responding peer lists it', 'removed', 10],
    ['waits if the peers disagree', 'member removed', 75],
    ['waits while it is being replaced', 'member replacing', 75],
    ['waits if no peer responds', '', 75],
    ['waits if the peers cannot be queried', 'member; exit 1', 75],
  ])('%s', (_, opinions, status) => {
    peersSay(opinions);
    expect(run('ask')).toBe(status);
  });

  test('starts once a peer connects, without overriding an earlier removal', () => {
    peersSay('');
    host.program(AWAIT_PEER, ':');
    expect(run('ask')).toBe(1);
  });

  test('waits for an apply if it can verify the certificate of no running peer', () => {
    host.program(AWAIT_PEER, ':');
    peersSay('member untrusted');
    expect(run('ask')).toBe(0);
    peersSay('untrusted');
    expect([run('ask'), run('allow-start'), run('ask')]).toEqual([75, 0, 1]);
  });

  test('does not wait for peers that have never joined', () => {
    peersSay('');
    host.write(`${DATA}/ring`, '\n');
    expect([run('ask'), run('start-allowed')]).toEqual([1, 0]);
  });

  test('may start alone once after an apply, but not if it was removed', () => {
    peersSay('');
    expect([run('start-allowed'), run('allow-start'), run('start-allowed')]).toEqual([1, 0, 0]);
    expect([run('ask'), run('ask')]).toEqual([1, 75]);
    run('allow-start');
    peersSay('removed');
    expect(run('ask')).toBe(10);
  });
});

describe('a replacement', () => {
  const aside = () => readdirSync(host.inside(DATA)).filter((name) => name.startsWith('replaced-'));
  beforeEach(() => host.program('/usr/local/bin/gnuchown', ':'));

  test('leaves intact data where it is', () => {
    expect([run('nothing-to-set-aside'), run('set-aside'), aside(), run('has-data')]).toEqual([0, 0, [], 0]);
  });

  test('with --always sets aside intact data, unless the replacement wrote it', () => {
    host.write(`${DATA}/repair-all-due`, '');
    expect(run('nothing-to-set-aside', '--always')).toBe(0);
    rmSync(host.inside(`${DATA}/repair-all-due`));
    expect([run('set-aside', '--always'), run('has-data'), run('nothing-to-set-aside', '--always')]).toEqual([0, 1, 0]);
  });

  test('sets aside data that the guard refuses, and deletes none of it', () => {
    host.write('/usr/local/sbin/.keep', '');
    host.program('/usr/local/sbin/rolecall-guard-cassandra', '[ "$1" != reset ] || rm "$0"; [ "$1" = reset ]');
    expect([run('nothing-to-set-aside'), run('set-aside'), run('nothing-to-set-aside')]).toEqual([1, 0, 0]);
    expect([run('has-data'), host.read(`${DATA}/${aside()[0]}/data/system/local`)]).toEqual([1, 'rows']);
  });

  test('sets aside the commit log that a blank data disk leaves behind', () => {
    rmSync(host.inside(`${DATA}/data/system`), { recursive: true });
    host.write(`${DATA}/commitlog/CommitLog-7-1.log`, '');
    expect([run('set-aside'), readdirSync(host.inside(`${DATA}/commitlog`))]).toEqual([0, []]);
  });
});

describe('waiting for a peer', () => {
  const [first, second, replaced] = ['127.0.0.11', '127.0.0.12', '127.0.0.13'];
  beforeEach(() => installAdmin(host));

  async function freePorts(count: number): Promise<number[]> {
    const probes = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
    await Promise.all(probes.map((probe) => once(probe, 'listening')));
    const ports = probes.map((probe) => (probe.address() as AddressInfo).port);
    for (const probe of probes) probe.close();
    return ports;
  }

  async function waits(own: string, ports: readonly number[], ...peers: readonly string[]) {
    return (await runAdmin(host, ['await-peer', own, ports.join(','), '4', ...peers])).status;
  }

  test('members confirm each other but not a replaced host', async () => {
    const ports = await freePorts(1);
    const all = [waits(first, ports, second), waits(second, ports, first), waits(replaced, ports, first, second)];
    expect(await Promise.all(all)).toEqual([0, 0, 1]);
  });

  test('a call on the TLS port of 3.11 counts', async () => {
    const ports = await freePorts(2);
    expect(await Promise.all([waits(first, ports, second), waits(second, ports.slice(1), first)])).toEqual([0, 0]);
  });
});
