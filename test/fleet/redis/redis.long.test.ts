import { changedSite } from '../harness/changed-site.ts';
import { apply, tryToApply } from '../harness/commands.ts';
import { enrol, type Fleet, out, until } from '../harness/fleet.ts';
import { writeAndRead } from '../harness/load.ts';
import { EXAMPLE, HOSTS, nothingChanged, type RedisFleet, startRedisFleet } from '../harness/redis/fleet.ts';
import { snapshot } from '../harness/snapshot.ts';

/** The expected `counts` of the three sentinels. */
const EXPECTED_COUNTS = HOSTS.map(() => '2 2 2');

/** Slower tests of the Redis example. They run in order and share one cluster. */
let redis: RedisFleet;
let fleet: Fleet;

const cli = (...args: readonly string[]) => fleet.cli(args);
const infoField = (info: string, name: string) => new RegExp(`^${name}:(\\d+)`, 'm').exec(info)?.[1];
const pings = (seconds: string) =>
  Promise.all(HOSTS.map((host) => redis.redisCli(host, 'config', 'set', 'repl-ping-replica-period', seconds)));
const exampleWith = (...changes: readonly (readonly [string, string])[]) => changedSite(EXAMPLE, ...changes);

beforeAll(async () => {
  redis = await startRedisFleet();
  fleet = redis.fleet;
  await apply(fleet, EXAMPLE);
}, 900_000);

afterAll(async () => {
  await fleet?.remove();
}, 120_000);

interface Planned {
  readonly instances: readonly {
    readonly changes: readonly { readonly kind: string; readonly key: string }[];
  }[];
}

describe('drift on a host', () => {
  const CONFIG = '/etc/prometheus/prometheus.yml';
  let original: string;

  test('a plan shows only a manually stopped service', async () => {
    await out(fleet.host('db-3'), 'systemctl', 'stop', 'prometheus-node-exporter');
    const plan = JSON.parse((await cli('plan', EXAMPLE, '--json')).stdout) as Planned;
    expect(plan.instances.flatMap(({ changes }) => changes.map(({ kind, key }) => `${kind}:${key}`))).toEqual([
      'service:prometheus-node-exporter',
    ]);
  });

  test('a plan shows a manually edited file as a diff', async () => {
    original = await fleet.host('db-1').readFile(CONFIG);
    await fleet.host('db-1').writeFile(CONFIG, `${original}# by hand\n`);
    expect((await cli('plan', EXAMPLE, '--diff')).stdout).toContain('-# by hand');
  });

  test('--check writes nothing even if there are differences', async () => {
    const before = await snapshot(fleet.host('db-1'));
    const checked = await cli('apply', EXAMPLE, '--check', '--detailed-exitcode');
    expect(checked.exitCode).toBe(2);
    expect(await snapshot(fleet.host('db-1'))).toBe(before);
  });

  test('an apply repairs the file and starts the service', async () => {
    await apply(fleet, EXAMPLE);
    expect(await fleet.host('db-1').readFile(CONFIG)).toBe(original);
    expect(await out(fleet.host('db-3'), 'systemctl', 'is-active', 'prometheus-node-exporter')).toBe('active\n');
  });
});

test('destroy removes services and config but keeps the data, and apply restores the cluster', async () => {
  using client = redis.client();
  await client.put('survives', 'destroy');
  const destroyed = await cli('destroy', EXAMPLE, '-y');
  expect([destroyed.exitCode, destroyed.stdout]).toEqual([0, expect.stringMatching(/removed=/)]);
  for (const host of HOSTS) {
    const [units, left, data] = await Promise.all([
      out(fleet.host(host), 'sh', '-c', 'systemctl list-units --plain --no-legend "redis*" "prometheus*"'),
      out(fleet.host(host), 'sh', '-c', 'ls -d /etc/redis/*.acl /etc/systemd/system/redis* 2>/dev/null || true'),
      out(fleet.host(host), 'sh', '-c', 'ls /var/lib/redis'),
    ]);
    expect([host, units, left]).toEqual([host, '', '']);
    expect(data).toMatch(/appendonly/);
  }
  nothingChanged(await cli('destroy', EXAMPLE, '-y'));
  await apply(fleet, EXAMPLE);
  nothingChanged(await tryToApply(fleet, EXAMPLE));
  using again = redis.client();
  expect(await again.get('survives')).toBe('destroy');
}, 600_000);

