import type { HostName, Input, RunEvent, RunId } from '@rolecall/protocol';
import { runHandlers } from '../api/runs/handlers.ts';
import { jobRecords } from '../store/applied/jobs.ts';
import { heldLocks } from '../store/runs/locks.ts';
import {
  all,
  contentOf,
  makeAgents,
  makeWorld,
  openController,
  outcomes,
  PACE,
  type TestController,
  until,
  type World,
} from '../testing/controller.ts';
import type { FakeAgent } from '../testing/fake-agent.ts';
import { answerFileProbe, type FakeFiles, jobsOn } from '../testing/fake-files.ts';

/** Tests for jobs in runs that are cancelled, resumed or limited, or that conflict with another site. */
let world: World;
let contents: { readonly jobs: Uint8Array; readonly sharing: Uint8Array };
let agents: ReadonlyMap<HostName, FakeAgent>;
let controller: TestController;

beforeAll(async () => {
  world = await makeWorld();
  contents = { jobs: await contentOf('jobs'), sharing: await contentOf('sharing') };
});
afterAll(() => world?.close());
beforeEach(async () => {
  agents = makeAgents();
  for (const agent of agents.values()) {
    agent.prints = 'secret-token\n';
    agent.behaviour.answer = (ask) => answerFileProbe(FILES, ask);
  }
  controller = await openController(world, world.fresh(), agents, { pace: { ...PACE, proofMs: 300 } });
});
afterEach(() => controller?.close());

/** File contents on every host: `data` is done and the bucket exists. */
const FILES: FakeFiles = { '/key': '1', '/data': 'done', '/bucket': 'there' };

type RunOverrides = Partial<Input<'runs.start'>>;

const agent = (host: string): FakeAgent => agents.get(host as HostName) as FakeAgent;
const handlers = () => runHandlers(controller.services, controller.runs);
const caller = { operator: 'ann' } as never;
const cancel = (run: RunId) => handlers()['runs.cancel']({ run }, caller);
const planned = async (site: keyof typeof contents, more: RunOverrides = {}): Promise<RunId> =>
  controller.plan({ bundle: await controller.services.blobs.put(contents[site]), ...more });
const started = async (site: keyof typeof contents, more: RunOverrides = {}): Promise<RunId> =>
  controller.apply(await planned(site, more), more);
const applied = async (site: keyof typeof contents, more: RunOverrides = {}): Promise<readonly RunEvent[]> =>
  controller.finished(await started(site, more));
const stateOf = async (job: string) =>
  (await jobRecords(controller.database)).find((record) => record.job === job)?.state;
const faultOf = (events: readonly RunEvent[], id: string) =>
  all(events, 'ended').find(({ instance }) => instance === id)?.fault;

/** Blocks a job on its host until the returned function is called. */
function hold(job: string): () => void {
  const { promise, resolve } = Promise.withResolvers<void>();
  for (const fake of agents.values())
    fake.behaviour.pause = (id) => (id.includes(`.${job}@`) ? promise : Promise.resolve());
  return resolve;
}

describe('cancelling a run', () => {
  test('releases the lock of a job that ran no command, and the next apply runs it', async () => {
    const release = hold('schema');
    const run = await started('jobs');
    await until(
      async () => (await jobRecords(controller.database)).some(({ accepted }) => accepted),
      'schema taken on',
    );
    await cancel(run);
    const events = await controller.finished(run);
    expect(outcomes(events)).toMatchObject({
      'db.schema@-': 'cancelled',
      'db.data@-': 'cancelled',
      'web@d': 'cancelled',
    });
    expect([await stateOf('schema'), await heldLocks(controller.database)]).toEqual(['failed', []]);
    release();
    expect(outcomes(await applied('jobs'))).toMatchObject({ 'db.schema@-': 'changed' });
    expect(jobsOn(agents).filter((id) => id.startsWith('db.schema'))).toHaveLength(1);
  });

  test('marks a partly executed job as interrupted and keeps its lock', async () => {
    const release = hold('schema');
    const host = agent('a');
    // Simulate a host that finished the first of two commands and never started the second.
    const report = host.report.bind(host);
    host.report = (body) =>
      report(
        body.report === 'finished' && body.outcome === 'cancelled'
          ? { ...body, counts: { ...body.counts, changed: 1, skipped: 1 } }
          : body,
      );
    const run = await started('jobs');
    await until(
      async () => (await jobRecords(controller.database)).some(({ accepted }) => accepted),
      'schema taken on',
    );
    await cancel(run);
    expect(outcomes(await controller.finished(run))).toMatchObject({ 'db.schema@-': 'cancelled' });
    release();
    expect(await stateOf('schema')).toBe('interrupted');
    expect((await heldLocks(controller.database)).map(({ name }) => name)).toEqual(['cluster:db:schema']);
    const next = await applied('jobs');
    expect(outcomes(next)).toMatchObject({ 'db.schema@-': 'unknown', 'db.data@-': 'skipped' });
    expect(faultOf(next, 'db.schema@-')?.hint).toContain('controller jobs done db.schema');
    await handlers()['jobs.settle']({ use: 'db' as never, job: 'schema' as never, site: null, as: 'again' }, caller);
    expect(await heldLocks(controller.database)).toEqual([]);
    expect(outcomes(await applied('jobs'))).toMatchObject({ 'db.schema@-': 'changed', 'db.data@-': 'ok' });
  });
});

