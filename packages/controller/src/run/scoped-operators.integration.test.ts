import type { Grant, RunId } from '@rolecall/protocol';
import { reachOf } from '../auth/operators/reach.ts';
import { createdOf } from '../store/runs/runs.ts';
import { bedForEach } from '../testing/bed.ts';
import { HOSTS, outcomes } from '../testing/controller.ts';

const bed = bedForEach();

/** Starts a run as an operator with these grants. */
function start(
  grants: readonly Grant[],
  more: { readonly plan?: RunId; readonly limit?: string } = {},
): Promise<RunId> {
  const { database, runs } = bed.controller;
  const { plan = null, limit = null } = more;
  return runs.start(
    {
      ...{ mode: plan === null ? 'plan' : 'apply', intent: { is: 'converge' }, bundle: bed.world.bundle },
      ...{ plan, limit, resumes: null, expects: null, simulate: false },
    },
    'eve',
    {
      reach: reachOf(database, 'eve', 'runs.start', grants),
      needsApproval: grants.some(({ approval }) => approval) ? () => true : undefined,
    },
  );
}

/** Returns a set that collects the hosts queried from now on. */
function watchQueries(): Set<string> {
  const queried = new Set<string>();
  for (const host of HOSTS) {
    const { behaviour } = bed.agent(host);
    const answer = behaviour.answer;
    behaviour.answer = (ask) => {
      queried.add(host);
      return answer(ask);
    };
  }
  return queried;
}

test('rejects a plan for out-of-scope hosts by name, without querying them', async () => {
  const queried = watchQueries();
  await expect(start([{ access: 'operate', where: 'host = d' }])).rejects.toThrow(
    'eve has no permission for planning or applying on 3 of the hosts involved',
  );
  expect([...queried].filter((host) => host !== 'd')).toEqual([]);
});

test('plans and applies the in-scope part of a site without querying other hosts', async () => {
  await bed.controller.finished(await bed.controller.apply(await bed.controller.plan()));
  bed.agent('d').alter('file:/etc/lone');
  const queried = watchQueries();
  const mine: Grant[] = [{ access: 'operate', where: 'host = d' }];
  const plan = await start(mine, { limit: 'd' });
  await bed.controller.finished(plan);
  const run = await start(mine, { plan, limit: 'd' });
  expect(outcomes(await bed.controller.finished(run))).toMatchObject({ 'lone@d': 'changed' });
  expect(await createdOf(bed.controller.database, run)).toMatchObject({ operator: 'eve', within: ['host = d'] });
  expect([...queried].filter((host) => host !== 'd')).toEqual([]);
});

test("rejects applying another operator's plan to out-of-scope hosts", async () => {
  const plan = await bed.controller.plan();
  await expect(start([{ access: 'operate', where: 'host = d' }], { plan })).rejects.toMatchObject({
    code: 'not_allowed',
  });
});

test('lets an operator who needs approval plan but not apply', async () => {
  const plan = await start([{ access: 'operate', approval: true }]);
  await bed.controller.finished(plan);
  await expect(start([{ access: 'operate', approval: true }], { plan })).rejects.toMatchObject({
    code: 'needs_approval',
  });
});
