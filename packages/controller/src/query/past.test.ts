import { type Details, Facts, type HostId, type HostName, type Sha256 } from '@rolecall/protocol';
import { Database } from '../store/database.ts';
import { putDetails } from '../store/details.ts';
import { putFacts } from '../store/facts.ts';
import { enrolHost, revokeHost } from '../store/hosts.ts';
import { putPackages } from '../store/packages.ts';
import { selectAt, selectChanged } from './past.ts';

const nothing = { unknown: 'not read' };
const facts = (kernel: string, nameservers: readonly string[] = []) =>
  Facts.parse({
    agent: { version: '0.1.0', runtime: '24' },
    hostname: 'x',
    os: nothing,
    kernel: { release: kernel, version: '', commandLine: '' },
    virtualisation: nothing,
    cpu: nothing,
    mem: { total: 1, swap: 0, hugepages: '' },
    disks: nothing,
    mounts: nothing,
    net: { interfaces: [], address: '10.0.0.1', gateway: null, nameservers },
    time: nothing,
    services: nothing,
    packages: nothing,
    hardware: nothing,
    usage: { memAvailable: Math.random(), load1: 0, uptimeMs: 0, mounts: [] },
  });

let database: Database;
const isLinked = () => true;
const hash = () => `${Math.random()}` as Sha256;
/** Times count from here: the day before. */
const START = Date.now() - 86_400_000;
/** What `work` stores came at this time. */
const atTime = (time: number, work: () => void) => {
  work();
  database.run('UPDATE host_difference SET at = ? WHERE at > ?', START + time, START + 1_000);
};
const [a, b] = ['a', 'b'] as HostName[];
const say = (host: HostName | undefined, kernel: string, nameservers?: readonly string[]) =>
  putFacts(database, host as HostName, hash(), facts(kernel, nameservers));
const install = (host: HostName | undefined, packages: Record<string, string>) =>
  putPackages(database, host as HostName, hash(), packages);
const tell = (host: HostName | undefined, details: Details) => putDetails(database, host as HostName, hash(), details);
const listening = (port: number, unit: string | null = null) =>
  ({ transport: 'tcp', address: '::', port, unit }) as const;

beforeEach(() => {
  database = new Database(':memory:');
  for (const name of [a, b] as HostName[])
    enrolHost(database, name, {}, { id: name as string as HostId, serial: name, notAfter: 0, sealingKey: '' });
  atTime(100, () => {
    say(a, '6.1', ['1.1.1.1', '9.9.9.9']);
    install(a, { openssl: '3.0.9', 'python3.11': '3.11.2' });
    tell(a, { ports: [listening(22), listening(80)] });
  });
  atTime(150, () => {
    say(b, '6.1');
    install(b, { openssl: '3.0.9' });
  });
  atTime(200, () => {
    say(a, '6.2', ['9.9.9.9']);
    install(a, { openssl: '3.0.15', python3: '3' });
    tell(a, { ports: [listening(22, 'ssh.service'), listening(443)] });
  });
  atTime(300, () => {
    say(a, '6.3', ['9.9.9.9']);
    install(a, { openssl: '3.0.16', python3: '3' });
  });
});
afterEach(() => database.close());

