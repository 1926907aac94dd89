import type { HostName, RunEvent, RunId } from '@rolecall/protocol';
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
import { answerFileProbe, jobsOn } from '../testing/fake-files.ts';

let world: World;
let bundle: Uint8Array;
let agents: ReadonlyMap<HostName, FakeAgent>;
let controller: TestController;
let file: string;
/** File contents on every host. */
let files: Record<string, string>;

beforeAll(async () => {
  world = await makeWorld();
  bundle = await contentOf('jobs');
});
afterAll(() => world?.close());
beforeEach(async () => {
  agents = makeAgents();
  files = { '/key': '1', '/data': 'not yet', '/bucket': 'there' };
  for (const agent of agents.values()) {
    agent.prints = 'secret-token\n';
    agent.behaviour.answer = (ask) => answerFileProbe(files, ask);
    agent.behaviour.fault = (assignment) => {
      if (assignment.includes('.data@')) files['/data'] = 'done';
      if (assignment.includes('.bucket@')) files['/bucket'] = 'there';
      return undefined;
    };
  }
  file = world.fresh();
  controller = await open();
});
afterEach(() => controller?.close());

const a = 'a' as HostName;
const open = (patience = PACE.patience) =>
  openController(world, file, agents, { pace: { patience, proofMs: 300, momentMs: 60_000 } });
const planned = async (): Promise<RunId> => controller.plan({ bundle: await controller.services.blobs.put(bundle) });
const started = async (): Promise<RunId> => controller.apply(await planned());
const applied = async (): Promise<readonly RunEvent[]> => controller.finished(await started());
const locksHeld = async () => (await heldLocks(controller.database)).map(({ name }) => name);
const phaseOf = async (run: RunId, id: string) =>
  (await controller.runs.logOf(run)).state.instances.get(id as never)?.phase;
const states = async () =>
  Object.fromEntries((await jobRecords(controller.database)).map(({ job, state }) => [job, state]));

test('a job that needs all members fails under --limit if it is due, and runs without the limit', async () => {
  const limited = async () => controller.plan({ bundle: await controller.services.blobs.put(bundle), limit: 'a' });
  const applyLimited = async () => outcomes(await controller.finished(await controller.apply(await limited())));
  await applied();
  expect(await applyLimited()).toMatchObject({ 'db.bucket@-': 'ok' });

  files['/bucket'] = 'missing';
  expect(all(await controller.finished(await limited()), 'planned').flatMap(({ warnings }) => warnings)).toMatchObject([
    {
      sentence: 'job db.bucket needs all members, but --limit excludes b, c, so it fails unless it finds nothing to do',
    },
  ]);
  expect([await applyLimited(), files['/bucket']]).toMatchObject([{ 'db.bucket@-': 'failed' }, 'missing']);
  expect([outcomes(await applied()), files['/bucket']]).toMatchObject([{ 'db.bucket@-': 'changed' }, 'there']);
});

describe('jobs of a cluster', () => {
  test('run once, in order, on one member, after all members and before their dependents', async () => {
    const events = await applied();
    expect(outcomes(events)).toMatchObject({
      'db.schema@-': 'changed',
      'db.data@-': 'changed',
      'db.token@-': 'changed',
      'db.bucket@-': 'ok',
      'late@d': 'changed',
    });
    expect(jobsOn(agents)).toEqual(['db.schema@a', 'db.data@a', 'db.token@a']);
    const order = all(events, 'ended').map(({ instance }) => instance as string);
    for (const member of ['db@a', 'db@b', 'db@c'])
      expect(order.indexOf(member)).toBeLessThan(order.indexOf('db.schema@-'));
    expect(order.indexOf('db.schema@-')).toBeLessThan(order.indexOf('db.data@-'));
    expect(order.indexOf('late@d')).toBeGreaterThan(order.indexOf('db.token@-'));
    expect(await heldLocks(controller.database)).toEqual([]);
    // A passing probe has a reason only if it is a warning.
    expect(all(events, 'probed').filter(({ holds, why }) => holds && why !== '')).toEqual([]);
  });

  test('provide outputs within the same run, and do not rerun with the same key', async () => {
    expect(outcomes(await applied())).toMatchObject({ 'db.token@-': 'changed', 'web@d': 'changed' });
    const again = await applied();
    expect(outcomes(again)).toMatchObject({
      'db.schema@-': 'ok',
      'db.data@-': 'ok',
      'db.token@-': 'ok',
      'web@d': 'ok',
    });
    expect(jobsOn(agents)).toHaveLength(3);
    expect(all(again, 'assigned')).toEqual([]);
    const third = await planned();
    expect((await controller.runs.logOf(third)).state.finished?.outcome).toBe('ok');
  });

  test('rerun when the key changes, and the plan shows both keys', async () => {
    await applied();
    files['/key'] = '2';
    const plan = await planned();
    const change = (await controller.runs.logOf(plan)).state.instances.get('db.schema@-' as never)?.planned?.changes[0];
    expect(change).toMatchObject({ action: 'run', differences: [{ property: 'key', from: '1', to: '2' }] });
    await controller.finished(await controller.apply(plan));
    expect(jobsOn(agents)).toEqual(['db.schema@a', 'db.data@a', 'db.token@a', 'db.schema@a']);
  });

  test('block later jobs and dependents if they fail, and are retried by the next apply', async () => {
    const { fault } = (agents.get(a) as FakeAgent).behaviour;
    for (const agent of agents.values())
      agent.behaviour.fault = (id) => (id.includes('.schema@') ? { code: 'command_failed', message: 'no' } : undefined);
    const events = await applied();
    expect(outcomes(events)).toMatchObject({
      'db.schema@-': 'failed',
      'db.data@-': 'skipped',
      'late@d': 'skipped',
      'db.bucket@-': 'ok',
    });
    for (const agent of agents.values()) agent.behaviour.fault = fault;
    expect(outcomes(await applied())).toMatchObject({ 'db.schema@-': 'changed', 'db.data@-': 'changed' });
  });

  test('fail if their done-probe does not pass afterwards', async () => {
    for (const agent of agents.values()) agent.behaviour.fault = () => undefined;
    const events = await applied();
    expect(outcomes(events)).toMatchObject({ 'db.schema@-': 'changed', 'db.data@-': 'failed' });
    expect(all(events, 'ended').find(({ instance }) => instance === 'db.data@-')?.fault?.message).toContain(
      'it says not yet',
    );
  });

  test('move to another member if the first is offline before they start', async () => {
    await applied();
    files['/key'] = '2';
    await controller.close();
    controller = await open({ othersMs: 200, lastMs: 200 });
    controller.hub.unlink(a);
    await applied();
    expect(jobsOn(agents).at(-1)).toBe('db.schema@b');
  });
});

