import type { Engine } from './engines.ts';
import { type Installation, readInstallation } from './installation.ts';
import type { Observed } from './observed.ts';
import { decideUpgrades } from './upgrades.ts';
import { decideVersions, refuseOtherEngine, refuseUnsupported } from './versions.ts';

const MEMBER: Installation = {
  version: null,
  installed: true,
  member: true,
  modules: [],
  included: [],
  databases: 16,
  other: null,
};
const observed = (...hosts: readonly Partial<Installation>[]): Observed => ({
  primary: {},
  watched: {},
  server: {},
  installation: Object.fromEntries(
    hosts.map((host, index) => [`db-${index + 1}`, { is: 'value', value: { ...MEMBER, ...host } }]),
  ),
});
const fresh = (version: string | null) => ({ version, installed: false, member: false });

test.each<[Engine, Partial<Installation>, string]>([
  [
    'redis',
    { version: '6:6.2.22-1rl1~bookworm1' },
    'db-1 has Redis 6.2 (redis-server 6:6.2.22-1rl1~bookworm1), but this role supports Redis 7 and 8',
  ],
  ['redis', fresh('6:6.2.22-1rl1~jammy1'), 'db-1 would install Redis 6.2'],
  ['redis', fresh('6:9.0.0-1rl1~trixie1'), 'db-1 would install Redis 9.0'],
  ['valkey', { version: '10.0.1-1' }, 'supports Valkey 8 and 9'],
])('rejects %s %j', (engine, host, message) => {
  expect(() => refuseUnsupported(engine, observed(host))).toThrow(message);
});

test.each<[Engine, string | null]>([
  ['redis', '5:7.0.15-1~deb12u10'],
  ['redis', '6:8.10.0-1rl1~noble1'],
  ['valkey', '8.1.1+dfsg1-3+deb13u3'],
  ['valkey', null],
  // Preflight reports this one, unless the apply adds a repository.
  ['redis', '5:6.0.16-1ubuntu1'],
])('does not reject %s %s', (engine, version) => {
  expect(() => refuseUnsupported(engine, observed(fresh(version)))).not.toThrow();
});

describe('members with different versions', () => {
  const decide = (...hosts: readonly Partial<Installation>[]) => decideVersions('redis', observed(...hosts), 'db-1');

  test.each([
    ['6:8.2.1-1rl1~bookworm1', '5:7.0.15-1'],
    ['6:8.10.0-1rl1~bookworm1', '6:8.8.0-1rl1~bookworm1'],
    ['5:8.0.2-3', '6:7.4.9-1rl1~trixie1'],
  ])('a primary with %s rejects a new member with %s', (primary, joining) => {
    expect(() => decide({ version: primary }, fresh(joining))).toThrow(/db-2 would install .* on the primary db-1/);
  });

  test('a new member may be newer, with a warning', () => {
    expect(decide({ version: '5:7.0.15-1' }, fresh('5:8.0.2-3'))).toEqual({
      primarySeries: '7.0',
      warnings: [expect.stringContaining('7.0 on db-1, 8.0 on db-2')],
    });
  });

  test('a cluster that is half upgraded can still be applied', () => {
    expect(decide({ version: '5:8.0.2-3' }, { version: '5:7.0.15-1' })).toHaveProperty('warnings');
  });

  test("Redis 7.0 is unmaintained in Redis's repository, but not in Debian", () => {
    expect(decide({ version: '5:7.0.15-1' }, { version: '6:7.0.15-1rl1~jammy1' })).toEqual({
      warnings: [expect.stringContaining('Redis 7.0 on db-2 no longer gets security fixes')],
    });
  });

  test('names a maintained series to replace Redis 8.0', () => {
    expect(decide({ version: '6:8.0.4-1rl1~trixie1' }).warnings).toEqual([
      'Redis 8.0 on db-1 no longer gets security fixes [hint: upgrade to Redis 8.2 or later] [code: version_unmaintained]',
    ]);
  });
});

test('holds back a major upgrade from patching, but not a minor one', () => {
  const candidate = '6:8.8.0-1rl1~bookworm1';
  const hosts = observed({ version: '6:7.4.9-1rl1', candidate }, { version: '6:8.2.1-1rl1', candidate });
  const reason = expect.stringContaining('apt would upgrade Redis on db-1 from 7.4 to 8.8');
  expect(decideUpgrades('redis', hosts)).toEqual({
    patchHolds: [{ host: 'db-1', packages: ['redis-server', 'redis-sentinel', 'redis-tools'], reason }],
    warnings: [reason],
  });
});

test('assumes data and a major upgrade on a host that could not be checked', () => {
  const installation = { 'db-1': { is: 'unknown', reason: 'timed out' } } as const;
  expect(decideUpgrades('redis', { ...observed(), installation })).toMatchObject({
    mayHaveData: ['db-1'],
    patchHolds: [{ host: 'db-1' }],
  });
});

test('rejects a host that belongs to the other engine, unless it is already a member', () => {
  const check = (host: Partial<Installation>) => () =>
    refuseOtherEngine('valkey', { peers: [], record: null }, observed(host));
  expect(check({ member: false, other: 'member' })).toThrow('db-1 is a member of a Redis cluster');
  expect(check({ member: false, other: 'data' })).toThrow('db-1 has Redis data in /var/lib/redis');
  expect(check({ other: 'data' })).not.toThrow();
});

test('parses what a host reports', () => {
  const stdout = 'candidate=5:8.0.2-3\nmodule=/a.so x=1\nmodule=/b.so\ndatabases=\nother=data\n';
  expect(readInstallation({ exitCode: 0, stdout, stderr: '' })).toEqual({
    ...MEMBER,
    ...fresh('5:8.0.2-3'),
    candidate: '5:8.0.2-3',
    modules: ['/a.so x=1', '/b.so'],
    other: 'data',
  });
});
