import type { HostName, Input, RunEvent, Sha256 } from '@rolecall/protocol';
import { NO_BUNDLE } from '@rolecall/protocol/id-parts';
import { bedForEach } from '../testing/bed.ts';
import { all, contentOf, outcomes, PACE } from '../testing/controller.ts';

type Request = Partial<Input<'runs.start'>>;

const bed = bedForEach({ pace: { ...PACE, patience: { othersMs: 50, lastMs: 50 }, proofMs: 300 } });
const MEMBERS = ['a', 'b', 'c'];

let sites: { readonly first: Uint8Array; readonly next: Uint8Array };
let first: Sha256;
let next: Sha256;
/** The port on which each relay listens; missing if it is down. */
let listening: Map<string, number>;
/** The port on which a relay comes up when it is restarted; undefined for a change that breaks it. */
let portAfterRestart: number | undefined;
let restarted: string[];

const planEvents = async (request: Request) => bed.controller.finished(await bed.controller.plan(request));
const apply = async (request: Request) =>
  bed.controller.finished(await bed.controller.apply(await bed.controller.plan(request)));
const faultOf = (events: readonly RunEvent[], id: string) =>
  all(events, 'ended').find(({ instance }) => instance === id)?.fault;

beforeAll(async () => {
  sites = { first: await contentOf('relays'), next: await contentOf('relays-next') };
});

beforeEach(async () => {
  first = await bed.controller.services.blobs.put(sites.first);
  next = await bed.controller.services.blobs.put(sites.next);
  [listening, portAfterRestart, restarted] = [new Map(), 1, []];
  for (const host of MEMBERS) {
    const { behaviour } = bed.agent(host);
    behaviour.answer = (ask) =>
      ask.ask !== 'tcp' || listening.get(host) === ask.port
        ? { is: 'value', value: { connectMs: 1 } }
        : { is: 'absent', reason: 'connection refused' };
    behaviour.changed = ({ kind }) => {
      if (kind !== 'service') return;
      restarted.push(host);
      if (portAfterRestart === undefined) listening.delete(host);
      else listening.set(host, portAfterRestart);
    };
  }
  await apply({ bundle: first });
  [portAfterRestart, restarted] = [2, []];
});

describe.each([
  ['offline', () => bed.controller.hub.unlink('c' as HostName), 'relay@c is offline'],
  ['connected but not serving', () => void listening.delete('c'), 'relay@c is unhealthy (connection refused)'],
])('with a member outside --limit that is %s', (_state, takeDown, reason) => {
  beforeEach(takeDown);

  test('warns in the plan, stops no member and suggests the override', async () => {
    const notes = all(await planEvents({ bundle: next, limit: 'a,b' }), 'noted');
    expect(notes).toMatchObject([{ about: 'relay', note: expect.stringContaining(`warning: ${reason}`) }]);

    const events = await apply({ bundle: next, limit: 'a,b' });
    expect(restarted).toEqual([]);
    expect(outcomes(events)).toEqual({ 'relay@a': 'skipped', 'relay@b': 'skipped' });
    expect(faultOf(events, 'relay@a')).toEqual({
      code: 'too_many_down',
      message: `rollout of relay stopped: ${reason} (maxUnavailable: 1)`,
      hint: expect.stringContaining('--allow-downtime'),
    });
  });

  test('--allow-downtime changes the others, and is audited', async () => {
    const events = await apply({ bundle: next, limit: 'a,b', allowDowntime: true });
    expect(outcomes(events)).toEqual({ 'relay@a': 'changed', 'relay@b': 'changed' });
    expect(JSON.stringify(await bed.controller.database.all('SELECT * FROM audit'))).toContain('downtime.allow');
  });

  test('--allow-downtime still stops at the first member that the change breaks', async () => {
    portAfterRestart = undefined;
    await apply({ bundle: next, limit: 'a,b', allowDowntime: true });
    expect(restarted).toEqual(['a']);
  });

  test('decommissions the member that is down, but not a healthy one', async () => {
    const request = { is: 'recipe', recipe: 'decommission', use: 'relay', to: null, given: {}, ticket: null };
    const intent = (host: string) => ({ ...request, host, former: 'none' }) as Input<'runs.start'>['intent'];
    const [refused] = all(await planEvents({ bundle: first, intent: intent('a') }), 'finished');
    expect(refused).toMatchObject({ outcome: 'failed', fault: { message: expect.stringContaining(reason) } });

    await bed.controller.hub.link('c' as HostName);
    listening.delete('c');
    expect(outcomes(await apply({ bundle: first, intent: intent('c') }))).toMatchObject({ 'relay@c': 'removed' });
  });

  test('does not patch another member', async () => {
    const intent = { is: 'patch', only: 'all', reboot: 'never', atOnce: 1, maxFailed: 1, ticket: null } as const;
    const events = await apply({ bundle: NO_BUNDLE, intent, limit: 'a' });
    expect(faultOf(events, 'system-packages@a')?.message).toContain(reason);
    expect(all(events, 'assigned')).toEqual([]);
  });

  test('destroy still removes the others', async () => {
    const events = await apply({ bundle: first, intent: { is: 'destroy' }, limit: 'a,b' });
    expect(outcomes(events)).toEqual({ 'relay@a': 'removed', 'relay@b': 'removed' });
  });
});

