import type { HostName, InstanceId, RunEvent, RunId } from '@rolecall/protocol';
import { TOO_OLD } from '../agents/hub/agent-compatibility.ts';
import { declaredPeriods } from '../api/sites/declared-periods.ts';
import { someAsync } from '../async-arrays.ts';
import { appliedOf } from '../store/applied/applied.ts';
import { commit } from '../store/core/commit.ts';
import { recordHostConnection } from '../store/hosts/hosts.ts';
import { instanceFailures } from '../store/instances/instance-failures.ts';
import { unaddressedNotices } from '../store/runs/run-results.ts';
import { createdOf, findRun, openRuns } from '../store/runs/runs.ts';
import { all, HOSTS, onCommit, outcomes, until } from '../testing/controller.ts';
import { crashLoopOn, OPERATOR, rolloutBed, stepsOf } from '../testing/rollout-bed.ts';
import { Versions } from '../testing/versions.ts';

const bed = rolloutBed();

const SOAK = { canary: 1, batch: [2], soakMs: 60_000 };
const ROLLBACK = { ...SOAK, onFailure: 'rollback' } as const;

const endOf = (events: readonly RunEvent[]) => all(events, 'finished')[0];
const faultOn = (events: readonly RunEvent[], host: string) =>
  all(events, 'ended').find(({ instance }) => instance === `shop@${host}`)?.fault;
const rollbackOf = (events: readonly RunEvent[]): RunId => endOf(events)?.rollback as RunId;
const why = async (run: RunId, host: string): Promise<string> =>
  (await bed.api.why({ run, instance: `shop@${host}` as InstanceId }, OPERATOR)).reasons.join('\n');
const audited = async (): Promise<readonly string[]> =>
  (await bed.controller.database.all<{ verb: string }>("SELECT verb || ' ' || subject AS verb FROM audit")).map(
    ({ verb }) => verb,
  );