describe('a check', () => {
  test('runs in any apply in which its probe fails', async () => {
    await applied();
    files['/bucket'] = 'gone';
    expect(outcomes(await applied())).toMatchObject({ 'db.bucket@-': 'changed' });
    expect(jobsOn(agents).at(-1)).toBe('db.bucket@a');
    expect(outcomes(await applied())).toMatchObject({ 'db.bucket@-': 'ok' });
  });

  test('fails and releases its lock if interrupted, and is retried by the next apply', async () => {
    files['/bucket'] = 'gone';
    const { fault } = (agents.get(a) as FakeAgent).behaviour;
    const cut = { code: 'interrupted', message: 'it was interrupted, outcome unknown' } as const;
    for (const agent of agents.values()) agent.behaviour.fault = (id) => (id.includes('.bucket@') ? cut : fault(id));
    expect(outcomes(await applied())).toMatchObject({ 'db.bucket@-': 'failed', 'db.schema@-': 'changed' });
    expect([await locksHeld(), (await states()).bucket]).toEqual([[], 'failed']);
    for (const agent of agents.values()) agent.behaviour.fault = fault;
    expect(outcomes(await applied())).toMatchObject({ 'db.bucket@-': 'changed' });
  });
});

describe('a job whose host disconnects while it runs', () => {
  test('ends as unknown and keeps its locks, until the next apply learns its result', async () => {
    await controller.close();
    controller = await open({ othersMs: 200, lastMs: 200 });
    const agent = agents.get(a) as FakeAgent;
    const done = Promise.withResolvers<void>();
    agent.behaviour.pause = (id) => (id.includes('.schema@') ? done.promise : Promise.resolve());
    const run = await started();
    await until(
      async () => (await jobRecords(controller.database)).some(({ accepted }) => accepted),
      'schema taken on',
    );
    controller.hub.unlink(a);
    expect(outcomes(await controller.finished(run))).toMatchObject({
      'db.schema@-': 'unknown',
      'db.data@-': 'skipped',
    });
    expect((await heldLocks(controller.database)).map(({ name }) => name)).toEqual(['cluster:db:schema']);
    expect(outcomes(await applied())).toMatchObject({ 'db.schema@-': 'unknown' });
    await controller.hub.link(a);
    const next = await started();
    // A host runs assignments in order, so the new one waits for the job.
    await until(async () => (await phaseOf(next, 'db@a')) === 'working', 'the next work of a');
    done.resolve();
    const events = await controller.finished(next);
    expect(outcomes(events)).toMatchObject({ 'db.schema@-': 'ok', 'db.data@-': 'changed' });
    expect(jobsOn(agents).filter((id) => id.startsWith('db.schema'))).toHaveLength(1);
    expect(await heldLocks(controller.database)).toEqual([]);
  });

  test('is assigned again if the host never received it', async () => {
    await controller.close();
    controller = await open({ othersMs: 200, lastMs: 200 });
    const run = await started();
    const { hub } = controller;
    const send = hub.send.bind(hub);
    hub.send = (host, message) => {
      if (message.type === 'apply' && message.assignment.includes('.schema@')) hub.unlink(host);
      return send(host, message);
    };
    expect(outcomes(await controller.finished(run))).toMatchObject({ 'db.schema@-': 'unreachable' });
    hub.send = send;
    await hub.link(a);
    expect(outcomes(await applied())).toMatchObject({ 'db.schema@-': 'changed' });
  });

  test('stays unknown if it was interrupted and has no done-probe', async () => {
    const cut = { code: 'interrupted', message: 'it was interrupted, outcome unknown' } as const;
    for (const agent of agents.values()) {
      agent.behaviour.fault = (id) => (id.includes('.schema@') || id.includes('.data@') ? cut : undefined);
    }
    expect(outcomes(await applied())).toMatchObject({ 'db.schema@-': 'unknown', 'db.data@-': 'skipped' });
    const next = await applied();
    expect(outcomes(next)).toMatchObject({ 'db.schema@-': 'unknown' });
    expect(all(next, 'ended').find(({ instance }) => instance === 'db.schema@-')?.fault?.hint).toContain(
      'controller jobs',
    );
    expect(jobsOn(agents).filter((id) => id.startsWith('db.schema'))).toHaveLength(1);
    expect(await states()).toMatchObject({ schema: 'interrupted' });
  });
});

