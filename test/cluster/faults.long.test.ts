import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { total } from '../../bench/fleet/agents/stats.ts';
import { query } from '../../packages/controller/src/store/testing/postgres.ts';
import { until } from '../fleet/harness/fleet.ts';
import { releaseWith } from '../fleet/harness/other-release.ts';
import { type Member, startCluster, type TestCluster } from './cluster.ts';
import { interruptApply, JOBS, powerOff, type RunInProgress } from './interrupt.ts';
import { startPgBouncer } from './pgbouncer.ts';

const HOSTS = Number(process.env.CLUSTER_HOSTS ?? 1_000);
const ROUNDS = Number(process.env.CLUSTER_ROUNDS ?? 20);

let cluster: TestCluster;
const cleanup = new AsyncDisposableStack();
beforeAll(async () => {
  cluster = cleanup.use(await startCluster(HOSTS));
}, 1_800_000);
afterAll(() => cleanup.disposeAsync());

const sql = (text: string, ...values: unknown[]) => query(cluster.direct.url, text, ...values);
const epoch = async () => (await sql('SELECT epoch FROM write_fence'))[0]?.epoch;
const isStandby = ({ controller }: Member) =>
  controller.call('cluster.status', {}).then(
    () => false,
    ({ message }) => message.includes('is a standby'),
  );
const report = (what: string, ms: number) => process.stderr.write(`${what}: the run continued after ${ms} ms\n`);