describe('batches', () => {
  beforeEach(() => bed.start());

  test('without a rollout, all hosts change at once and the plan warns', async () => {
    expect(await bed.planNotes()).toEqual([
      expect.stringContaining('shop will be restarted or stopped on all 4 hosts'),
    ]);
    const events = await bed.finish(await bed.apply());
    expect([all(events, 'rollout'), all(events, 'sampled'), bed.releases()]).toEqual([[], [], '2222']);
  });

  test('the plan lists the batches, and each starts only after the whole soak of the one before', async () => {
    expect(await bed.planNotes({ rollout: SOAK })).toEqual([
      'rollout in 3 batches, soak 1min, on failure: stop',
      'batch 1 (canary): a',
      'batch 2: b,c',
      'batch 3: d',
    ]);
    const run = await bed.apply({ rollout: SOAK });
    await bed.soaking(run, 'shop@a');
    const end = bed.now + 59_000;
    await bed.passTime(() => bed.now >= end, 'most of the soak');
    expect([bed.releases(), await why(run, 'b')]).toEqual(['2111', 'shop@a goes first (the canary) (gate batch)']);
    const steps = stepsOf(await bed.finish(run));
    expect([steps.slice(0, 2), steps.slice(2, 6).toSorted(), steps.slice(6)]).toEqual([
      ['+a', 'a healthy'],
      ['+b', '+c', 'b healthy', 'c healthy'],
      ['+d', 'd healthy'],
    ]);
  });

  test('`by` goes zone by zone, and refuses a label that a host lacks', async () => {
    expect((await bed.planNotes({ rollout: { by: 'zone' } })).slice(1)).toEqual(['batch 1: b,d', 'batch 2: a,c']);
    await expect(bed.planNotes({ rollout: { by: 'rack' } })).rejects.toThrow('the label "rack", which a does not have');
  });

  test('after a stop, another apply judges the same canary again instead of breaking a second host', async () => {
    bed.misbehave = crashLoopOn(...HOSTS);
    const first = await bed.finish(await bed.apply({ rollout: SOAK }));
    expect(outcomes(first)).toEqual({
      'shop@a': 'failed',
      'shop@b': 'skipped',
      'shop@c': 'skipped',
      'shop@d': 'skipped',
    });
    expect(endOf(first)).toMatchObject({ fault: { message: 'rollout stopped: shop failed on a (maxFailed: 1)' } });
    const resumes = all(first, 'created')[0]?.run ?? null;
    expect(stepsOf(await bed.finish(await bed.apply({ resumes })))).toEqual(['+a', 'a unhealthy']);
    expect(bed.releases()).toBe('2111');
  });

  test.each([
    [{ maxFailed: 2 }, '2221'],
    [{ onFailure: 'continue' as const }, '2222'],
  ])('with %j, a failure does not stop the next batch', async (options, releases) => {
    bed.misbehave = crashLoopOn('b', 'c');
    const events = await bed.finish(await bed.apply({ rollout: { ...SOAK, batch: [1], ...options } }));
    expect([endOf(events)?.outcome, bed.releases()]).toEqual(['failed', releases]);
  });

  test('a host whose agent cannot report its health is unknown, and is not changed', async () => {
    const { behaviour } = bed.agent('a');
    behaviour.answer = (
      (healthy) => (ask) =>
        ask.ask === 'health' ? TOO_OLD : healthy(ask)
    )(behaviour.answer);
    const events = await bed.finish(await bed.apply({ rollout: ROLLBACK }));
    expect([outcomes(events)['shop@a'], endOf(events)?.outcome, bed.releases()]).toEqual(['unknown', 'failed', '1111']);
    expect(faultOn(events, 'a')?.message).toContain('so it was not changed: the agent is too old');
  });

  test('a host that stops reporting during its soak is unknown, not healthy', async () => {
    bed.misbehave = (_, ask) => (ask.ask === 'health' ? { is: 'unknown', reason: 'journalctl timed out' } : undefined);
    const events = await bed.finish(await bed.apply({ rollout: SOAK }));
    expect([stepsOf(events), faultOn(events, 'a')?.message]).toEqual([
      ['+a', 'a unknown'],
      'the health of a is unknown: journalctl timed out',
    ]);
  });

  test('a new boot ID during the soak fails the host, regardless of its uptime', async () => {
    const connect = async (boot: string) =>
      commit(bed.controller.database, recordHostConnection('a' as HostName, '1', boot));
    await connect('first');
    const run = await bed.apply({ rollout: SOAK });
    await bed.soaking(run, 'shop@a');
    await connect('second');
    await bed.takeOver(await bed.crash());
    expect([faultOn(await bed.finish(run), 'a')?.message, bed.releases()]).toEqual(['a: the host rebooted', '2111']);
  });

  test('warns about the one soak that a restart of the controller interrupted', async () => {
    const run = await bed.apply({ rollout: SOAK });
    await bed.soaking(run, 'shop@a');
    await bed.takeOver(await bed.crash());
    const notes = all(await bed.finish(run), 'noted').filter(({ note }) => note.includes('did not run the probe'));
    expect([notes.length, bed.releases()]).toEqual([1, '2222']);
  });

  test('a failed probe shows its request, the response and the journal', async () => {
    bed.misbehave = (_, ask) =>
      ask.ask === 'http' ? { is: 'value', value: { status: 500, body: 'no\ndatabase' } } : undefined;
    expect(faultOn(await bed.finish(await bed.apply({ rollout: { canary: 1 } })), 'a')).toMatchObject({
      code: 'not_up',
      command: 'GET http://127.0.0.1:8080/',
      lastLines: ['HTTP 500: no database', 'shop.service: out of connections'],
    });
    expect(bed.releases()).toBe('2111');
  });

  test('a Prometheus query that returns a series fails the host', async () => {
    const prometheus = { url: 'http://127.0.0.1:9090', query: 'errors{host="$host"} > 1' };
    const body = JSON.stringify({ status: 'success', data: { resultType: 'vector', result: [{ value: [0, '7'] }] } });
    bed.misbehave = (_, ask) =>
      ask.ask === 'http' && ask.url.includes(':9090/') ? { is: 'value', value: { status: 200, body } } : undefined;
    const bundle = await bed.site(2, { rollout: { canary: 1, soak: '1m', prometheus } });
    expect(faultOn(await bed.finish(await bed.apply({ bundle })), 'a')?.message).toBe(
      'a: the Prometheus query errors{host="a"} > 1 returned 7',
    );
  });

  test('a Prometheus query with a misspelt metric passes with a warning', async () => {
    const prometheus = { url: 'http://127.0.0.1:9090', query: 'erors{host="$host"} / requests > 1' };
    bed.misbehave = (_, ask) => {
      if (ask.ask !== 'http' || !ask.url.includes(':9090/')) return undefined;
      const result = ask.url.endsWith('count(requests)') ? [{ value: [0, '4'] }] : [];
      const body = JSON.stringify({ status: 'success', data: { resultType: 'vector', result } });
      return { is: 'value', value: { status: 200, body } };
    };
    const bundle = await bed.site(2, { rollout: { soak: '5s', prometheus } });
    const events = await bed.finish(await bed.apply({ bundle }));
    expect(endOf(events)).toMatchObject({ outcome: 'changed' });
    expect(all(events, 'noted').filter(({ hosts }) => hosts?.includes('a' as HostName))).toMatchObject([
      { note: expect.stringContaining('no series matches erors{host="$host"}') },
    ]);
  });
});