describe('apply --resume', () => {
  test('reruns the failed job and its successors, but not finished jobs', async () => {
    for (const fake of agents.values())
      fake.behaviour.fault = (id) => (id.includes('.token@') ? { code: 'command_failed', message: 'no' } : undefined);
    const failed = await started('jobs');
    expect(outcomes(await controller.finished(failed))).toMatchObject({
      'db.schema@-': 'changed',
      'db.token@-': 'failed',
    });
    for (const fake of agents.values()) fake.behaviour.fault = () => undefined;
    const events = await applied('jobs', { resumes: failed });
    expect(outcomes(events)).toEqual({ 'db.token@-': 'changed', 'web@d': 'changed', 'late@d': 'changed' });
    expect(jobsOn(agents)).toEqual(['db.schema@a', 'db.token@a', 'db.token@a']);
    expect(outcomes(await applied('jobs'))).toMatchObject({ 'db.token@-': 'ok', 'web@d': 'ok' });
  });
});

describe('apply --limit', () => {
  test('runs jobs on matching members, and not at all if none matches', async () => {
    const without = await applied('jobs', { limit: 'd' });
    expect(outcomes(without)).toEqual({ 'late@d': 'changed', 'web@d': 'skipped' });
    expect(faultOf(without, 'web@d')?.message).toBe('known after db.token');
    expect(jobsOn(agents)).toEqual([]);
    const within = await applied('jobs', { limit: 'b' });
    expect(outcomes(within)).toEqual({
      'db@b': 'changed',
      'db.schema@-': 'changed',
      'db.data@-': 'ok',
      'db.token@-': 'changed',
      'db.bucket@-': 'ok',
    });
    expect(jobsOn(agents)).toEqual(['db.schema@b', 'db.token@b']);
  });
});

describe('two sites that share a lock on the same hosts', () => {
  test("cannot be applied concurrently or steal each other's lock", async () => {
    const release = hold('schema');
    const run = await started('jobs');
    await until(
      async () => (await jobRecords(controller.database)).some(({ accepted }) => accepted),
      'schema taken on',
    );
    await expect(started('sharing')).rejects.toMatchObject({ code: 'host_busy' });
    release();
    await controller.finished(run);
    expect(outcomes(await applied('sharing'))).toMatchObject({ 'audit.table@-': 'changed' });
    expect(await heldLocks(controller.database)).toEqual([]);
  });

  test('block each other until a job with an unknown result is settled', async () => {
    const cut = { code: 'interrupted', message: 'it was interrupted, outcome unknown' } as const;
    for (const fake of agents.values()) fake.behaviour.fault = (id) => (id.includes('.schema@') ? cut : undefined);
    await applied('jobs');
    const refused = await applied('sharing');
    expect(outcomes(refused)).toEqual({ 'audit@a': 'changed', 'audit@b': 'changed', 'audit.table@-': 'skipped' });
    expect(faultOf(refused, 'audit.table@-')).toMatchObject({
      code: 'locked',
      message: expect.stringMatching(/cluster:db:schema is held by db\.schema in run .* of jobs/),
    });
    await handlers()['jobs.settle']({ use: 'db' as never, job: 'schema' as never, site: null, as: 'done' }, caller);
    expect(outcomes(await applied('sharing'))).toMatchObject({ 'audit.table@-': 'changed' });
  });
});

test('a cancelled job that was never sent keeps no lock, and runs in the next apply', async () => {
  const { hub } = controller;
  const send = hub.send.bind(hub);
  const unsent = Promise.withResolvers<void>();
  hub.send = (host, message) => {
    if (!('assignment' in message) || !message.assignment.includes('/job/')) return send(host, message);
    unsent.resolve();
    return false;
  };
  const run = await started('jobs');
  await unsent.promise;
  await cancel(run);
  expect((await controller.finished(run)).at(-1)).toMatchObject({ outcome: 'cancelled' });
  expect(await heldLocks(controller.database)).toEqual([]);
  hub.send = send;
  expect((await applied('jobs')).at(-1)).toMatchObject({ outcome: 'changed' });
});
