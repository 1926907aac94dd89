import { type Details, Facts, type HostId, type HostName, type Sha256 } from '@rolecall/protocol';
import { commit } from '../store/core/commit.ts';
import type { Database } from '../store/core/database.ts';
import { detailsHashOf, putDetails } from '../store/facts/details.ts';
import { putFacts } from '../store/facts/facts.ts';
import { putPackages } from '../store/facts/packages.ts';
import { setSiteHosts } from '../store/hosts/host-roles.ts';
import { enrolHost, revokeHost } from '../store/hosts/hosts.ts';
import { openSqlite } from '../store/sqlite/engine.ts';
import { loadPaths, selected, selectHosts } from './select.ts';

const unknownFact = { unknown: 'not read' };
const factsWith = (total: number, codename: string): Facts =>
  Facts.parse({
    agent: { version: '0.1.0', runtime: '24' },
    hostname: 'x',
    os: { id: 'ubuntu', name: 'Ubuntu', version: '22.04', codename, architecture: 'x64', machineId: 'm' },
    kernel: unknownFact,
    virtualisation: { kind: 'kvm', container: false },
    cpu: unknownFact,
    mem: { total, swap: 0, hugepages: '' },
    disks: [{ name: 'sda', size: 1e12, rotational: false, model: '' }],
    mounts: unknownFact,
    net: unknownFact,
    time: unknownFact,
    services: unknownFact,
    packages: unknownFact,
    hardware: unknownFact,
    usage: unknownFact,
  });

let database: Database;
beforeEach(async () => {
  database = await openSqlite(':memory:');
  for (const [name, gib] of [
    ['a', 4],
    ['b', 8],
    ['c', 16],
  ] as const) {
    const id = `${name}-id` as HostId;
    await commit(
      database,
      enrolHost(name as HostName, { tier: 'app', rack: name }, { id, serial: name, notAfter: 0, sealingKey: '' }),
    );
    await commit(
      database,
      putFacts(name as HostName, name as Sha256, factsWith(gib * 2 ** 30, name === 'c' ? 'focal' : 'jammy')),
    );
  }
});
afterEach(async () => database.close());
const names = async (query: string) =>
  (await selectHosts(database, (host) => host === 'a', query)).map((view) => view.host.name);

test.each([
  ['mem.total < 8GiB', ['a']],
  ['mem.total >= 8GiB and os.codename = jammy', ['b']],
  ['mem.total >= 8GiB or os.codename = jammy', ['a', 'b', 'c']],
  ['os.version >= 20.04', ['a', 'b', 'c']],
  ['virtualisation.container = false', ['a', 'b', 'c']],
  ['linked=true', ['a']],
  ['label.rack in (a, b)', ['a', 'b']],
  ['disks.size >= 1TB and not host = b', ['a', 'c']],
  ['any(disks, name = sda and size >= 1TB) and not host = b', ['a', 'c']],
  ['count(disks) = 1 and linked = true', ['a']],
  ['count(mounts) = 0', []],
  ['kernel.release exists', []],
  ['not kernel.release exists', []],
])('%s', async (query, expected) => {
  expect(await names(query)).toEqual(expected);
});

test('prefers site labels to enrollment labels, and matches roles by name', async () => {
  await commit(
    database,
    setSiteHosts('one', [{ host: 'a' as HostName, labels: { tier: 'db' }, roles: ['redis', 'cache'] }]),
  );
  await commit(database, setSiteHosts('two', [{ host: 'b' as HostName, labels: {}, roles: ['redis'] }]));
  expect(await names('label.tier=db')).toEqual(['a']);
  expect(await names('role=redis')).toEqual(['a', 'b']);
  await commit(database, setSiteHosts('one', []));
  expect(await names('role=redis')).toEqual(['b']);
});