describe('a lock kept for a job with an unknown result', () => {
  const cutOff = async (job: string): Promise<void> => {
    const cut = { code: 'interrupted', message: 'it was interrupted, outcome unknown' } as const;
    for (const agent of agents.values()) agent.behaviour.fault = (id) => (id.includes(`.${job}@`) ? cut : undefined);
    expect(outcomes(await applied())).toMatchObject({ [`db.${job}@-`]: 'unknown' });
  };

  test('does not block earlier jobs that are done, so the next apply settles it', async () => {
    await cutOff('data');
    for (const agent of agents.values())
      agent.behaviour.fault = (id) => {
        if (id.includes('.data@')) files['/data'] = 'done';
        return undefined;
      };
    expect(outcomes(await applied())).toMatchObject({
      'db.schema@-': 'ok',
      'db.data@-': 'changed',
      'late@d': 'changed',
    });
    expect(jobsOn(agents)).toEqual(['db.schema@a', 'db.data@a', 'db.data@a', 'db.token@a']);
    expect(await locksHeld()).toEqual([]);
  });

  test('blocks earlier jobs that need to run, with a hint on how to proceed', async () => {
    await cutOff('data');
    files['/key'] = '2';
    const next = await applied();
    expect(outcomes(next)).toMatchObject({ 'db.schema@-': 'skipped', 'db.data@-': 'skipped', 'db.bucket@-': 'ok' });
    expect(all(next, 'ended').find(({ instance }) => instance === 'db.schema@-')?.fault).toMatchObject({
      code: 'locked',
      hint: expect.stringContaining('controller jobs done db.data or controller jobs retry db.data'),
    });
  });

  test('is released once the job is found to be done, even by another member', async () => {
    await controller.close();
    controller = await open({ othersMs: 200, lastMs: 200 });
    await cutOff('data');
    expect(await locksHeld()).toEqual(['cluster:db:schema', 'host:a:heavy']);
    files['/data'] = 'done';
    controller.hub.unlink(a);
    expect(outcomes(await applied())).toMatchObject({ 'db.data@-': 'ok' });
    expect(await locksHeld()).toEqual([]);
  });
});

describe('a controller restart', () => {
  test('runs each job once and leaves no locks, whichever event it follows', async () => {
    const undisturbed = await applied();
    const bodies = undisturbed.map(({ event }) => event);
    const first = bodies.indexOf('begun') - 1;
    for (let cut = first; cut < bodies.length; cut += 5) {
      await controller.close();
      agents = makeAgents();
      files = { '/key': '1', '/data': 'not yet', '/bucket': 'there' };
      for (const agent of agents.values()) {
        agent.prints = 'secret-token\n';
        agent.behaviour.answer = (ask) => answerFileProbe(files, ask);
        agent.behaviour.fault = (id) => {
          if (id.includes('.data@')) files['/data'] = 'done';
          return undefined;
        };
      }
      file = world.fresh();
      controller = await open();
      const run = await started();
      await until(
        async () => all(await controllerEvents(run), 'ended').length > 0 && (await controllerEvents(run)).length > cut,
        `event ${cut}`,
      );
      await controller.close();
      controller = await open();
      const events = await controller.finished(run);
      expect(outcomes(events)).toEqual(outcomes(undisturbed));
      expect(jobsOn(agents)).toEqual(['db.schema@a', 'db.data@a', 'db.token@a']);
      expect(await heldLocks(controller.database)).toEqual([]);
    }
  });
});

const controllerEvents = async (run: RunId): Promise<readonly RunEvent[]> =>
  (await controller.database.all<{ body: string }>('SELECT body FROM run_event WHERE run = ? ORDER BY seq', run)).map(
    ({ body }) => JSON.parse(body) as RunEvent,
  );