describe('an offline host', () => {
  beforeEach(() => bed.start());

  test('goes last, and is no reason to roll the others back', async () => {
    bed.controller.hub.unlink('a' as HostName);
    expect((await bed.planNotes({ rollout: SOAK })).slice(1)).toEqual([
      'batch 1 (canary): b',
      'batch 2: c,d',
      'batch 3: a',
    ]);
    await bed.takeOver(await bed.crash(), HOSTS.slice(1), 0);
    const events = await bed.finish(await bed.apply({ rollout: ROLLBACK }));
    expect([endOf(events), bed.releases()]).toEqual([
      { event: 'finished', outcome: 'unreachable', fault: null },
      '1222',
    ]);
  });

  test('has its soak extended by the time that it was away', async () => {
    const run = await bed.apply({ rollout: SOAK });
    await bed.soaking(run, 'shop@a');
    bed.controller.hub.unlink('a' as HostName);
    const back = bed.now + 90_000;
    await bed.passTime(() => bed.now >= back, 'more than the soak');
    await bed.controller.hub.link('a' as HostName);
    const events = await bed.finish(run);
    expect(all(events, 'soaking')[1]?.since).toBeGreaterThanOrEqual(back + 55_000);
    expect(bed.releases()).toBe('2222');
  });

  test('stops the rollout if it was the canary', async () => {
    await bed.takeOver(await bed.crash(), HOSTS, 0);
    const plan = await bed.controller.plan({ bundle: await bed.site(2), rollout: SOAK });
    bed.controller.hub.unlink('a' as HostName);
    const events = await bed.finish(await bed.controller.apply(plan));
    expect([faultOn(events, 'b')?.code, bed.releases()]).toEqual(['no_canary', '1111']);
  });
});