async function survives(fault: (run: RunInProgress) => Promise<void>, share?: number) {
  const { code, said, stdout, run } = await interruptApply(cluster, fault, share);
  const { jobs, linked, failed, ended } = await cluster.agents.stats();
  const faults = stdout.match(/"fault":\{.{0,300}/g)?.slice(0, 3);
  expect(code === 0 ? '' : `${said}\n${faults}\nagents: ${JSON.stringify({ linked, failed, ended })}`).toBe('');
  expect(JSON.parse(stdout).instances.map(({ outcome }: { outcome: string }) => outcome)).toEqual(
    Array(HOSTS + JOBS).fill('changed'),
  );
  expect(Object.values(jobs)).toEqual(Array(JOBS).fill(1));
  // Agents drop a report once it is acknowledged, so a lost one would be missing here.
  const reports = await sql(
    `SELECT body::json #>> '{report,report}' AS kind, count(*)::int FROM run_event
     WHERE run = $1 AND body::json #>> '{report,assignment}' LIKE '%/converge/%' GROUP BY 1 ORDER BY 1`,
    run,
  );
  expect(reports).toEqual(['accepted', 'finished', 'resource'].map((kind) => ({ kind, count: HOSTS })));
  const { controller } = await cluster.leader();
  expect(await controller.call('locks.list', {})).toEqual([]);
  expect(await controller.run(['audit', 'verify'])).toMatchObject({ code: 0 });
}

async function killLeader({ leader }: RunInProgress) {
  await leader.controller.end('SIGKILL');
  await cluster.leader(leader);
  await leader.controller.start();
}

test.each(Array.from({ length: ROUNDS }, (_, round) => [round + 1, Math.floor(Math.random() * 70)]))(
  'round %i: the leader is killed at %i percent',
  (_, percent) =>
    survives(async ({ leader, continued }) => {
      await leader.controller.end('SIGKILL');
      report('kill', await continued());
      await leader.controller.start();
    }, percent / 100),
);

test("the leader's packets are dropped", () =>
  survives(async ({ leader, continued }) => {
    {
      await using _ = await powerOff(leader);
      report('dropped packets', await continued());
      const { controller } = await cluster.leader(leader);
      await until('all hosts have moved', async () => (await controller.call('status', {})).linked === HOSTS);
    }
    await leader.controller.start();
  }));

test('a leader that is frozen for 2 s keeps leading', async () => {
  const before = await epoch();
  await survives(async ({ leader }) => {
    leader.controller.signal('SIGSTOP');
    await sleep(2_000);
    leader.controller.signal('SIGCONT');
  });
  expect(await epoch()).toBe(before);
});

test('a leader that is frozen for 60 s writes nothing afterwards, and steps down', () =>
  survives(async ({ leader, continued }) => {
    leader.controller.signal('SIGSTOP');
    const stale = leader.controller.call('secrets.set', { name: 'stale' as never, value: btoa('stale') }).then(
      () => 'stored',
      () => 'refused',
    );
    await Promise.all([continued(), sleep(60_000)]).finally(() => leader.controller.signal('SIGCONT'));
    await until('it is a standby', () => isStandby(leader));
    expect(await stale).toBe('refused');
    expect(await sql("SELECT name FROM secret WHERE name = 'stale'")).toEqual([]);
  }));

test('a leader that is cut off from the database steps down, and its hosts move', () =>
  survives(async ({ leader, continued }) => {
    leader.network.isCut = true;
    await Promise.all([continued(), until('it is a standby', () => isStandby(leader))]);
    const { controller } = await cluster.leader(leader);
    await until('all hosts have moved', async () => (await controller.call('status', {})).linked === HOSTS);
    leader.network.isCut = false;
  }));

test.each([0, 20_000])('PostgreSQL crashes, and restarts after %i ms', (ms) =>
  survives(async () => {
    await cluster.postgres.stop('immediate');
    await sleep(ms);
    await cluster.postgres.start();
  }),
);

test('only its own hosts reconnect when a relay is killed', async () => {
  await survives(async () => {
    await cluster.relay.kill();
    await cluster.relay.start();
  }, 0);
  expect(total((await cluster.agents.stats()).ended)).toBe(HOSTS / 10);
});

test("a relay's hosts stay connected through a takeover", async () => {
  await survives(killLeader, 0);
  expect(total((await cluster.agents.stats()).ended)).toBe(HOSTS - HOSTS / 10);
});

test('a synchronous standby of PostgreSQL is promoted', async () => {
  const replica = cleanup.adopt(await cluster.postgres.addSynchronousStandby(), (server) => server.close());
  await survives(async () => {
    await cluster.postgres.stop('immediate');
    for (const network of [cluster.direct, ...cluster.members.map((member) => member.network)])
      network.target = replica.port;
    await sleep(1_000);
    await sql('SELECT pg_promote()');
  });
});

test('takeovers and backups work through PgBouncer in transaction mode', async () => {
  const { port } = cleanup.use(await startPgBouncer(cluster.direct.url));
  for (const { network } of cluster.members) network.target = port;
  await sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'rolecall'");
  await survives(killLeader);
  expect(
    await (await cluster.leader()).controller.run(['data', 'backup', join(cluster.folder, 'backup.tar')]),
  ).toMatchObject({ code: 0 });
});

test('a rolling upgrade with a migration fails no apply', async () => {
  const { folder } = cleanup.use(releaseWith(''));
  const list = join(folder, 'packages/controller/src/store/migrations.ts');
  const migration = "{ id: 'next-1', sql: '', postgres: 'ALTER TABLE run ADD COLUMN added text' }";
  writeFileSync(list, readFileSync(list, 'utf8').replace('\n];', `\n${migration}];`));
  const upgrade = async ({ controller }: Member) => {
    await controller.end('SIGTERM');
    await controller.start(folder);
  };
  const migrated = () => sql("SELECT id FROM migration WHERE id = 'next-1'");
  await survives(async ({ leader }) => {
    for (const member of cluster.members) if (member !== leader) await upgrade(member);
  });
  expect(await migrated()).toEqual([]);
  await survives(async ({ leader, continued }) => {
    await Promise.all([continued(), leader.controller.call('cluster.handover', {})]);
    await until('the old release cannot lead', async () =>
      /cannot lead: .*newer release/.test((await leader.controller.run(['cluster'])).stdout),
    );
    await upgrade(leader);
  });
  expect(await migrated()).toHaveLength(1);
});
