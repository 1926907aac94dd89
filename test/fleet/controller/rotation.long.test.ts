import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Rotation, RunRow } from '@rolecall/protocol';
import { apiClient } from '../harness/api-client.ts';
import { apply, failureOf, LONG_MS, longTest, outputOf, succeed } from '../harness/commands.ts';
import { type Fleet, out, startFleet, until } from '../harness/fleet.ts';

/** Rotates passwords under clients that reconnect for each request. The tests build on each other. */
const SITE = join(import.meta.dirname, '../sites/rotation.ts');
const MEMBERS = ['db-1', 'db-2', 'db-3'];
const WITHOUT_LOST = ['--set', 'clients=["db-2"]', '--limit', 'db-*'];
const SERVICES = ['redis', 'redis-user', 'postgresql', 'mariadb'] as const;
type Service = (typeof SERVICES)[number];

let fleet: Fleet;

const secretValue = async (name: string) => (await succeed(fleet, ['secrets', 'show', name, '--raw'])).stdout;
const sql = (query: string) =>
  out(fleet.host('db-1'), 'runuser', '-u', 'postgres', '--', 'psql', '-Atq', 'shop', '-c', query);
const mariadb = (query: string) => out(fleet.host('db-3'), 'mariadb', '-Ne', query);
const refusal = (service: Service) => failureOf(fleet, 'secrets', 'rotate', service, '-y');
const requests = async () => (await fleet.host('db-2').readFile('/var/log/requests')).trim().split('\n');

async function accepts(service: Service, password: string): Promise<boolean> {
  const { address } = fleet.host(service === 'mariadb' ? 'db-3' : 'db-1');
  const argv = {
    redis: ['redis-cli', '-e', '-h', address, 'auth', password],
    'redis-user': ['redis-cli', '-e', '-h', address, 'auth', 'shop', password],
    postgresql: ['psql', `postgresql://shop:${password}@${address}/shop`, '-c', 'SELECT 1'],
    mariadb: ['mariadb', '-h', address, '-u', 'shop', `-p${password}`, '-e', 'SELECT 1'],
  }[service];
  return (await fleet.host('db-2').exec(argv)).exitCode === 0;
}

/** Opens a session that no apply restarts. Returns a function that closes it. */
async function holdSession(service: 'postgresql' | 'mariadb', user: string, password: string) {
  const argv = {
    postgresql: ['psql', `postgresql://${user}:${password}@${fleet.host('db-1').address}/shop`],
    mariadb: ['mariadb', '-h', fleet.host('db-3').address, '-u', user, `-p${password}`],
  }[service];
  const unit = `hold-${service}-${user}`;
  await out(fleet.host('db-2'), 'systemd-run', '-u', unit, 'sh', '-c', 'sleep infinity | "$@"', 'hold', ...argv);
  return () => out(fleet.host('db-2'), 'systemctl', 'stop', unit);
}

async function expectRotated(service: Service, old: string): Promise<void> {
  expect([await accepts(service, old), await accepts(service, await secretValue(service))]).toEqual([false, true]);
  const { length } = await requests();
  await until('the client has made more requests', async () => (await requests()).length > length + SERVICES.length);
  expect([...new Set(await requests())].filter((line) => !line.startsWith('ok '))).toEqual([]);
}

/** Kills the controller once in each phase: during the phase's apply, if that lasts long enough to be seen. */
async function killInEachPhase(name: string): Promise<readonly string[]> {
  const client = apiClient(fleet.controller);
  const killed: string[] = [];
  for (; ; await sleep(20)) {
    const rotation: Rotation | undefined = (await client.call('rotations.list', {})).find((row) => row.name === name);
    if (rotation === undefined || (rotation.error !== undefined && killed.length === 0)) continue;
    if (rotation.phase === 'done' || rotation.error !== undefined) return killed;
    const mode = ['prepare', 'clean-up'].includes(rotation.phase) ? 'plan' : 'apply';
    const running: RunRow[] = await client.call('runs.list', { limit: 1, mode, outcome: 'running' });
    if (killed.includes(rotation.phase) || running.length === 0) continue;
    if (mode === 'apply') {
      for await (const { body } of client.stream('runs.events', {
        run: (running[0] as RunRow).run,
        after: 0,
        follow: true,
      }))
        if (body.event === 'reported' && body.report.report === 'resource' && body.report.outcome === 'changed') break;
    }
    await fleet.controller.kill();
    killed.push(rotation.phase);
    await fleet.controller.start();
  }
}

beforeAll(async () => {
  fleet = await startFleet({
    hosts: [...MEMBERS, 'lost'],
    cachedPackages: ['redis-server', 'redis-sentinel', 'postgresql', 'postgresql-client', 'mariadb-server'],
  });
  await apply(fleet, SITE, '--set', 'fixedUser=true');
}, LONG_MS);

afterAll(() => fleet?.remove(), 120_000);

longTest('a rotation that would lock out a client changes nothing', async () => {
  const before = await secretValue('postgresql');
  expect(await failureOf(fleet, 'secrets', 'rotate', 'postgresql', '-y')).toContain('client would be locked out');
  expect(await secretValue('postgresql')).toBe(before);
  await apply(fleet, SITE);
});

longTest('a rotation neither takes over an account, nor leaves the old password on one', async () => {
  await sql('CREATE ROLE shop_rotating');
  expect(await refusal('postgresql')).toMatch(/NOT rotated: .*no role is named shop_rotating/);
  await sql('DROP ROLE shop_rotating');
  await mariadb(`CREATE USER shop_rotating@'192.0.2.1' IDENTIFIED BY '${await secretValue('mariadb')}'`);
  expect(await refusal('mariadb')).toMatch(/NOT rotated: .*no unlocked account is named shop_rotating/);
  await mariadb("RENAME USER shop_rotating@'192.0.2.1' TO shop@'192.0.2.1'");
  expect(await refusal('mariadb')).toMatch(/NOT rotated: .*would keep the old password/);
  // With a password of its own, the account does not stop the rotations below.
  await mariadb("ALTER USER shop@'192.0.2.1' IDENTIFIED BY 'another'");
});

