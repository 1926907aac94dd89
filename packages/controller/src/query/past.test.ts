import { type Details, Facts, type HostId, type HostName, type Sha256 } from '@rolecall/protocol';
import { commit } from '../store/core/commit.ts';
import type { Database } from '../store/core/database.ts';
import { putDetails } from '../store/facts/details.ts';
import { putFacts } from '../store/facts/facts.ts';
import { putPackages } from '../store/facts/packages.ts';
import { enrolHost, revokeHost } from '../store/hosts/hosts.ts';
import { openSqlite } from '../store/sqlite/engine.ts';
import { selectAt, selectChanged } from './past.ts';

const unknownFact = { unknown: 'not read' };
const facts = (kernel: string, nameservers: readonly string[] = []) =>
  Facts.parse({
    agent: { version: '0.1.0', runtime: '24' },
    hostname: 'x',
    os: unknownFact,
    kernel: { release: kernel, version: '', commandLine: '' },
    virtualisation: unknownFact,
    cpu: unknownFact,
    mem: { total: 1, swap: 0, hugepages: '' },
    disks: unknownFact,
    mounts: unknownFact,
    net: { interfaces: [], address: '10.0.0.1', gateway: null, nameservers },
    time: unknownFact,
    services: unknownFact,
    packages: unknownFact,
    hardware: unknownFact,
    usage: { memAvailable: Math.random(), load1: 0, uptimeMs: 0, mounts: [] },
  });

let database: Database;
const isLinked = () => true;
const hash = () => `${Math.random()}` as Sha256;
/** Base for all test timestamps: one day ago. */
const START = Date.now() - 86_400_000;
/** Runs `work` and backdates the changes that it stores to `time`. */
const atTime = async (time: number, work: () => Promise<unknown>) => {
  await work();
  await database.run('UPDATE host_difference SET at = ? WHERE at > ?', START + time, START + 1_000);
};
const [a, b] = ['a', 'b'] as HostName[];
const reportFacts = async (host: HostName | undefined, kernel: string, nameservers?: readonly string[]) =>
  commit(database, putFacts(host as HostName, hash(), facts(kernel, nameservers)));
const install = async (host: HostName | undefined, packages: Record<string, string>) =>
  commit(database, putPackages(host as HostName, hash(), packages));
const reportDetails = async (host: HostName | undefined, details: Details) =>
  commit(database, putDetails(host as HostName, hash(), details));
const listening = (port: number, unit: string | null = null) =>
  ({ transport: 'tcp', address: '::', port, unit }) as const;

beforeEach(async () => {
  database = await openSqlite(':memory:');
  for (const name of [a, b] as HostName[])
    await commit(
      database,
      enrolHost(name, {}, { id: name as string as HostId, serial: name, notAfter: 0, sealingKey: '' }),
    );
  await atTime(100, async () => {
    await reportFacts(a, '6.1', ['1.1.1.1', '9.9.9.9']);
    await install(a, { openssl: '3.0.9', 'python3.11': '3.11.2' });
    await reportDetails(a, { ports: [listening(22), listening(80)] });
  });
  await atTime(150, async () => {
    await reportFacts(b, '6.1');
    await install(b, { openssl: '3.0.9' });
  });
  await atTime(200, async () => {
    await reportFacts(a, '6.2', ['9.9.9.9']);
    await install(a, { openssl: '3.0.15', python3: '3' });
    await reportDetails(a, { ports: [listening(22, 'ssh.service'), listening(443)] });
  });
  await atTime(300, async () => {
    await reportFacts(a, '6.3', ['9.9.9.9']);
    await install(a, { openssl: '3.0.16', python3: '3' });
  });
});
afterEach(async () => database.close());

describe('selectAt', () => {
  const queryAt = async (where: string, at: number, ...select: string[]) =>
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
    const { hosts, unknown } = await queryAt(where, at);
    expect([hosts.map(({ host }) => host), unknown]).toEqual([expected, 0]);
  });

  test('restores lists in full and in order', async () => {
    const { hosts } = await queryAt('host = a', 199, 'net.nameservers', 'ports', 'package.openssl');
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

  test('counts hosts that had not reported yet as unknown', async () => {
    expect(await queryAt('kernel.release = 6.1', 149)).toEqual({ hosts: [{ host: 'a', values: {} }], unknown: 1 });
    expect(await queryAt('not package.jq exists', 149)).toMatchObject({ hosts: [{ host: 'a' }], unknown: 1 });
    expect(await queryAt('*', 99, 'package.openssl')).toEqual({ hosts: [], unknown: 2 });
  });

  test('reports unknown for a time before the retained history', async () => {
    await database.run('UPDATE host_history SET whole_since = ? WHERE host = ?', START + 180, a as string);
    expect(await queryAt('mem.total = 1', 179)).toEqual({ hosts: [{ host: 'b', values: {} }], unknown: 1 });
    await database.run('UPDATE fact_history SET whole_since = ?', START + 180);
    expect(await queryAt('mem.total = 1', 179)).toEqual({ hosts: [], unknown: 2 });
    expect((await queryAt('mem.total = 1', 180)).hosts).toHaveLength(2);
  });

  test('omits revoked hosts and rejects paths without history', async () => {
    await commit(database, revokeHost(a as HostName));
    expect(await queryAt('kernel.release = 6.1', 199)).toEqual({ hosts: [{ host: 'b', values: {} }], unknown: 0 });
    await expect(queryAt('linked = true', 199)).rejects.toThrow('"linked" has no history');
    await expect(queryAt('*', 199, 'usage.load1')).rejects.toThrow('"usage.load1" has no history');
  });
});

describe('selectChanged', () => {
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

  test('counts a host that never reported the queried fact as unknown', async () => {
    expect(await since('any(ports, port > 0)', 199)).toEqual([['a 200'], 1]);
  });

  test('detects changes to selected paths, including fields of list elements', async () => {
    expect(await since('*', 250, 'package.openssl')).toEqual([['a 300'], 0]);
    await atTime(400, async () => reportDetails(a, { ports: [listening(22, 'other.service'), listening(443)] }));
    expect(await since('host = a', 300, 'ports.unit')).toEqual([['a 400'], 0]);
  });

  test('counts a host with too short a history as unknown, unless it has changed since', async () => {
    expect(await since('package.openssl exists', 120)).toEqual([['a 300'], 1]);
    expect(await since('*', 99)).toEqual([['a 300'], 1]);
  });
});
