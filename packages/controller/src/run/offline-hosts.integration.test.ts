import type { HostName, RunId } from '@rolecall/protocol';
import { updateHosts } from '../store/testing/for-tests.ts';
import { bedForEach } from '../testing/bed.ts';
import { all, HOSTS, outcomes, PACE, until } from '../testing/controller.ts';

const bed = bedForEach();

const [b, d] = ['b', 'd'] as HostName[] as [HostName, HostName];
const open = (timeouts = PACE.patience): Promise<void> => bed.begin({ pace: { ...PACE, patience: timeouts } });
const phaseOf = async (run: RunId, id: string) =>
  (await bed.controller.runs.logOf(run)).state.instances.get(id as never)?.phase;
const applied = async () => bed.controller.finished(await bed.controller.apply(await bed.controller.plan()));

test('reports a host that is offline at the start of a run, and its reconnection', async () => {
  await open();
  const plan = await bed.controller.plan();
  bed.controller.hub.unlink(b);
  const run = await bed.controller.apply(plan);
  await until(async () => (await phaseOf(run, 'store@b')) === 'working', 'work for b');
  await bed.controller.hub.link(b);
  const connectionEvents = all(await bed.controller.finished(run), 'linked').map(({ host, linked }) => [host, linked]);
  expect(connectionEvents).toEqual([
    [b, false],
    [b, true],
  ]);
});

describe('a host that disconnects during a run', () => {
  test.each([
    ['before its assignment was delivered', true],
    ['while it works', false],
  ])('is waited for if it reconnects (%s)', async (_, lost) => {
    await open();
    const agent = bed.agent(b);
    const release = agent.hold();
    const plan = await bed.controller.plan();
    const run = await bed.controller.apply(plan);
    if (lost) bed.controller.hub.unlink(b);
    await until(async () => (await phaseOf(run, 'store@b')) === 'working', 'work for b');
    if (!lost) await until(() => agent.firstUnacknowledged === 2, 'its acceptance');
    bed.controller.hub.unlink(b);
    release();
    await agent.idle();
    await new Promise((resolve) => setTimeout(resolve, 100));
    await bed.controller.hub.link(b);
    const events = await bed.controller.finished(run);
    expect(new Set(Object.values(outcomes(events)))).toEqual(new Set(['changed']));
    expect(all(events, 'linked').map(({ host, linked }) => [host, linked])).toContainEqual([b, true]);
    expect(new Set(agent.executed).size).toBe(agent.executed.length);
  });

  test('ends as unreachable if it stays offline, and its dependents are skipped', async () => {
    await open({ othersMs: 300, lastMs: 300 });
    bed.agent(b).hold();
    const run = await bed.controller.apply(await bed.controller.plan());
    await until(async () => (await phaseOf(run, 'store@b')) === 'working', 'work for b');
    bed.controller.hub.unlink(b);
    const events = await bed.controller.finished(run);
    expect(events.at(-1)).toMatchObject({ outcome: 'unreachable' });
    expect(outcomes(events)).toMatchObject({ 'store@b': 'unreachable', 'lone@d': 'changed', 'web@a': 'skipped' });
    const { fault } = all(events, 'ended').find(({ instance }) => instance === 'store@b') ?? { fault: null };
    expect(fault?.message).toContain('b is offline');
  });

  test('gets a shorter timeout when only offline hosts remain', async () => {
    await open({ othersMs: 60_000, lastMs: 300 });
    bed.agent(d).hold();
    const run = await bed.controller.apply(await bed.controller.plan());
    await until(async () => (await phaseOf(run, 'lone@d')) === 'working', 'work for d');
    bed.controller.hub.unlink(d);
    expect(outcomes(await bed.controller.finished(run))).toMatchObject({
      'store@a': 'changed',
      'web@a': 'changed',
      'lone@d': 'unreachable',
      'web@d': 'unreachable',
    });
  });

  test('times out from the disconnect, not from controller start, while its connection is closing', async () => {
    await open({ othersMs: 300, lastMs: 300 });
    await new Promise((resolve) => setTimeout(resolve, 400));
    const release = bed.agent(b).hold();
    const run = await bed.controller.apply(await bed.controller.plan());
    await until(async () => (await phaseOf(run, 'store@b')) === 'working', 'work for b');
    const { hub, runs } = bed.controller;
    const isLinked = hub.isLinked.bind(hub);
    hub.isLinked = (host) => host !== b && isLinked(host);
    (await runs.logOf(run)).changed.raise();
    await new Promise((resolve) => setTimeout(resolve, 50));
    hub.isLinked = isLinked;
    hub.unlink(b);
    release();
    await hub.link(b);
    expect(outcomes(await bed.controller.finished(run))).toMatchObject({ 'store@b': 'changed', 'web@a': 'changed' });
  });

  test('does not block its dependents if it had no changes', async () => {
    await open({ othersMs: 300, lastMs: 300 });
    await applied();
    bed.agent('a').alter('file:/etc/web');
    const plan = await bed.controller.plan();
    bed.agent(b).hold();
    const run = await bed.controller.apply(plan);
    await until(async () => (await phaseOf(run, 'store@b')) === 'working', 'work for b');
    bed.controller.hub.unlink(b);
    expect(outcomes(await bed.controller.finished(run))).toMatchObject({
      'store@b': 'unreachable',
      'web@a': 'changed',
    });
  });
});

