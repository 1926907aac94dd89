import type { AssignmentId, RunId } from '@rolecall/protocol';
import { runHandlers } from '../api/runs/handlers.ts';
import { eventsOf } from '../store/runs/runs.ts';
import { bedForEach } from '../testing/bed.ts';
import { all, outcomes, PACE, until } from '../testing/controller.ts';

const bed = bedForEach();

const agent = (host: string) => bed.agent(host);
const phaseOf = async (run: RunId, id: string) =>
  (await bed.controller.runs.logOf(run)).state.instances.get(id as never)?.phase;
const broken = () => ({ code: 'command_failed', message: 'no such package' }) as const;
const instancesOf = (assignments: readonly AssignmentId[]) => assignments.map((assignment) => assignment.split('/')[1]);
const cancel = (run: RunId) =>
  runHandlers(bed.controller.services, bed.controller.runs)['runs.cancel']({ run }, { operator: 'ann' } as never);

describe('a failure', () => {
  test('skips dependents and lets everything else continue', async () => {
    agent('c').behaviour.fault = broken;
    const events = await bed.controller.finished(await bed.controller.apply(await bed.controller.plan()));
    expect(events.at(-1)).toMatchObject({ event: 'finished', outcome: 'failed', fault: null });
    expect(outcomes(events)).toEqual({
      'store@b': 'changed',
      'store@c': 'failed',
      'store@a': 'skipped',
      'web@a': 'skipped',
      'web@d': 'skipped',
      'lone@d': 'changed',
    });
    const faults = new Map(all(events, 'ended').map(({ instance, fault }) => [instance as string, fault]));
    expect(faults.get('store@c')).toEqual(broken());
    expect(faults.get('web@a')?.message).toMatch(
      /dependency store@c has status failed|dependency store@a has status skipped/,
    );
  });

  test('still undrains a drained member', async () => {
    for (const host of ['a', 'b', 'c']) agent(host).bring('service:store');
    agent('b').behaviour.fault = (assignment) => (assignment.includes('/converge/') ? broken() : undefined);
    const events = await bed.controller.finished(await bed.controller.apply(await bed.controller.plan()));
    expect(agent('b').executed.map((assignment) => assignment.split('/')[2])).toEqual(['drain', 'converge', 'undrain']);
    expect(outcomes(events)).toMatchObject({ 'store@b': 'failed' });
  });

  test('can be resumed, skipping the finished instances', async () => {
    agent('c').behaviour.fault = broken;
    const failed = await bed.controller.apply(await bed.controller.plan());
    await bed.controller.finished(failed);
    agent('c').behaviour.fault = () => undefined;
    const [before, done] = [agent('b').executed.length, agent('d').executed.length];
    const events = await bed.controller.finished(
      await bed.controller.apply(await bed.controller.plan({ resumes: failed })),
    );
    expect(outcomes(events)).toEqual({
      'store@c': 'changed',
      'store@a': 'changed',
      'web@a': 'changed',
      'web@d': 'changed',
    });
    expect(agent('b').executed).toHaveLength(before);
    expect(instancesOf(agent('d').executed.slice(done))).toEqual(['web@d']);
  });
});

describe('resuming rejects', () => {
  const resuming = (resumes: RunId) => bed.controller.plan({ resumes });

  test('a run that does not exist', async () => {
    await expect(resuming('20260101-000000-none0' as RunId)).rejects.toThrow('run 20260101-000000-none0 not found');
  });

  test('a plan', async () => {
    await expect(resuming(await bed.controller.plan())).rejects.toThrow('is a plan, so there is nothing to resume');
  });

  test('a run that is still in progress', async () => {
    const release = agent('b').hold();
    const run = await bed.controller.apply(await bed.controller.plan());
    await expect(resuming(run)).rejects.toThrow(`run ${run} has not finished yet`);
    release();
    await bed.controller.finished(run);
  });

  test('a run with nothing left to do, including a chain of resumed runs', async () => {
    agent('c').behaviour.fault = broken;
    const failed = await bed.controller.apply(await bed.controller.plan());
    await bed.controller.finished(failed);
    agent('c').behaviour.fault = () => undefined;
    const run = await bed.controller.apply(await bed.controller.plan({ resumes: failed }));
    await bed.controller.finished(run);
    await expect(resuming(run)).rejects.toThrow(`nothing to resume: run ${run} completed`);
  });

  test('a run of another site', async () => {
    const run = await bed.controller.apply(await bed.controller.plan());
    await bed.controller.finished(run);
    const created = `UPDATE run_event SET body = replace(body, '"site":"fleet"', '"site":"other"') WHERE run = ?`;
    await bed.controller.database.run(created, run);
    await expect(resuming(run)).rejects.toThrow(`run ${run} belongs to site other, not fleet`);
  });
});

