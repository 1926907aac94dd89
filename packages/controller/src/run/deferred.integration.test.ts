import type { Facts, HostName, RunEvent, Sha256 } from '@rolecall/protocol';
import { readPlan } from '../api/sites/read-plan.ts';
import { clusterRecord } from '../store/applied/cluster-records.ts';
import { commit } from '../store/core/commit.ts';
import { putFacts } from '../store/facts/facts.ts';
import { revokeHost } from '../store/hosts/hosts.ts';
import { bedForEach } from '../testing/bed.ts';
import { all, outcomes } from '../testing/controller.ts';

/** A member without facts. Neither its cluster's catalogs nor those of the cluster's dependents can be computed yet. */
const UNSEEN = 'c' as HostName;
const DEFERRED = ['store@a', 'store@b', 'store@c', 'web@a', 'web@d'];

const bed = bedForEach();

beforeEach(async () => {
  await bed.controller.database.run('DELETE FROM facts WHERE host = ?', UNSEEN);
});

const reportFacts = async () => {
  const facts = { hostname: 'c', cpu: { unknown: 'x' }, mem: { unknown: 'x' }, net: { unknown: 'x' }, mounts: [] };
  await commit(bed.controller.database, putFacts(UNSEEN, '3'.repeat(64) as Sha256, facts as unknown as Facts));
};
const eventNames = (events: readonly RunEvent[], instance: string): readonly string[] =>
  events.flatMap((entry) => ('instance' in entry && entry.instance === instance ? [entry.event] : []));

test('shows what a deferred instance is waiting for', async () => {
  const planned = all(await bed.controller.finished(await bed.controller.plan()), 'planned');
  const deferred = planned.filter(({ outcome }) => outcome === 'skipped').map(({ instance }) => instance as string);
  expect(deferred).toEqual(DEFERRED);
  expect(planned.find(({ instance }) => instance === ('web@d' as never))?.fault?.message).toBe('known after store');
});

test('counts deferred instances as changes, even if nothing else would change', async () => {
  await bed.controller.finished(await bed.controller.apply(await bed.controller.plan()));
  const plan = await bed.controller.plan();
  const events = await bed.controller.finished(plan);
  expect(new Set(all(events, 'planned').map(({ outcome }) => outcome))).toEqual(new Set(['ok', 'skipped']));
  expect(await readPlan(bed.controller.database, plan)).toMatchObject({ outcome: 'changed', hosts: { count: 4 } });
  await commit(bed.controller.database, revokeHost(UNSEEN));
  const withUnreachable = await bed.controller.finished(await bed.controller.plan());
  expect(all(withUnreachable, 'finished')).toMatchObject([{ outcome: 'changed' }]);
});

test('reports a revoked member as unreachable, because its facts will never arrive', async () => {
  await commit(bed.controller.database, revokeHost(UNSEEN));
  const planned = all(await bed.controller.finished(await bed.controller.plan()), 'planned');
  expect(planned.filter(({ outcome }) => outcome === 'unreachable')).toMatchObject([
    { instance: 'store@c', fault: { code: 'revoked' } },
  ]);
});

test('plans and applies deferred instances in the same run, in dependency order', async () => {
  const plan = await bed.controller.plan();
  await reportFacts();
  const events = await bed.controller.finished(await bed.controller.apply(plan));
  expect(outcomes(events)).toEqual({
    ...Object.fromEntries(DEFERRED.map((id) => [id, 'changed'])),
    'lone@d': 'changed',
  });
  const order = eventNames(events, 'web@d');
  expect(order.filter((event) => event !== 'held').slice(0, 4)).toEqual(['planned', 'known', 'planned', 'assigned']);
  const at = (event: string, instance: string) =>
    events.findIndex((entry) => entry.event === event && 'instance' in entry && entry.instance === instance);
  expect(at('known', 'web@d')).toBeGreaterThan(at('ended', 'store@a'));
  expect(all(events, 'decided')).toMatchObject([{ use: 'store' }]);
  expect(await clusterRecord(bed.controller.database, 'fleet', 'store' as never)).toMatchObject({
    founder: 'a',
    formed: true,
  });
  const again = await bed.controller.finished(await bed.controller.plan());
  expect(all(again, 'planned').map(({ outcome }) => outcome)).toEqual(Array(6).fill('ok'));
});

test('skips instances that are still unknown, with a reason, and applies the rest', async () => {
  const events = await bed.controller.finished(await bed.controller.apply(await bed.controller.plan()));
  expect(outcomes(events)).toEqual({
    ...Object.fromEntries(DEFERRED.map((id) => [id, 'skipped'])),
    'lone@d': 'changed',
  });
  expect(all(events, 'ended').find(({ instance }) => instance === ('store@a' as never))?.fault?.message).toBe(
    'known after c reports its facts',
  );
  expect(all(events, 'known')).toEqual([]);
  expect(await clusterRecord(bed.controller.database, 'fleet', 'store' as never)).toBeNull();
});

test('resumes from the recorded events after a controller restart', async () => {
  const release = bed.agent('b').hold();
  const plan = await bed.controller.plan();
  await reportFacts();
  const run = await bed.controller.apply(plan);
  for await (const { body } of (await bed.controller.runs.logOf(run)).events(0, true, AbortSignal.timeout(120_000))) {
    if (body.event === 'assigned' && body.instance === ('store@b' as never)) break;
  }
  await bed.controller.close();
  await bed.open();
  release?.();
  const events = await bed.controller.finished(run);
  expect(Object.values(outcomes(events))).toEqual(Array(6).fill('changed'));
  expect(
    all(events, 'known')
      .map(({ instance }) => instance as string)
      .sort(),
  ).toEqual([...DEFERRED].sort());
  expect(all(events, 'decided')).toHaveLength(1);
});
