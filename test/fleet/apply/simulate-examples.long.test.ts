import { join } from 'node:path';
import { apply } from '../harness/commands.ts';
import { type Fleet, out, startFleet } from '../harness/fleet.ts';
import { asEffects, simulated } from '../harness/simulated.ts';
import { effects, tree } from '../harness/tree.ts';

/** Compares a simulated plan of the examples with what an apply then does. */
const REDIS = join(import.meta.dirname, '../../../examples/redis/site.ts');
const HOSTS = ['db-1', 'db-2', 'db-3'] as const;
const PACKAGES = [
  'redis-server',
  'redis-sentinel',
  'prometheus-redis-exporter',
  'prometheus',
  'prometheus-node-exporter',
];

/** Files that running services write. No service runs during a simulation. */
const WRITTEN_BY_SERVICES = /^\S+ \/(var\/lib\/(redis|prometheus|rolecall-guard)|etc\/redis\/sentinel\.conf)/;

/** Services are not simulated, and no package enables this one. */
const GUARD_LINK = 'created /etc/systemd/system/multi-user.target.wants/rolecall-guard-redis.service';

/** The code and the runtime of host programs come from an artifact and a command, which the plan lists as unknown. */
const HOST_PROGRAMS = /^created \/usr\/local\/lib\/rolecall\/(node\/|programs\/[a-z-]+(\/|$))/;

/** Commands write these too. */
const WRITTEN_BY_COMMANDS =
  /^created \/var\/lib\/(rolecall-backups\/\.redis\.copies(\.lock)?|misc\/rolecall-redis\.pin)$/;

let fleet: Fleet;

beforeAll(async () => {
  fleet = await startFleet({ hosts: HOSTS, cachedPackages: PACKAGES });
  await fleet.cli(['secrets', 'set', 'redis/password'], { input: 'a-password-of-this-test' });
}, 900_000);

afterAll(async () => {
  await fleet?.remove();
}, 120_000);

test('a simulated plan of the Redis and Prometheus example lists every file and package that apply installs', async () => {
  const host = fleet.host('db-2');
  const before = await tree(host);
  const plan = await simulated(fleet, REDIS, 'db-2');
  expect(await out(host, 'sh', '-c', 'dpkg -l | grep -c redis || true')).toBe('0\n');
  expect(effects(before, await tree(host))).toEqual([]);
  await apply(fleet, REDIS);
  const real = effects(before, await tree(host)).filter(
    (effect) => !HOST_PROGRAMS.test(effect) && !WRITTEN_BY_COMMANDS.test(effect),
  );
  expect(plan.unknown).toContain('command:list the local copies of redis was not simulated');
  expect(plan.unknown).toContain('command:pin the major version of Redis was not simulated');
  expect(plan.unknown).toContain('command:install Node for host programs was not simulated');
  expect(plan.unknown).toContain('artifact:/usr/local/lib/rolecall/programs/redis-member was not simulated');
  const withoutServiceFiles = (all: readonly string[]) => all.filter((effect) => !WRITTEN_BY_SERVICES.test(effect));
  expect(plan.unknown.filter((sentence) => sentence.startsWith('the simulation stopped early'))).toEqual([]);
  expect(withoutServiceFiles([...asEffects(plan), GUARD_LINK].sort())).toEqual(withoutServiceFiles(real));
  const versions = (await out(host, 'dpkg-query', '-W')).replaceAll(/(:\w+)?\t/g, ' ');
  expect(plan.packages.map(({ name, to }) => `${name} ${to}`).sort()).toEqual(
    versions.split('\n').filter((line) => plan.packages.some(({ name }) => line.startsWith(`${name} `))),
  );
}, 600_000);
