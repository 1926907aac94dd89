import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type { HostName, InstanceId, RunEvent, RunId, Sha256 } from '@rolecall/protocol';
import { settleAfterRestore } from '../content/backup/settle-store.ts';
import { all, contentOf, HOSTS, until } from '../testing/controller.ts';
import { crashLoopOn, OPERATOR, rolloutBed, stepsOf } from '../testing/rollout-bed.ts';
import { Versions } from '../testing/versions.ts';

const bed = rolloutBed();

const SOAK = { canary: 1, soakMs: 10_000 };
const ROLLBACK = { ...SOAK, onFailure: 'rollback' } as const;

const endOf = (events: readonly RunEvent[]) => all(events, 'finished')[0];
const notesIn = (events: readonly RunEvent[]) => all(events, 'noted').map(({ note }) => note);

describe('a change that breaks the probe without restarting a service', () => {
  let bundle: Sha256;
  beforeEach(async () => {
    await bed.start({ role: 'static' });
    bundle = await bed.site(2, { role: 'static' });
    bed.agent('a').behaviour.answer = () => ({ is: 'value', value: { status: 403, body: '' } });
  });

  test('stops a rollout at the canary, even on a second attempt', async () => {
    for (let attempt = 0; attempt < 2; attempt++) {
      const events = await bed.finish(await bed.apply({ bundle, rollout: { canary: 1 } }));
      expect(endOf(events)?.outcome).toBe('failed');
      expect(stepsOf(events)).not.toContain('+b');
    }
    expect(await bed.planNotes({ bundle, rollout: { canary: 1 } })).toContainEqual(
      expect.stringContaining('accepts that change if the probe passes'),
    );
  });

  test('warns if there is no rollout', async () => {
    const events = await bed.finish(await bed.apply({ bundle }));
    expect(endOf(events)?.outcome).toBe('changed');
    expect(all(events, 'probed').filter(({ why }) => why !== '')).toMatchObject([
      {
        instance: 'shop@a',
        why: 'the health check failed right after the change: the server returned HTTP 403 [code: unhealthy_after_change]',
      },
    ]);
  });
});

describe('a host that was left with an unproven change', () => {
  let failed: RunId;
  beforeEach(async () => {
    await bed.start();
    bed.misbehave = crashLoopOn(...HOSTS);
    failed = await bed.apply({ rollout: SOAK });
    await bed.finish(failed);
  });
  const warning = (consequence: string) =>
    expect.stringContaining(
      `warning: a got a change in run ${failed} and did not pass the checks after it. ${consequence}`,
    );

  test('is named by a plan that does not judge it again', async () => {
    expect(await bed.planNotes()).toContainEqual(warning('This run has no soak'));
    expect(await bed.planNotes({ rollout: SOAK, limit: 'b' })).toContainEqual(warning('This run does not judge it'));
    expect(await bed.planNotes({ rollout: SOAK })).not.toContainEqual(warning(''));
    expect(await bed.planNotes({ bundle: await bed.site(3) })).not.toContainEqual(warning(''));
    await bed.finish(await bed.apply());
    expect(await bed.planNotes({ limit: 'b' })).not.toContainEqual(warning(''));
  });

  test('is not named to an operator who is limited to other hosts', async () => {
    const versions = new Versions(bed);
    const plan = await versions.plan({ bundle: await bed.site(2), limit: 'b' }, versions.limitedTo('b'));
    expect(notesIn(await bed.controller.finished(plan))).not.toContainEqual(warning(''));
  });

  test('fails again without a rollback, and the run gives the command that works', async () => {
    const events = await bed.finish(await bed.apply({ rollout: ROLLBACK }));
    expect(notesIn(events)).toContainEqual(warning('It is judged again first, but'));
    expect(endOf(events)?.fault?.hint).toBe(
      `shop was not rolled back, because an earlier run made the change. To undo it, run: controller rollback ${failed}`,
    );
    await bed.finish(await bed.apply({ intent: { is: 'undo', run: failed } }));
    expect(bed.releases()).toBe('1111');
  });

  test('returns to that change in a rollback, which says so', async () => {
    const { behaviour } = bed.agent('a');
    const before = behaviour.answer;
    behaviour.answer = (ask) => (bed.releases() === '3111' && crashLoopOn('a')('a', ask)) || before(ask);
    const events = await bed.finish(await bed.apply({ bundle: await bed.site(3), rollout: ROLLBACK, limit: 'a' }));
    expect(notesIn(events)).toContainEqual(warning('An automatic rollback would return it to that change'));
    const undone = await bed.finish(endOf(events)?.rollback as RunId);
    expect([bed.releases(), notesIn(undone)]).toEqual([
      '2111',
      [expect.stringContaining(`returns a to the change of run ${failed}`)],
    ]);
    expect(all(undone, 'noted')[0]?.hint).toContain(`controller rollback ${failed}`);
    await bed.finish(await bed.apply({ intent: { is: 'undo', run: failed } }));
    expect(bed.releases()).toBe('1111');
  });
});

