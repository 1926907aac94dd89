import { setTimeout as sleep } from 'node:timers/promises';
import { bedForEach } from '../testing/bed.ts';
import { all, contentOf, outcomes, PACE, until } from '../testing/controller.ts';
import { OFFLINE_TIMEOUTS } from './schedule/offline-timeouts.ts';

const bed = bedForEach({ pace: { ...PACE, proofMs: 200 } });

const apply = async (request = {}) =>
  bed.controller.finished(await bed.controller.apply(await bed.controller.plan(request)));

function breakClusterProbe(host: string): void {
  bed.agent(host).behaviour.answer = (ask) =>
    ask.ask === 'tcp' && ask.port === 2
      ? { is: 'absent', reason: 'the link to the primary is down' }
      : { is: 'value', value: { connectMs: 1, content: 'a' } };
}

test('an apply that changes nothing fails if a formed cluster is unhealthy', async () => {
  await apply();
  expect(all(await apply(), 'finished')).toMatchObject([{ outcome: 'ok' }]);
  breakClusterProbe('b');
  expect(all(await apply(), 'finished')).toMatchObject([
    {
      outcome: 'failed',
      fault: {
        code: 'cluster_unhealthy',
        message: expect.stringContaining('store@b: the link to the primary is down'),
      },
    },
  ]);
});

test('a cluster that was down when the plan was made is checked once it has been started', async () => {
  await apply();
  let primary = 'nobody';
  for (const host of ['a', 'b', 'c']) {
    bed.agent(host).alter('service:store');
    bed.agent(host).behaviour.answer = (ask) => {
      if (ask.ask === 'tcp' && ask.port === 2) return { is: 'absent', reason: 'the link to the primary is down' };
      if (ask.ask === 'tcp' && isApplying) primary = 'a';
      return { is: 'value', value: { connectMs: 1, content: primary } };
    };
  }
  let isApplying = false;
  const plan = await bed.controller.plan({});
  await bed.controller.finished(plan);
  isApplying = true;
  const events = await bed.controller.finished(await bed.controller.apply(plan));
  expect(outcomes(events)).toMatchObject({ 'store@a': 'changed', 'store@b': 'changed', 'store@c': 'changed' });
  expect(all(events, 'finished')).toMatchObject([{ outcome: 'failed', fault: { code: 'cluster_unhealthy' } }]);
});

test('an unhealthy cluster does not hold back the roles that use it', async () => {
  await apply();
  breakClusterProbe('b');
  bed.agent('d').alter('file:/etc/web');
  const events = await apply();
  expect(outcomes(events)).toMatchObject({ 'web@d': 'changed' });
  expect(all(events, 'finished')).toMatchObject([{ outcome: 'failed' }]);
});

test('--limit is refused if it gives only some members a change that all need together', async () => {
  const bundle = await bed.controller.services.blobs.put(await contentOf('together'));
  const plan = await bed.controller.plan({ bundle, limit: 'a' });
  expect(all(await bed.controller.finished(plan), 'finished')[0]?.fault).toMatchObject({
    code: 'not_together',
    message: 'all members of store must get this change together, but --limit excludes b, c',
  });
  await expect(bed.controller.apply(plan)).rejects.toThrow('cannot be applied');

  await apply({ bundle });
  bed.agent('a').alter('service:store');
  expect(outcomes(await apply({ bundle, limit: 'a' }))).toEqual({ 'store@a': 'changed' });
});

test('a change that fails only the cluster probe does not reach a second member when it is retried', async () => {
  await bed.controller.close();
  await bed.open({ pace: { ...PACE, patience: { othersMs: 50, lastMs: 50 }, proofMs: 200 } });
  await apply();
  breakClusterProbe('b');
  for (const host of ['b', 'c']) bed.agent(host).alter('service:store');
  for (const limit of [null, null, 'c']) {
    expect(outcomes(await apply({ limit }))).toMatchObject({ 'store@c': 'skipped' });
  }
});

test('an apply that resumes during the final check waits for the members to reconnect', async () => {
  await apply();
  breakClusterProbe('b');
  await bed.end();
  await bed.open({ pace: { ...PACE, proofMs: 60_000 } });
  const run = await bed.controller.apply(await bed.controller.plan());
  const log = await bed.controller.runs.logOf(run);
  await until(() => log.state.instances.size > 0, 'only the final check is left');
  await bed.end();
  const { hub, runs, finished } = await bed.open({ pace: { ...PACE, patience: OFFLINE_TIMEOUTS, proofMs: 200 } });
  hub.unlink('b' as never);

  await until(() => runs.environmentOf(run) !== undefined, 'the run has resumed');
  await sleep(100);
  await hub.link('b' as never);
  expect(all(await finished(run), 'finished')).toMatchObject([{ fault: { code: 'cluster_unhealthy' } }]);
});