describe('patch', () => {
  const intent = { is: 'patch', only: 'all', reboot: 'never', atOnce: 10, maxFailed: 1, ticket: null } as const;
  const patched = () => HOSTS.filter((host) => bed.agent(host).has('packageUpdates:all')).join('');

  test("keeps a cluster's order, and stops instead of rolling back", async () => {
    await bed.start({ role: 'cluster' });
    expect(await bed.planNotes({ intent, rollout: ROLLBACK })).toEqual([
      expect.stringContaining("the cluster's own order"),
      'batch 1 (canary): d',
      'batch 2: c,b',
      'batch 3: a',
      'a failure stops this rollout without a rollback, because package upgrades cannot be rolled back',
    ]);
    const { behaviour } = bed.agent('c');
    const healthy = behaviour.answer;
    behaviour.answer = (ask) => (patched().includes('c') && crashLoopOn('c')('c', ask)) || healthy(ask);
    const events = await bed.finish(await bed.apply({ intent, rollout: ROLLBACK }));
    expect([patched(), endOf(events)?.fault?.code, rollbackOf(events)]).toEqual(['cd', 'rollout_stopped', undefined]);
  });

  test('waits for the windows of the applied site', async () => {
    const windows = [{ name: 'noon', from: '12:00', until: '13:00', timeZone: 'UTC' }];
    await bed.start({ rollout: { windows } });
    bed.now = Date.parse('2027-03-02T11:00Z');
    const run = await bed.apply({ intent });
    const end = bed.now + 30_000;
    await bed.passTime(() => bed.now > end && bed.controller.runs.environmentOf(run) !== undefined, 'half a minute');
    expect(patched()).toBe('');
    bed.now = Date.parse('2027-03-02T12:00Z');
    await bed.finish(run);
    expect(patched()).toBe('abcd');
  });
});

test('a role whose parameters are only known during the run gets its batches then', async () => {
  await bed.start({ role: 'deferred' });
  bed.misbehave = crashLoopOn('a');
  const request = { bundle: await bed.site(2, { role: 'deferred' }), rollout: SOAK };
  expect(await bed.planNotes(request)).toContainEqual(
    expect.stringContaining('chosen again once the changes are known'),
  );
  bed.agent('a').prints = '2';
  const events = await bed.finish(await bed.apply(request));
  expect([stepsOf(events), bed.releases()]).toEqual([['+a', 'a unhealthy'], '2111']);
});