describe('a migration', () => {
  beforeEach(() => bed.start({ role: 'migrating' }));
  const release = async (number: number) => ({ bundle: await bed.site(number, { role: 'migrating' }) });
  const attempts = () => bed.agent('a').executed.filter((id) => id.includes('/job/')).length;
  const firstRun = () => bed.agent('a').executed[0]?.split('/')[0];
  const jobReason = async (number: number, limit: string | null = null) =>
    all(await bed.finish(await bed.apply({ ...(await release(number)), limit })), 'asked')[0]?.why;

  test('does not run again with the key of its last success, however many other keys failed since', async () => {
    const { behaviour } = bed.agent('a');
    behaviour.fault = (id) => (id.includes('/job/') ? { code: 'command_failed', message: 'no' } : undefined);
    expect([await jobReason(2), await jobReason(3)]).toEqual(['its key changed', 'its key changed']);
    await bed.takeOver(await bed.crash());
    const plan = await bed.controller.finished(await bed.controller.plan(await release(1)));
    expect(all(plan, 'planned').find(({ instance }) => instance === 'shop.migrate@-')?.outcome).toBe('ok');
    for (const host of ['a', 'b'] as HostName[]) {
      bed.agent(host).alter('file:/opt/shop-1');
      expect(await jobReason(1)).toBe(`it succeeded in run ${firstRun()}`);
    }
    expect(attempts()).toBe(3);
  });

  test('warns once after a restore that it may have run since the backup', async () => {
    await settleAfterRestore(bed.controller.database, 'a backup', Date.now());
    const warningsOf = async (number: number) =>
      all(await bed.finish(await bed.apply(await release(number))), 'planned').flatMap(({ warnings }) => warnings);
    expect(await warningsOf(2)).toMatchObject([{ key: 'migrate', sentence: expect.stringContaining('restored') }]);
    expect(await warningsOf(3)).toEqual([]);
  });

  test('runs again with an earlier key if another one has succeeded since, after a warning', async () => {
    await jobReason(2);
    const events = await bed.finish(await bed.apply(await release(1)));
    expect(all(events, 'planned').flatMap(({ warnings }) => warnings)).toMatchObject([
      { key: 'migrate', sentence: expect.stringContaining('it has succeeded with the key 1 before, and runs again') },
    ]);
    expect([all(events, 'asked')[0]?.why, attempts()]).toEqual(['its key changed', 3]);
  });

  test('of an earlier run is named by a manual rollback that goes back past it', async () => {
    await jobReason(2, 'a');
    const run = await bed.apply(await release(2));
    await bed.finish(run);
    expect(await bed.planNotes({ intent: { is: 'undo', run } })).toEqual([
      expect.stringContaining(`the job shop.migrate has run since b,c,d had the version of run ${firstRun()}`),
      expect.stringContaining('version 2 stays on shop@a'),
    ]);
  });

  test('is not named by a rollback to a version that was applied after it', async () => {
    bed.agent('b').alter('file:/opt/shop-1');
    const run = await bed.apply(await release(1));
    await bed.finish(run);
    expect(await bed.planNotes({ intent: { is: 'undo', run } })).toEqual([]);
  });
});

test('an override says that a paused run stays paused', async () => {
  await bed.start();
  const run = await bed.apply({ rollout: SOAK });
  await bed.soaking(run, 'shop@a');
  await bed.api['runs.pause']({ run }, OPERATOR);
  expect(await bed.api['runs.promote']({ run, overrideWindow: 'outage' }, OPERATOR)).toEqual({
    uses: [],
    paused: true,
  });
});

test('`why` finds the running apply of an instance, although another site was applied later', async () => {
  await bed.start();
  const run = await bed.apply({ rollout: SOAK, limit: 'a,b' });
  await bed.soaking(run, 'shop@a');
  const later = await bed.apply({
    bundle: await bed.controller.services.blobs.put(await contentOf('jobs')),
    limit: 'c',
  });
  await until(
    async () => (await bed.controller.runs.logOf(later)).state.instances.size > 0,
    'the start of the other site',
  );
  expect(await bed.api.why({ run: null, instance: 'shop@b' as InstanceId }, OPERATOR)).toMatchObject({ run });
});

test('a rollback warns that it does not restart a service whose restart was deferred', async () => {
  await bed.start();
  const apply = async (size: string): Promise<{ run: RunId; bundle: Sha256 }> => {
    const bundled = await bundleSite(join(import.meta.dirname, '../testing/sites/deferred-restart.ts'), { size });
    if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
    const bundle = await bed.controller.services.blobs.put(await bundled.content());
    const run = await bed.apply({ bundle });
    await bed.finish(run);
    return { run, bundle };
  };
  const first = await apply('small');
  expect(await bed.planNotes({ bundle: first.bundle, intent: { is: 'undo', run: first.run } })).toEqual([]);
  const { run, bundle } = await apply('large');
  expect(await bed.planNotes({ bundle, intent: { is: 'undo', run } })).toEqual([
    expect.stringContaining('this rollback does not restart queue'),
  ]);
});