describe('the answer as it was', () => {
  const then = async (where: string, at: number, ...select: string[]) =>
    await selectAt(database, isLinked, { where, select, at: START + at });

  test.each([
    ['kernel.release = 6.1', 199, ['a', 'b']],
    ['kernel.release = 6.1', 200, ['b']],
    ['kernel.release = 6.2', 250, ['a']],
    ['kernel.release = 6.3', 300, ['a']],
    ['package.openssl < 3.0.15', 199, ['a', 'b']],
    ['package.openssl < 3.0.15', 299, ['b']],
    ['package.python3.11 exists', 199, ['a']],
    ['package.python3 exists', 199, []],
    ['net.nameservers = 1.1.1.1', 199, ['a']],
    ['mem.total = 1', 199, ['a', 'b']],
    ['host = a', 1, ['a']],
  ])('%s at %i', async (where, at, expected) => {
    const { hosts, unknown } = await then(where, at);
    expect([hosts.map(({ host }) => host), unknown]).toEqual([expected, 0]);
  });

  test('lists come back whole and in their order', async () => {
    const { hosts } = await then('host = a', 199, 'net.nameservers', 'ports', 'package.openssl');
    expect(hosts).toEqual([
      {
        host: 'a',
        values: {
          'net.nameservers': ['1.1.1.1', '9.9.9.9'],
          ports: [listening(22), listening(80)],
          'package.openssl': '3.0.9',
        },
      },
    ]);
  });

  test('hosts that had said nothing by then are counted, and are in no answer', async () => {
    expect(await then('kernel.release = 6.1', 149)).toEqual({ hosts: [{ host: 'a', values: {} }], unknown: 1 });
    expect(await then('not package.jq exists', 149)).toMatchObject({ hosts: [{ host: 'a' }], unknown: 1 });
    expect(await then('*', 99, 'package.openssl')).toEqual({ hosts: [], unknown: 2 });
  });

  test('nothing is known of a time of which something was dropped', async () => {
    database.run('UPDATE host_history SET whole_since = ? WHERE host = ?', START + 180, a as string);
    expect(await then('mem.total = 1', 179)).toEqual({ hosts: [{ host: 'b', values: {} }], unknown: 1 });
    database.run('UPDATE fact_history SET whole_since = ?', START + 180);
    expect(await then('mem.total = 1', 179)).toEqual({ hosts: [], unknown: 2 });
    expect((await then('mem.total = 1', 180)).hosts).toHaveLength(2);
  });

  test('revoked hosts are no answer, and what has no history is refused', async () => {
    revokeHost(database, a as HostName);
    expect(await then('kernel.release = 6.1', 199)).toEqual({ hosts: [{ host: 'b', values: {} }], unknown: 0 });
    await expect(then('linked = true', 199)).rejects.toThrow('"linked" has no history');
    await expect(then('*', 199, 'usage.load1')).rejects.toThrow('"usage.load1" has no history');
  });
});

describe('what changed since', () => {
  const since = async (where: string, time: number, ...select: string[]) => {
    const { hosts, unknown } = await selectChanged(database, isLinked, {
      where,
      select: [],
      about: select,
      since: START + time,
    });
    return [hosts.map(({ host, changed }) => `${host} ${changed - START}`), unknown];
  };

  test.each([
    ['package.openssl exists', 250, ['a 300']],
    ['package.openssl exists', 300, []],
    ['package.python3 exists', 250, []],
    ['package.python3 exists', 199, ['a 200']],
    ['not package.python3.11 exists', 199, ['a 200']],
    ['kernel.release exists', 199, ['a 300']],
    ['mem.total exists', 199, []],
    ['net.nameservers exists', 199, ['a 200']],
    ['*', 199, ['a 300']],
    ['host = b', 199, []],
  ])('%s since %i', async (where, time, expected) => {
    expect(await since(where, time)).toEqual([expected, 0]);
  });

  test('a host that never reported the fact in the query counts as unknown', async () => {
    expect(await since('any(ports, port > 0)', 199)).toEqual([['a 200'], 1]);
  });

  test('what is selected counts, too, and a part of a list only where it is another', async () => {
    expect(await since('*', 250, 'package.openssl')).toEqual([['a 300'], 0]);
    atTime(400, () => tell(a, { ports: [listening(22, 'other.service'), listening(443)] }));
    expect(await since('host = a', 300, 'ports.unit')).toEqual([['a 400'], 0]);
  });

  test('a host that is not known for so long is counted, unless something changed on it since', async () => {
    expect(await since('package.openssl exists', 120)).toEqual([['a 300'], 1]);
    expect(await since('*', 99)).toEqual([['a 300'], 1]);
  });
});