describe('automatic rollback', () => {
  test('restores the changed hosts in reverse order, and gives the evidence', async () => {
    await bed.start();
    const before = await appliedOf(bed.controller.database, 'rollout');
    bed.misbehave = crashLoopOn('c');
    const run = await bed.apply({ rollout: { ...ROLLBACK, batch: [1] } });
    const events = await bed.finish(run);
    expect(faultOn(events, 'c')?.message).toMatch(/^c: shop.service restarted (once|\d times) in \d+ s \(peers: 0\)$/);
    const undone = await bed.finish(rollbackOf(events));
    expect([stepsOf(undone), endOf(undone)?.outcome, bed.releases()]).toEqual([['+c', '+b', '+a'], 'changed', '1111']);
    expect(await appliedOf(bed.controller.database, 'rollout')).toEqual(before);
    expect(await unaddressedNotices.list(bed.controller.database)).toMatchObject([
      { notice: { run, outcome: 'failed' } },
    ]);
    expect(await instanceFailures(bed.controller.database)).toEqual([]);
    await expect(bed.apply({ resumes: run })).rejects.toThrow('was rolled back');
  });

  test('works for an operator who is limited to some hosts', async () => {
    await bed.start();
    bed.misbehave = crashLoopOn('a');
    const versions = new Versions(bed);
    const actor = versions.limitedTo('a,b');
    const plan = await versions.plan({ bundle: await bed.site(2), limit: 'a,b', rollout: ROLLBACK }, actor);
    const undone = await bed.finish(rollbackOf(await bed.finish(await versions.start(plan, actor))));
    expect([all(undone, 'created'), bed.releases()]).toMatchObject([
      [{ operator: 'staging', within: ['a,b'] }],
      '1111',
    ]);
  });

  test('leaves other roles of the run as they are', async () => {
    await bed.start({ motd: true });
    bed.misbehave = crashLoopOn('a');
    const bundle = await bed.site(2, { motd: true, rollout: { canary: 1, soak: '1m', onFailure: 'rollback' } });
    const undone = await bed.finish(rollbackOf(await bed.finish(await bed.apply({ bundle }))));
    expect([outcomes(undone), bed.releases()]).toEqual([{ 'shop@a': 'changed' }, '1111']);
    expect(bed.agent('a').read('file:/etc/motd')).toContain('release 2');
  });

  test('a migration runs after staging and before the canary, and rules out the rollback', async () => {
    await bed.start({ role: 'migrating' });
    const request = { bundle: await bed.site(2, { role: 'migrating' }), rollout: ROLLBACK };
    expect(await bed.planNotes(request)).toContain(
      'a failure stops this rollout without a rollback, because the job shop.migrate cannot be undone',
    );
    bed.misbehave = crashLoopOn('a');
    const events = await bed.finish(await bed.apply(request));
    const stages = all(events, 'assigned').map(({ assignment }) => assignment.split('/')[2]);
    expect(stages).toEqual(['stage', 'stage', 'stage', 'stage', 'job', 'converge']);
    expect([rollbackOf(events), bed.releases()]).toEqual([undefined, '2111']);
    expect(endOf(events)?.fault?.hint).toBe('shop was not rolled back, because the job shop.migrate cannot be undone');
  });

  test('a repeated apply does not roll back past the migration of an earlier one', async () => {
    await bed.start({ role: 'migrating' });
    const request = { bundle: await bed.site(2, { role: 'migrating' }), rollout: ROLLBACK };
    await bed.finish(await bed.apply({ ...request, limit: 'host = a' }));
    const reason = 'the job shop.migrate has run since its last successful apply, and cannot be undone';
    expect(await bed.planNotes(request)).toContain(
      `a failure stops this rollout without a rollback, because ${reason}`,
    );
    bed.misbehave = crashLoopOn('b');
    const events = await bed.finish(await bed.apply(request));
    expect([rollbackOf(events), bed.releases()]).toEqual([undefined, '2211']);
    expect(endOf(events)?.fault?.hint).toBe(`shop was not rolled back, because ${reason}`);
  });

  test('a migration that every host has been applied with does not rule out a later rollback', async () => {
    await bed.start({ role: 'migrating' });
    await bed.finish(await bed.apply({ bundle: await bed.site(1, { role: 'migrating' }), limit: 'host = a' }));
    bed.agent('b').alter('file:/opt/shop-1');
    const notes = await bed.planNotes({ bundle: await bed.site(1, { role: 'migrating' }), rollout: ROLLBACK });
    expect(notes).toContain('batch 1 (canary): b');
    expect(notes.filter((note) => note.includes('without a rollback'))).toEqual([]);
  });

  test('a failed migration changes no host', async () => {
    await bed.start({ role: 'migrating' });
    bed.agent('a').behaviour.fault = (id) =>
      id.includes('/job/') ? { code: 'command_failed', message: 'no' } : undefined;
    const events = await bed.finish(await bed.apply({ bundle: await bed.site(2, { role: 'migrating' }) }));
    expect([endOf(events)?.outcome, bed.releases()]).toEqual(['failed', '1111']);
  });
});

describe('a cluster', () => {
  beforeEach(() => bed.start({ role: 'cluster' }));

  test('keeps its order and has one member down at a time, however large the batch is', async () => {
    const bundle = await bed.site(2, { role: 'cluster' });
    const events = await bed.finish(await bed.apply({ bundle, rollout: { ...SOAK, batch: ['100%'] } }));
    const timeline = events.flatMap((event) => {
      if (event.event === 'soaking') return `${event.instance.slice(-1)} back`;
      return event.event === 'assigned' && event.assignment.includes('/drain/')
        ? `${event.instance.slice(-1)} out`
        : [];
    });
    expect(timeline).toEqual(['d', 'c', 'b', 'a'].flatMap((host) => [`${host} out`, `${host} back`]));
    expect([stepsOf(events).slice(0, 3), endOf(events)?.outcome]).toEqual([['+d', 'd healthy', '+c'], 'changed']);
  });

  test('repairs a member that is down before its canary', async () => {
    const { behaviour } = bed.agent('b');
    const healthy = behaviour.answer;
    behaviour.answer = (ask) =>
      ask.ask === 'http' && bed.releases()[1] === '1' ? { is: 'absent', reason: 'down' } : healthy(ask);
    const events = await bed.finish(await bed.apply({ bundle: await bed.site(2, { role: 'cluster' }), rollout: SOAK }));
    expect([stepsOf(events)[0], bed.releases()]).toEqual(['+b', '2222']);
  });
});