describe('the primary', () => {
  test('is handed over to a chosen member without losing client writes', async () => {
    const old = await redis.primary();
    const next = HOSTS.findLast((host) => host !== old) ?? '';
    // A PING from the old primary during the handover would put its replicas ahead of the new primary.
    await pings('1');
    const copied = async () => infoField(await redis.redisCli(next, 'info', 'stats'), 'sync_full');
    const before = await copied();
    using client = redis.client();
    using load = writeAndRead(client, 'handed:');
    const args = ['/usr/local/lib/rolecall/redis-member', 'hand-over', fleet.host(next).address];
    const done = await cli('run', `host ~ "${old}"`, '--', ...args);
    const stats = await load.stop();
    expect([done.exitCode, done.stderr]).toEqual([0, '']);
    expect(await redis.primary()).toBe(next);
    expect(stats.failed).toEqual([]);
    expect(await client.count('handed:')).toBe(stats.acknowledged);
    expect(client.met.interruptions.slice(2)).toEqual([]);
    expect([await copied(), infoField(await redis.replication(next), 'connected_slaves')]).toEqual([before, '2']);
    expect(await redis.redisCli(old, 'config', 'get', 'repl-ping-replica-period')).toMatch(/\n1\n/);
    await pings('10');
    nothingChanged(await tryToApply(fleet, EXAMPLE));
  }, 300_000);

  test('loses at most one second of writes when it dies, and clients recover within seconds', async () => {
    const old = fleet.host(await redis.primary());
    const witness = HOSTS.find((host) => host !== old.name) ?? '';
    using client = redis.client(60_000);
    using load = writeAndRead(client, 'killed:');
    await new Promise((resolve) => setTimeout(resolve, 3_000));
    await old.kill();
    await until('another is primary', async () => (await redis.primary(witness)) !== old.name);
    await new Promise((resolve) => setTimeout(resolve, 3_000));
    const stats = await load.stop();
    expect(stats.failed).toEqual([]);
    // The client writes at most a hundred keys a second.
    expect(stats.acknowledged - (await client.count('killed:'))).toBeLessThan(100);
    expect(client.met.longestMs).toBeLessThan(30_000);
    await old.start();
    await until('the old primary is a replica', async () => (await redis.replication(old.name)).includes('role:slave'));
    await until('its agent is back', async () => !(await cli('hosts')).stdout.includes('offline'));
    nothingChanged(await tryToApply(fleet, EXAMPLE));
  }, 300_000);
});

describe('the sentinels', () => {
  test('all adopt a new quorum without a restart', async () => {
    const started = () => out(fleet.host('db-2'), 'systemctl', 'show', '-p', 'ActiveEnterTimestamp', 'redis-sentinel');
    const before = await started();
    expect(await redis.counts()).toEqual(EXPECTED_COUNTS);
    await apply(fleet, exampleWith(["maxMemory: '256MiB'", 'sentinel: { quorum: 1 }']));
    expect(await redis.counts()).toEqual(HOSTS.map(() => '1 2 2'));
    expect(await started()).toBe(before);
    await apply(fleet, EXAMPLE);
    expect(await redis.counts()).toEqual(EXPECTED_COUNTS);
  }, 300_000);

  test('block all changes while a majority of them is down', async () => {
    const stopped = ['db-1', 'db-3'] as const;
    for (const host of stopped) await out(fleet.host(host), 'systemctl', 'stop', 'redis-sentinel');
    try {
      using changed = changedSite(EXAMPLE, ["maxMemory: '256MiB'", "maxMemory: '200MiB'"]);
      const done = await tryToApply(fleet, changed.path);
      expect([done.exitCode, done.stderr]).toEqual([
        1,
        expect.stringMatching(/sentinels have lost their majority: 2 of 3 .*db-1, db-3/),
      ]);
      expect(await redis.redisCli('db-2', 'config', 'get', 'maxmemory')).toContain('268435456');
    } finally {
      for (const host of stopped) await out(fleet.host(host), 'systemctl', 'start', 'redis-sentinel');
    }
    nothingChanged(await tryToApply(fleet, EXAMPLE));
  }, 300_000);
});