test('rolls through healthy members one at a time even if the probe changed', async () => {
  const events = await apply({ bundle: next });
  const steps = events.flatMap((event) =>
    event.event === 'assigned' || event.event === 'ended' ? event.instance : [],
  );
  expect(steps).toEqual(MEMBERS.flatMap((host) => Array(3).fill(`relay@${host}`)));
  expect(outcomes(events)).toEqual({ 'relay@a': 'changed', 'relay@b': 'changed', 'relay@c': 'changed' });
});

test('an offline member inside the run counts without a cluster probe', async () => {
  bed.controller.hub.unlink('c' as HostName);
  const events = await apply({ bundle: next });
  expect(outcomes(events)).toEqual({ 'relay@a': 'skipped', 'relay@b': 'skipped', 'relay@c': 'unreachable' });
});

test('a member that goes down after the plan was made stops the apply', async () => {
  const plan = await bed.controller.plan({ bundle: next, limit: 'a' });
  listening.delete('b');
  await bed.controller.finished(await bed.controller.apply(plan));
  expect(restarted).toEqual([]);
});

test('a member that goes down during the rollout keeps the healthy ones from being stopped', async () => {
  const { behaviour } = bed.agent('a');
  behaviour.pause = async () => void listening.delete('c');
  expect(outcomes(await apply({ bundle: next }))).toMatchObject({ 'relay@a': 'changed', 'relay@b': 'skipped' });
  expect(restarted).not.toContain('b');
});

test('the rollout continues when the member recovers in time', async () => {
  await bed.controller.close();
  const controller = await bed.open({ pace: PACE });
  listening.delete('c');
  const run = await controller.apply(await controller.plan({ bundle: next, limit: 'a' }));
  setTimeout(() => listening.set('c', 1), 1_000);
  expect(outcomes(await controller.finished(run))).toEqual({ 'relay@a': 'changed' });
});

test('repairs a member that is down first, regardless of the order', async () => {
  listening.delete('c');
  const events = await apply({ bundle: next });
  expect(restarted).toEqual(['c', 'a', 'b']);
  expect(all(events, 'finished')[0]?.outcome).toBe('changed');
});

test('a cluster that is completely down is repaired, even if its probes need a quorum', async () => {
  listening.clear();
  for (const host of MEMBERS) {
    const { answer } = bed.agent(host).behaviour;
    bed.agent(host).behaviour.answer = (ask) =>
      ask.ask === 'tcp' && listening.size < 2 ? { is: 'absent', reason: 'no quorum' } : answer(ask);
  }
  expect(outcomes(await apply({ bundle: next }))).toEqual({
    'relay@a': 'changed',
    'relay@b': 'changed',
    'relay@c': 'changed',
  });
});

test('stops a breaking change after one member, even when reapplied or resumed', async () => {
  portAfterRestart = undefined;
  const [created] = all(await apply({ bundle: next }), 'created');
  const again = await apply({ bundle: next });
  await apply({ bundle: next, resumes: created?.run ?? null });
  expect(restarted).toEqual(['a']);
  expect(outcomes(again)).toEqual({ 'relay@a': 'failed', 'relay@b': 'skipped', 'relay@c': 'skipped' });

  portAfterRestart = 1;
  expect(all(await apply({ bundle: first }), 'finished')[0]?.outcome).toBe('changed');
  expect([...listening.values()]).toEqual([1, 1, 1]);
});

test('checks availability in a rollback', async () => {
  const [created] = all(await apply({ bundle: next, limit: 'a' }), 'created');
  listening.delete('c');
  const events = await apply({ bundle: next, intent: { is: 'undo', run: created?.run as never } });
  expect(outcomes(events)).toEqual({ 'relay@a': 'skipped' });
});