test('uses the labels of the site being planned, including for hosts that were never enrolled', async () => {
  const hosts = { a: { labels: { tier: 'db' } }, new: { labels: { tier: 'db' } } } as never;
  const named = async (query: string) =>
    (await selectHosts(database, () => true, query, { hosts })).map(({ host }) => host.name);
  expect(await named('tier=db')).toEqual(['a', 'new']);
  expect(await named('tier=app')).toEqual(['b', 'c']);
  expect(await named('new')).toEqual(['new']);
  expect(await named('not mem.total > 1TiB')).toEqual(['a', 'b', 'c']);
  await expect(names('new')).rejects.toThrow('unknown host new');
});

test('updates the index with new facts and omits revoked hosts', async () => {
  await commit(database, putFacts('a' as HostName, 'z' as Sha256, factsWith(32 * 2 ** 30, 'noble')));
  expect(await names('mem.total > 16GiB')).toEqual(['a']);
  await commit(database, revokeHost('a' as HostName));
  expect(await names('*')).toEqual(['b', 'c']);
});

test('returns selected values in full', async () => {
  const [view] = await selectHosts(database, () => false, 'a');
  if (view === undefined) throw new Error('no a');
  await loadPaths([view], ['mem.total', 'disks', 'kernel.release', '__proto__.polluted']);
  expect(selected(view, 'mem.total')).toBe(4 * 2 ** 30);
  expect(selected(view, 'disks')).toEqual([expect.objectContaining({ name: 'sda' })]);
  expect(selected(view, 'disks.0.name')).toBe('sda');
  expect(selected(view, 'disks.size')).toEqual([1e12]);
  expect(selected(view, 'label.tier')).toBe('app');
  expect(selected(view, 'kernel.release')).toBeNull();
  expect(selected(view, '__proto__.polluted')).toBeNull();
});

test.each(['mem.total', 'disks', 'package.openssl'])('throws if %s is read before it is loaded', async (path) => {
  const views = await selectHosts(database, () => false, 'a');
  expect(() => views.map((view) => selected(view, path))).toThrow('was not loaded');
});

test('preserves scalar types for both small and large selections', async () => {
  const facts = factsWith(2 ** 40, 'true');
  for (let i = 0; i < 200; i++) {
    const [name, id] = [`m${i}` as HostName, `m${i}-id` as HostId];
    await commit(database, enrolHost(name, {}, { id, serial: name, notAfter: 0, sealingKey: '' }));
    await commit(database, putFacts(name, name as unknown as Sha256, facts));
  }
  const paths = ['mem.total', 'os.codename', 'os.version', 'virtualisation.container', 'kernel.release'];
  for (const query of ['host = m7', 'mem.total > 1GiB']) {
    const view = (await selectHosts(database, () => false, query)).find(({ host }) => host.name === 'm7');
    if (view === undefined) throw new Error(`m7 fits ${query}`);
    await loadPaths([view], paths);
    expect(paths.map((path) => selected(view, path))).toEqual([2 ** 40, 'true', '22.04', false, null]);
  }
});

test('treats prototype property names as unknown facts', async () => {
  await expect(names('constructor.name = x')).rejects.toThrow('unknown fact');
});