describe('a waiting instance', () => {
  test('has its reason in the run log and in `why`', async () => {
    await bed.begin({ pace: { ...PACE, momentMs: 20 } });
    const release = agent('b').hold();
    const run = await bed.controller.apply(await bed.controller.plan());
    const held = async () =>
      (await eventsOf(bed.controller.database, run)).flatMap(({ body }) => (body.event === 'held' ? [body] : []));
    await until(async () => (await held()).some(({ instance }) => instance === 'web@a'), 'a reason');
    expect((await held()).find(({ instance }) => instance === 'store@c')?.holds).toEqual([
      { gate: 'order', reason: 'store@b is down or being changed (maxUnavailable: 1)' },
    ]);
    const why = runHandlers(bed.controller.services, bed.controller.runs).why;
    const { reasons } = await why({ instance: 'store@c' as never, run }, { operator: 'ann' } as never);
    expect(reasons).toEqual(['store@b is down or being changed (maxUnavailable: 1) (gate order)']);
    release();
    await bed.controller.finished(run);
  });
});

describe('cancelling a run', () => {
  test('lets started work finish and starts nothing new', async () => {
    const release = agent('b').hold();
    const run = await bed.controller.apply(await bed.controller.plan());
    await until(async () => (await phaseOf(run, 'store@b')) === 'working', 'work for b');
    expect(await cancel(run)).toEqual({ cancelling: true });
    await until(async () => (await phaseOf(run, 'store@c')) === 'ended', 'the end of those that wait');
    release();
    const events = await bed.controller.finished(run);
    expect(events.at(-1)).toMatchObject({ outcome: 'cancelled' });
    expect(outcomes(events)).toMatchObject({ 'store@b': 'changed', 'store@c': 'cancelled', 'web@a': 'cancelled' });
    expect(await cancel(run)).toEqual({ cancelling: false });
  });

  test('aborts started work on the second request', async () => {
    agent('b').hold();
    const run = await bed.controller.apply(await bed.controller.plan());
    await until(async () => (await phaseOf(run, 'store@b')) === 'working', 'work for b');
    await cancel(run);
    await cancel(run);
    const events = await bed.controller.finished(run);
    expect(outcomes(events)).toMatchObject({ 'store@b': 'cancelled', 'store@c': 'cancelled' });
    expect(agent('b').executed).toEqual([]);
  });

  test('still undrains a drained member after the second request', async () => {
    for (const host of ['a', 'b', 'c']) agent(host).bring('service:store');
    const pause = Promise.withResolvers<void>();
    agent('b').behaviour.pause = (assignment) =>
      assignment.includes('/drain/') ? Promise.resolve() : assignment.includes('/undrain/') ? slow() : pause.promise;
    const run = await bed.controller.apply(await bed.controller.plan());
    await until(
      async () => agent('b').executed.length === 1 && (await phaseOf(run, 'store@b')) === 'working',
      'b to be drained',
    );
    await cancel(run);
    await cancel(run);
    const events = await bed.controller.finished(run);
    expect(agent('b').executed.map((assignment) => assignment.split('/')[2])).toEqual(['drain', 'undrain']);
    expect(outcomes(events)).toMatchObject({ 'store@b': 'cancelled' });
  });

  test('aborts health checks on the second request', async () => {
    // Only the abort can end a health check with this timeout.
    await bed.begin({ pace: { ...PACE, proofMs: 3_600_000 } });
    agent('b').behaviour.answer = (ask) =>
      ask.ask === 'tcp' ? { is: 'absent', reason: 'nothing listens' } : { is: 'value', value: {} };
    const run = await bed.controller.apply(await bed.controller.plan());
    await until(async () => (await phaseOf(run, 'store@b')) === 'proving', 'the proof of b');
    await cancel(run);
    await cancel(run);
    const events = await bed.controller.finished(run);
    expect(outcomes(events)).toMatchObject({ 'store@b': 'cancelled', 'store@c': 'cancelled' });
    expect(events.at(-1)).toMatchObject({ outcome: 'cancelled' });
  });

  const slow = () => new Promise<void>((resolve) => setTimeout(resolve, 200));
});