for (const service of ['redis', 'postgresql'] as const) {
  longTest(
    `${service} is rotated without a failed request, although the controller is killed in every phase`,
    async () => {
      const old = await secretValue(service);
      const [output, killed] = await Promise.all([
        outputOf(fleet, 'secrets', 'rotate', service, '-y'),
        killInEachPhase(service),
      ]);
      expect(output).toContain(`accepted by rotation/${service}, and used by rotation/client`);
      expect(output).toContain(`${service}: rotated`);
      expect(await outputOf(fleet, 'runs', '-n', '100')).not.toMatch(/^\S+ +(apply|rotation) .* failed/m);
      expect(killed).toEqual(['prepare', 'accept', 'switch', 'revoke', 'clean-up']);
      await expectRotated(service, old);
    },
  );
}

longTest('an aborted rotation keeps the old password', async () => {
  const old = await secretValue('postgresql');
  await sql('ALTER ROLE postgres IN DATABASE postgres SET default_transaction_read_only = on');
  expect(await failureOf(fleet, 'secrets', 'rotate', 'postgresql', '-y')).toContain('stopped while making servers');
  await sql('ALTER ROLE postgres IN DATABASE postgres RESET ALL');
  await outputOf(fleet, 'secrets', 'rotate', 'postgresql', '--abort', '-y');
  expect([await secretValue('postgresql'), await accepts('postgresql', old)]).toEqual([old, true]);
});

longTest('a client that cannot be moved keeps the old password valid, until the rotation is resumed', async () => {
  const old = await secretValue('mariadb');
  await fleet.host('db-2').writeFile('/broken', '');
  expect(await failureOf(fleet, 'secrets', 'rotate', 'mariadb', '-y')).toContain('stopped while moving clients');
  expect(await accepts('mariadb', old)).toBe(true);
  expect(await failureOf(fleet, 'secrets', 'remove', 'mariadb')).toContain('is being rotated');
  await out(fleet.host('db-2'), 'rm', '/broken');
  const close = await holdSession('mariadb', 'shop', old);
  expect(await refusal('mariadb')).toContain('shop has no sessions');
  expect(await accepts('mariadb', old)).toBe(true);
  await close();
  await outputOf(fleet, 'secrets', 'rotate', 'mariadb', '-y');
  await expectRotated('mariadb', old);
});

longTest('a login that still has sessions is revoked only with --force', async () => {
  const old = await secretValue('postgresql');
  const close = await holdSession('postgresql', 'shop', old);
  const output = await refusal('postgresql');
  expect(output).toContain('shop has no sessions');
  const shown = await fleet.cli(['runs', 'show', /runs show (\S+)/.exec(output)?.[1] ?? '']);
  expect(await accepts('postgresql', old)).toBe(true);
  await close();
  const closeTemporary = await holdSession('postgresql', 'shop_rotating', await secretValue('postgresql'));
  expect(await refusal('postgresql')).toContain('shop_rotating has no sessions');
  await outputOf(fleet, 'secrets', 'rotate', 'postgresql', '--force', '-y');
  await closeTemporary();
  await expectRotated('postgresql', old);
  expect(shown.stdout).toContain(`sessions from ${fleet.host('db-2').address}`);
});

longTest('--seen-by rotates the passwords of a lost host, and reports the key that it cannot rotate', async () => {
  const old = await Promise.all(SERVICES.map(secretValue));
  const key = await secretValue('key');
  expect(await failureOf(fleet, 'secrets', 'rotate', '--seen-by', 'lost', '-y')).toContain('refers to a revoked host');
  await apply(fleet, SITE, ...WITHOUT_LOST);
  expect(await failureOf(fleet, 'secrets', 'rotate', '--seen-by', 'lost', '-y')).toContain('key: NOT rotated');
  expect(
    (await outputOf(fleet, 'secrets', 'rotations')).split('\n').filter((line) => /stopped|NOT/.test(line)),
  ).toEqual([expect.stringMatching(/^key /)]);
  for (const [index, service] of SERVICES.entries()) {
    await expectRotated(service, old[index] ?? '');
    expect(await fleet.host('lost').readFile('/etc/client.env')).not.toContain(await secretValue(service));
  }
  expect(await secretValue('key')).toBe(key);
});

longTest('nothing temporary remains, and replicas can reconnect', async () => {
  expect(await sql("SELECT tableowner FROM pg_tables WHERE tablename = 'shop_rotating-db-2'")).toBe('shop\n');
  expect(await sql("SELECT rolname FROM pg_roles WHERE rolname LIKE 'shop%'")).toBe('shop\n');
  expect(await outputOf(fleet, 'secrets', 'list')).not.toContain('rotation');
  expect(await outputOf(fleet, 'plan', SITE, ...WITHOUT_LOST)).toContain('nothing to change');
  const member = (...args: string[]) => out(fleet.host('db-3'), '/usr/local/lib/rolecall/redis-member', ...args);
  expect(await member('ask', 'server', 'client', 'kill', 'type', 'master')).toBe('1\n');
  await until('the replica is back', async () => (await member('state')).includes('link=up'));
  expect(await member('ask', 'sentinel', 'sentinel', 'ckquorum', 'main')).toContain('OK 3 usable');
});
