import { join } from 'node:path';
import { changedSite } from '../harness/changed-site.ts';
import { apply, outputOf, tryToApply } from '../harness/commands.ts';
import { type Fleet, out } from '../harness/fleet.ts';
import { HOSTS, nothingChanged, type RedisFleet, startRedisFleet } from '../harness/redis/fleet.ts';
import { snapshot } from '../harness/snapshot.ts';

/** Tests adopting hosts that already ran Redis. The tests run in order and build on each other. */
const SITE = join(import.meta.dirname, '../sites/redis-taking-over.ts');
const MEMBERS = "const members = ['db-1', 'db-2', 'db-3']";

/**
 * Sets up Debian's Redis with a dump but no append-only file. Its data has moved to a separate disk, and a stale dump
 * remains in the old location. Its configuration belongs to root.
 */
const MOVED = `set -e
apt-get install -y redis-server
redis-cli set last-year yes
redis-cli save
systemctl stop redis-server
install -d -o redis -g redis -m 750 /srv/redis
mkdir -p /etc/systemd/system/redis-server.service.d
printf '[Service]\\nReadWritePaths=/srv/redis\\n' >/etc/systemd/system/redis-server.service.d/disk.conf
sed -i 's|^dir .*|dir /srv/redis|' /etc/redis/redis.conf
chown -R root:root /etc/redis
chmod -R u=rwX,go=rX /etc/redis
systemctl daemon-reload
systemctl start redis-server
for each in $(seq 500); do echo "SET order:$each item-$each"; done | redis-cli --pipe
for each in $(seq 20); do echo "SETRANGE big:$each 1000000 x"; done | redis-cli --pipe`;
const KEYS = '520\n';

let redis: RedisFleet;
let fleet: Fleet;
const sh = (host: string, script: string): Promise<string> => out(fleet.host(host), 'sh', '-c', script);
const keys = () => Promise.all(HOSTS.map((host) => redis.redisCli(host, 'dbsize')));

beforeAll(async () => {
  redis = await startRedisFleet();
  fleet = redis.fleet;
  await Promise.all([
    sh('db-1', 'apt-get install -y redis-server && redis-cli set a b'),
    sh('db-2', MOVED),
    sh('db-3', 'apt-get install -y redis-sentinel'),
  ]);
}, 600_000);

afterAll(async () => {
  await fleet?.remove();
}, 120_000);

test('refuses setups that cannot be adopted, with advice and without touching any host', async () => {
  const refused = async (pattern: RegExp, ...changes: readonly (readonly [string, string])[]) => {
    using site = changedSite(SITE, ...changes);
    const before = await Promise.all(fleet.lab.hosts.map(snapshot));
    const done = await tryToApply(fleet, site.path);
    expect([done.exitCode, done.stderr]).toEqual([1, expect.stringMatching(pattern)]);
    expect(await Promise.all(fleet.lab.hosts.map(snapshot))).toEqual(before);
  };
  await refused(/sentinel on db-3 calls the primary mymaster/);
  await sh('db-3', 'systemctl disable --now redis-sentinel && mv /etc/redis/sentinel.conf /root');
  await refused(/db-1 has 1 key and db-2 has 520 keys, but a cluster can start from only one data set/);
  await redis.redisCli('db-1', 'flushall');
  await refused(/db-2 holds \d+ MiB, but maxMemory would be 16 MiB/, ['metrics: false', "maxMemory: '16MiB'"]);
}, 120_000);

test('bootstraps from the host with data in a custom directory, keeping all keys and adding no memory limit', async () => {
  await apply(fleet, SITE);
  expect(await redis.primary()).toBe('db-2');
  expect(await keys()).toEqual([KEYS, KEYS, KEYS]);
  for (const host of HOSTS) expect(await redis.redisCli(host, 'config', 'get', 'maxmemory')).toBe('maxmemory\n0\n');
  expect(await redis.redisCli('db-2', 'config', 'get', 'dir')).toBe('dir\n/srv/redis\n');
  expect(await sh('db-2', 'systemctl show --property=RequiresMountsFor redis-server')).toContain('/srv/redis');
  nothingChanged(await tryToApply(fleet, SITE));
  await sh('db-2', '/usr/local/lib/rolecall/redis-member backup');
  expect(await sh('db-2', 'cat /var/backups/redis/.manifests/*.rdb')).toContain('\ncount keys 520\n');
}, 300_000);

test('shrinks to one server and grows again without losing keys', async () => {
  using single = changedSite(SITE, [MEMBERS, "const members = ['db-2']"]);
  await apply(fleet, single.path);
  nothingChanged(await tryToApply(fleet, single.path));
  await redis.redisCli('db-2', 'set', 'written', 'alone');
  await apply(fleet, SITE);
  expect(await keys()).toEqual(['521\n', '521\n', '521\n']);
  nothingChanged(await tryToApply(fleet, SITE));
}, 300_000);

test('restores a backup after destroy and sets newer data aside', async () => {
  await outputOf(fleet, 'backup', 'redis', '-y');
  await redis.redisCli(await redis.primary(), 'set', 'written', 'later');
  await outputOf(fleet, 'destroy', SITE, '-y');
  // Debian's service predates the role, so destroy leaves it running.
  await Promise.all(HOSTS.map((host) => sh(host, 'systemctl disable --now redis-server')));
  await outputOf(fleet, 'restore', 'redis', '--from', 'redis.rdb', '--site', SITE, '-y');
  expect(await keys()).toEqual(['521\n', '521\n', '521\n']);
  expect(await redis.redisCli('db-1', 'get', 'written')).toBe('alone\n');
  await outputOf(fleet, 'backup', 'redis', '-y');
  expect((await fleet.cli(['backups', 'redis'])).stdout).not.toMatch(/held|another data set/);
  nothingChanged(await tryToApply(fleet, SITE));
}, 600_000);