test('a declared user has only its granted permissions, and every member keeps backups', async () => {
  const users =
    "users: [{ name: 'app', password: secret('redis/app', { generate: 32 }), may: '~app:* +@read +@write' }]";
  await apply(fleet, exampleWith(["maxMemory: '256MiB'", users]));
  const host = fleet.host(await redis.primary());
  const as = (...args: readonly string[]) => {
    const secret = "$(sed -n 's/^user app on >\\([^ ]*\\).*/\\1/p' /etc/redis/users.acl)";
    return out(host, 'sh', '-c', `REDISCLI_AUTH=${secret} redis-cli --user app "$@" 2>&1 || true`, 'sh', ...args);
  };
  expect(await as('set', 'app:one', '1')).toContain('OK');
  expect(await as('set', 'other', '1')).toContain('NOPERM');
  expect(await as('config', 'get', 'masterauth')).toContain('NOPERM');
  await apply(fleet, EXAMPLE);

  for (const name of HOSTS) await out(fleet.host(name), 'systemctl', 'start', 'redis-backup');
  for (const name of HOSTS) {
    const kept = await out(fleet.host(name), 'find', '/var/backups/redis', '-type', 'f', '-printf', '%P %m\\n');
    expect(kept.trim().split('\n').sort()).toEqual([
      '.lineage 600',
      expect.stringMatching(/^\.manifests\/redis-\w+\.rdb 600$/),
      '.redis.part.lock 600',
      expect.stringMatching(/^redis-\d{8}T\d{6}Z\.rdb 600$/),
    ]);
  }
}, 600_000);

test('grows to five, hands over with minReplicas 3 without refusing writes, and shrinks to three', async () => {
  const added = await fleet.lab.addHosts(['db-4', 'db-5']);
  await Promise.all(added.map((host) => enrol(fleet.controller, host)));
  const hosts = [
    "'db-3': {",
    "'db-4': { labels: { server: 'd' } }, 'db-5': { labels: { server: 'e' } }, 'db-3': {",
  ] as const;
  const five = ["['db-1', 'db-2', 'db-3']", "['db-1', 'db-2', 'db-3', 'db-4', 'db-5']"] as const;
  const minReplicas = ["maxMemory: '256MiB'", "maxMemory: '256MiB', minReplicas: 3"] as const;
  await apply(fleet, exampleWith(hosts, five, minReplicas));
  const all = [...HOSTS, 'db-4', 'db-5'];
  expect(await redis.counts(all)).toEqual(all.map(() => '3 4 4'));
  nothingChanged(await tryToApply(fleet, exampleWith(hosts, five, minReplicas)));

  // The apply has handed over too, and the sentinels may have chosen one of the new members.
  const primary = await redis.primary();
  const successor = fleet.host(primary === 'db-5' ? 'db-4' : 'db-5');
  const args = ['/usr/local/lib/rolecall/redis-member', 'hand-over', successor.address];
  using client = redis.client();
  using load = writeAndRead(client, 'five:');
  await out(fleet.host(primary), ...args);
  // No write may be refused while the new primary is still waiting for `minReplicas` replicas.
  expect(await load.stop()).toMatchObject({ failed: [] });
  using without = changedSite(EXAMPLE, hosts);
  const refused = await tryToApply(fleet, without.path);
  expect([refused.exitCode, refused.stderr]).toEqual([
    1,
    expect.stringMatching(/primary .*not one of this cluster's hosts.*hand-over/),
  ]);
  await out(successor, ...args.slice(0, 2), fleet.host('db-1').address);
  // The member that handed over learns of it first. On a busy machine, the others may lag.
  await until('all sentinels name db-1', async () => {
    const named = await Promise.all(all.map((host) => redis.primary(host)));
    return named.every((host) => host === 'db-1');
  });
  await apply(fleet, exampleWith(hosts));
  expect(await redis.counts()).toEqual(EXPECTED_COUNTS);
}, 900_000);

test('rotates the password in three applies without losing client writes', async () => {
  const set = await fleet.cli(['secrets', 'set', 'redis/next'], { input: 'another-password-of-this-test' });
  expect(set.exitCode).toBe(0);
  const password = "password: secret('redis/password', { generate: 32 })";
  const both = (current: string, other: string): readonly [string, string] => [
    password,
    `password: secret('${current}'), alsoAccept: secret('${other}')`,
  ];
  using client = redis.client();
  using load = writeAndRead(client, 'password:');
  await apply(fleet, exampleWith(both('redis/password', 'redis/next')));
  await apply(fleet, exampleWith(both('redis/next', 'redis/password')));
  const stats = await load.stop();
  expect(stats.failed).toEqual([]);
  expect(await client.count('password:')).toBe(stats.acknowledged);
  await apply(fleet, exampleWith([password, "password: secret('redis/next')"]));
  const refused = await fleet
    .host('db-1')
    .exec(['sh', '-c', 'REDISCLI_AUTH=canary-5d1f7c-of-this-test redis-cli ping 2>&1']);
  expect(refused.stdout).toContain('NOAUTH');
}, 900_000);