describe('details', () => {
  const put = async (host: string, details: Details) =>
    commit(database, putDetails(host as HostName, `${host}-d` as Sha256, details));
  const reboot = (required: boolean): Details => ({ reboot: { required, packages: ['libc6'], kernel: null } });
  beforeEach(async () => {
    await put('a', reboot(true));
    await put('b', { ...reboot(false), updates: { unknown: 'no lists' } });
  });

  test.each([
    ['reboot.required = true', ['a']],
    ['not reboot.required = true', ['b']],
    ['reboot.packages = libc6 and mem.total > 4GiB', ['b']],
    ['reboot.kernel exists', []],
    ['updates.count = 0', []],
    ['not updates.count = 0', []],
  ])('%s omits hosts that never reported details', async (query, expected) => {
    expect(await names(query)).toEqual(expected);
  });

  test.each([
    ['ports.port = 22', ['a', 'b']],
    ['ports.port = 99', []],
    ['not ports.port = 99', ['b']],
    ['any(ports, port = 22 and transport = tcp)', ['a', 'b']],
    ['count(ports) > 0', ['a', 'b']],
    ['count(ports) = 1', ['b']],
  ])('%s uses only the known part of a truncated list', async (query, expected) => {
    const port = { transport: 'tcp' as const, address: '::', port: 22, unit: null };
    await put('a', { ports: [port, { unknown: '7 more' }] });
    await put('b', { ports: [port] });
    expect(await names(query)).toEqual(expected);
  });

  test.each([
    ['local.place.rack = 12', ['a']],
    ['local.place.rack < 20 and mem.total > 1GiB', ['a']],
    ['not local.place.rack exists', ['b']],
    ['local.role = db', ['b']],
    ['local.tags = x', ['a']],
    ['count(local.tags) = 2', ['a']],
    ['any(local.disks, bay = 3 and size > 1TB)', ['a']],
    ['any(local.disks, bay = 1 and size > 1TB)', []],
    ['not local.broken.a = 1', ['b']],
  ])('evaluates %s against local facts', async (query, expected) => {
    await put('a', {
      local: {
        place: { rack: 12 },
        tags: ['x', 'y'],
        disks: [
          { bay: 1, size: 1 },
          { bay: 3, size: 2e12 },
        ],
        broken: { unknown: 'no JSON' },
      },
    });
    await put('b', { local: { role: 'db' } });
    expect(await names(query)).toEqual(expected);
  });

  test('updates facts and details independently', async () => {
    await commit(database, putFacts('b' as HostName, 'z' as Sha256, factsWith(2 ** 30, 'noble')));
    expect(await names('reboot.required = false')).toEqual(['b']);
    await put('b', reboot(true));
    expect(await names('mem.total = 1GiB and reboot.required = true')).toEqual(['b']);
    expect(await names('reboot.required = false')).toEqual([]);
  });

  test('requests details again after their schema changes', async () => {
    expect(await detailsHashOf(database, 'a')).toBe('a-d');
    await database.run("UPDATE details SET shape = 'of a former release'");
    expect(await detailsHashOf(database, 'a')).toBeUndefined();
    expect(await names('reboot.required = true')).toEqual(['a']);
  });
});

describe('packages', () => {
  const put = async (host: string, packages: Record<string, string>) =>
    commit(database, putPackages(host as HostName, `${host}-list` as Sha256, packages));
  beforeEach(async () => {
    await put('a', { openssl: '3.0.9-1', 'python3.11': '3.11.2-6' });
    await put('b', { openssl: '3.0.15-1~deb12u1' });
  });

  test.each([
    ['package.openssl < 3.0.15', ['a']],
    ['package.openssl >= 3.0.15', ['b']],
    ['package.openssl != 3.0.9-1', ['b']],
    ['package.openssl in (3.0.9-1, 1.1.1)', ['a']],
    ['package.openssl ~ 3.0.15-*', ['b']],
    ['package.python3.11 exists', ['a']],
    ['not package.python3.11 exists', ['b']],
    ['package.constructor exists', []],
  ])('%s omits hosts that never reported packages', async (query, expected) => {
    expect(await names(query)).toEqual(expected);
  });

  test('selects a version by package name', async () => {
    const views = await selectHosts(database, () => false, '*');
    await loadPaths(views, ['package.openssl']);
    expect(views.map((view) => selected(view, 'package.openssl'))).toEqual(['3.0.9-1', '3.0.15-1~deb12u1', null]);
  });

  test("replaces a host's package list and deletes unused rows", async () => {
    await put('c', { openssl: '3.0.9-1', 'python3.11': '3.11.2-6' });
    const rows = async () =>
      database.get<{ sets: number; packages: number }>(
        'SELECT (SELECT count(*) FROM package_set) AS sets, (SELECT count(*) FROM package) AS packages',
      );
    expect(await rows()).toEqual({ sets: 2, packages: 3 });
    await put('a', { openssl: '3.0.15-1~deb12u1' });
    await put('c', { openssl: '3.0.15-1~deb12u1' });
    expect(await rows()).toEqual({ sets: 1, packages: 1 });
    expect(await names('package.openssl >= 3.0.15')).toEqual(['a', 'b', 'c']);
  });
});