describe('control', () => {
  beforeEach(() => bed.start());

  test('a manual gate holds the run after the canary, and cannot be opened early', async () => {
    const run = await bed.apply({ rollout: { soakMs: 60_000, manualGate: true } });
    await bed.soaking(run, 'shop@a');
    await expect(bed.api['runs.promote']({ run }, OPERATOR)).rejects.toThrow('neither paused nor waiting');
    const end = bed.now + 120_000;
    const isDone = async () =>
      (await bed.controller.runs.logOf(run)).state.instances.get('shop@a' as InstanceId)?.phase === 'ended';
    await bed.passTime(async () => (await isDone()) && bed.now > end, 'the soak');
    expect([bed.releases(), await why(run, 'b')]).toEqual(['2111', expect.stringContaining(`runs promote ${run}`)]);
    const notices = () => unaddressedNotices.list(bed.controller.database);
    await until(async () => (await notices()).length > 0, 'the notice');
    expect(await notices()).toMatchObject([
      { notice: { event: 'run-waiting', run, why: expect.stringContaining('promote') } },
    ]);
    expect(await bed.api['runs.promote']({ run }, OPERATOR)).toEqual({ uses: ['shop'] });
    expect((await bed.finish(run)).filter((event) => 'notified' in event)).toHaveLength(1);
    expect([endOf(await bed.finish(run))?.outcome, bed.releases()]).toEqual(['changed', '2222']);
  });

  test('a pause starts nothing new until the run is promoted', async () => {
    const run = await bed.apply({ rollout: SOAK });
    await bed.soaking(run, 'shop@a');
    await bed.api['runs.pause']({ run }, OPERATOR);
    const end = bed.now + 120_000;
    await bed.passTime(() => bed.now > end, 'two minutes');
    expect([bed.releases(), await why(run, 'b')]).toEqual(['2111', expect.stringContaining('bob paused the run')]);
    await bed.api['runs.promote']({ run }, OPERATOR);
    await bed.finish(run);
    expect([bed.releases(), await audited()]).toEqual([
      '2222',
      expect.arrayContaining([`runs.pause ${run}`, `runs.promote ${run}`]),
    ]);
  });

  describe('a freeze', () => {
    const freezes = [{ name: 'sale', from: '2027-03-01T00:00', until: '2027-03-01T14:00', timeZone: 'Europe/Berlin' }];

    async function frozenRun(): Promise<RunId> {
      const run = await bed.apply({ bundle: await bed.site(2, { rollout: { freezes } }) });
      await until(() => bed.controller.runs.environmentOf(run) !== undefined, 'the start of the run');
      expect(await why(run, 'a')).toBe('the freeze "sale" lasts until 2027-03-01 14:00 Europe/Berlin (gate calendar)');
      return run;
    }

    test('holds the run until it ends, and is listed once it is applied', async () => {
      const run = await frozenRun();
      const end = bed.now + 30_000;
      await bed.passTime(() => bed.now > end, 'half a minute');
      expect(bed.releases()).toBe('1111');
      bed.now = Date.parse('2027-03-01T13:00Z');
      expect(endOf(await bed.finish(run))?.outcome).toBe('changed');
      const { database, runs } = bed.controller;
      const listed = (isVisible: boolean) =>
        declaredPeriods(
          database,
          (bundle) => runs.planning.evaluatorOf(bundle).ask({ call: 'site' }),
          () => isVisible,
        );
      expect([await listed(true), await listed(false)]).toMatchObject([
        [{ period: freezes[0], declaredFor: ['shop'] }],
        [],
      ]);
    });

    test('can be overridden, which is audited', async () => {
      const run = await frozenRun();
      await bed.api['runs.promote']({ run, overrideWindow: 'outage' }, OPERATOR);
      await bed.controller.finished(run);
      expect([bed.releases(), await audited()]).toEqual([
        '2222',
        expect.arrayContaining([`window.override outage (run ${run})`]),
      ]);
    });
  });

  test.each([
    [{ batch: '0%' }, "invalid rollout.batch: expected a number of hosts, or a percentage from '1%' to '100%'"],
    [{ windows: [{ name: 'night', from: '22:00', until: '04:00', timeZone: 'Berlin' }] }, 'unknown time zone "Berlin"'],
  ])('validate refuses %j, with file and line', async (rollout, message) => {
    const { findings } = await bed.api['site.validate']({ bundle: await bed.site(2, { rollout }) }, OPERATOR);
    const at = { file: expect.stringContaining('rollout.ts'), line: expect.any(Number) };
    expect(findings).toMatchObject([{ message: expect.stringContaining(message), at }]);
  });
});