describe('a cluster member that disconnects after its own work is done', () => {
  /** Restarts the store on c and then a. Host b disconnects while c is working, and c succeeds. */
  async function disconnectB(timeouts = PACE.patience): Promise<RunId> {
    await open(timeouts);
    await applied();
    for (const host of ['a', 'c']) bed.agent(host).alter('service:store');
    const release = bed.agent('c').hold();
    const run = await bed.controller.apply(await bed.controller.plan());
    await until(
      async () => (await phaseOf(run, 'store@b')) === 'ended' && (await isDown(run, 'store@c')),
      'work for c',
    );
    bed.controller.hub.unlink(b);
    release?.();
    await until(async () => (await phaseOf(run, 'store@c')) === 'ended', 'the end of c');
    return run;
  }
  const isDown = async (run: RunId, id: string) => ['draining', 'working'].includes((await phaseOf(run, id)) ?? '');
  const restarted = (host: string) =>
    bed.agent(host).executed.filter((id) => id.includes('store@') && id.includes('/converge/')).length;

  test('blocks other members from being taken down until it reconnects', async () => {
    const run = await disconnectB();
    await new Promise((resolve) => setTimeout(resolve, 300));
    expect([await phaseOf(run, 'store@a'), restarted('a')]).toEqual(['waiting', 1]);
    await bed.controller.hub.link(b);
    expect(outcomes(await bed.controller.finished(run))).toMatchObject({ 'store@c': 'changed', 'store@a': 'changed' });
  });

  test('causes the remaining members to be skipped with a reason if it stays offline', async () => {
    const run = await disconnectB({ othersMs: 300, lastMs: 300 });
    const events = await bed.controller.finished(run);
    expect(outcomes(events)).toMatchObject({ 'store@b': 'ok', 'store@c': 'changed', 'store@a': 'skipped' });
    expect(all(events, 'ended').find(({ instance }) => instance === 'store@a')?.fault).toMatchObject({
      code: 'too_many_down',
      message: expect.stringContaining('store@b is offline'),
    });
    expect(restarted('a')).toBe(1);
  });
});

describe('a host that disconnects before passing its health check', () => {
  /** Starts a run in which the store on b fails its health check, then disconnects b. */
  async function proving(timeouts: { readonly othersMs: number; readonly lastMs: number }): Promise<RunId> {
    await bed.begin({ pace: { ...PACE, patience: timeouts, proofMs: 2_500 } });
    bed.agent(b).behaviour.answer = (ask) =>
      ask.ask === 'tcp' ? { is: 'absent', reason: 'nothing listens' } : { is: 'value', value: {} };
    const run = await bed.controller.apply(await bed.controller.plan());
    await until(async () => (await phaseOf(run, 'store@b')) === 'proving', 'the proof of b');
    bed.controller.hub.unlink(b);
    return run;
  }

  test('ends as unreachable, not failed', async () => {
    const run = await proving({ othersMs: 1_000, lastMs: 1_000 });
    const events = await bed.controller.finished(run);
    expect(outcomes(events)).toMatchObject({ 'store@b': 'unreachable', 'web@a': 'skipped' });
  });

  test('is probed again on reconnecting, even after the health check timeout', async () => {
    const run = await proving({ othersMs: 30_000, lastMs: 30_000 });
    await new Promise((resolve) => setTimeout(resolve, 3_000));
    bed.agent(b).behaviour.answer = () => ({ is: 'value', value: { connectMs: 1 } });
    await bed.controller.hub.link(b);
    expect(outcomes(await bed.controller.finished(run))).toMatchObject({ 'store@b': 'changed', 'web@a': 'changed' });
  });
});