describe('a controller that crashes', () => {
  beforeEach(() => bed.start());

  test('during a soak still sees what happened while it was down', async () => {
    const run = await bed.apply({ rollout: SOAK });
    await bed.soaking(run, 'shop@a');
    const store = await bed.crash();
    bed.misbehave = crashLoopOn('a');
    bed.now += 300_000;
    await bed.takeOver(store);
    expect(faultOn(await bed.finish(run), 'a')?.message).toMatch(/restarted 3\d times in 3\d\d s/);
    expect(bed.releases()).toBe('2111');
  });

  test('during a soak does not shorten it', async () => {
    const run = await bed.apply({ rollout: SOAK });
    await bed.soaking(run, 'shop@a');
    const since = bed.now;
    await bed.takeOver(await bed.crash());
    const events = await bed.finish(run);
    expect(all(events, 'soaking')[1]?.since).toBeGreaterThanOrEqual(since + 60_000);
    expect([stepsOf(events).slice(0, 2), endOf(events)?.outcome, bed.releases()]).toEqual([
      ['+a', 'a healthy'],
      'changed',
      '2222',
    ]);
  });

  const openUndo = (mode: string) => async () =>
    someAsync(
      await openRuns(bed.controller.database),
      async (open) => open.mode === mode && (await createdOf(bed.controller.database, open.run))?.intent.is === 'undo',
    );

  test.each([
    ['is being planned', openUndo('plan')],
    ['has just been created', openUndo('apply')],
    ['has restored one of two hosts', async () => (await openUndo('apply')()) && bed.releases() === '2111'],
  ])('while a rollback %s finishes it, once the hosts are back', async (_, isDue) => {
    bed.misbehave = crashLoopOn('b');
    const run = await bed.apply({ rollout: { ...ROLLBACK, batch: [1] } });
    let store: string | undefined;
    onCommit(bed.controller, async () => {
      if (store === undefined && (await isDue())) store = await bed.crash();
    });
    await bed.passTime(() => store !== undefined, 'the crash');
    await bed.takeOver(store as string, []);
    const end = bed.now + 20_000;
    await bed.passTime(() => bed.now > end, 'the hosts reconnect');
    for (const host of HOSTS) await bed.controller.hub.link(host as HostName);
    const rollback = rollbackOf(await bed.finish(run));
    await bed.finish(rollback);
    expect([(await findRun(bed.controller.database, rollback))?.outcome, bed.releases()]).toEqual(['changed', '1111']);
    const undos = bed.agent('a').executed.filter((id) => id.startsWith(rollback));
    expect([undos.length, bed.agent('c').executed.length]).toEqual([1, 1]);
  });
});