describe('a member that was offline before the run', () => {
  const webOfA = () => bed.agent('a').alter('file:/etc/web');

  test('does not block its dependents if its catalog is unchanged', async () => {
    await open({ othersMs: 300, lastMs: 300 });
    await applied();
    webOfA();
    bed.controller.hub.unlink(b);
    expect(outcomes(await applied())).toMatchObject({ 'store@b': 'unreachable', 'web@a': 'changed' });
  });

  test('blocks its dependents if its catalog has changed', async () => {
    await open({ othersMs: 300, lastMs: 300 });
    await applied();
    webOfA();
    bed.controller.hub.unlink(b);
    await bed.controller.database.run(`UPDATE applied SET catalog = ? WHERE instance = 'store@b'`, 'c'.repeat(64));
    expect(outcomes(await applied())).toMatchObject({ 'store@b': 'unreachable', 'web@a': 'skipped' });
  });

  test('provides its last applied outputs, even if its address has changed', async () => {
    await open({ othersMs: 300, lastMs: 300 });
    await applied();
    bed.controller.hub.unlink(b);
    await updateHosts(bed.controller.database, `UPDATE host SET address = '10.0.0.99' WHERE name = 'b'`);
    const planned = all(await bed.controller.finished(await bed.controller.plan()), 'planned');
    expect(planned.find(({ instance }) => instance === 'web@d')).toMatchObject({ outcome: 'ok' });
    await bed.controller.hub.link(b);
    const later = all(await bed.controller.finished(await bed.controller.plan()), 'planned');
    expect(later.find(({ instance }) => instance === 'web@d')).toMatchObject({ outcome: 'changed' });
  });

  test('blocks other members of a formed cluster from being taken down', async () => {
    await open({ othersMs: 300, lastMs: 300 });
    await applied();
    bed.controller.hub.unlink(b);
    for (const agent of bed.agents.values()) agent.alter('service:store');
    const before = bed.agent('c').executed.length;
    const events = await applied();
    expect(outcomes(events)).toMatchObject({ 'store@a': 'skipped', 'store@b': 'unreachable', 'store@c': 'skipped' });
    expect(bed.agent('c').executed).toHaveLength(before ?? -1);
  });
});

describe('work for an offline host', () => {
  const cancel = async (run: RunId) =>
    (await bed.controller.runs.logOf(run)).append({ event: 'cancelling', operator: 'ann' });
  const endOf = async (run: RunId, id = 'lone@d') =>
    all(await bed.controller.finished(run), 'ended').find(({ instance }) => instance === id);

  async function assigned(disconnect = () => bed.controller.hub.unlink(d)): Promise<RunId> {
    const plan = await bed.controller.plan();
    disconnect();
    const run = await bed.controller.apply(plan);
    await until(async () => (await phaseOf(run, 'lone@d')) === 'working', 'work for d');
    return run;
  }

  test('is cancelled without waiting for the host', async () => {
    const run = await assigned();
    await cancel(run);
    expect(await endOf(run)).toMatchObject({ outcome: 'cancelled' });
  });

  test('stays cancelled if the controller restarted after assigning it', async () => {
    const run = await assigned();
    await bed.end();
    await bed.open({ linked: HOSTS.filter((host) => host !== d) });
    await cancel(run);
    await bed.controller.hub.link(d);
    expect(await endOf(run)).toMatchObject({ outcome: 'cancelled' });
    expect(bed.agent(d).executed).toEqual([]);
  });

  test('is withdrawn if it was lost on the way, as it is when a relay fails', async () => {
    const run = await assigned(() => {
      bed.agent(d).apply = async () => {};
    });
    await cancel(run);
    expect(await endOf(run)).toMatchObject({ outcome: 'cancelled' });
  });

  test('finishes despite one cancellation if the host had accepted it', async () => {
    const release = bed.agent(d).hold();
    const run = await assigned(() => {});
    await until(() => bed.agent(d).lastSeq > 0, 'its acceptance');
    bed.controller.hub.unlink(d);
    await cancel(run);
    await bed.controller.hub.link(d);
    release();
    expect(await endOf(run)).toMatchObject({ outcome: 'changed' });
  });

  test('is reported as never sent, or as possibly received, when the run gives up', async () => {
    await open({ othersMs: 300, lastMs: 300 });
    const plan = await bed.controller.plan();
    bed.controller.hub.unlink(d);
    bed.agent(b).apply = async () => bed.controller.hub.unlink(b);
    const run = await bed.controller.apply(plan);
    expect((await endOf(run))?.fault?.hint).toContain('never sent, and will not run');
    expect((await endOf(run, 'store@b'))?.fault?.hint).toContain('may have reached the host');
  });
});
