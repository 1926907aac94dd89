import type { HostName, RunEvent, RunId, Tag } from '@rolecall/protocol';
import { appliedOf } from '../store/applied/applied.ts';
import { appliedStates } from '../store/applied/applied-state.ts';
import { clusterRecord } from '../store/applied/cluster-records.ts';
import { type Bed, bedForEach } from '../testing/bed.ts';
import { all, outcomes } from '../testing/controller.ts';

const bed = bedForEach();
let first: RunId;

beforeEach(async () => {
  first = await bed.controller.apply(await bed.controller.plan());
  await bed.controller.finished(first);
});

const has = (host: string, resource: string): boolean | undefined => bed.agent(host).has(resource);
const execute = async (more: Parameters<Bed['controller']['plan']>[0]): Promise<readonly RunEvent[]> =>
  bed.controller.finished(await bed.controller.apply(await bed.controller.plan(more)));
const shrink = () => execute({ bundle: bed.world.shrunk });
const applied = async () => [...(await appliedOf(bed.controller.database, 'fleet')).keys()];

describe('an instance that the site no longer declares', () => {
  test('is removed, whether a role, a member or a whole host was dropped', async () => {
    const events = await shrink();
    expect(outcomes(events)).toEqual({
      'store@a': 'changed',
      'store@b': 'changed',
      'page@a': 'changed',
      'store@c': 'removed',
      'web@d': 'removed',
      'lone@d': 'removed',
    });
    expect([has('c', 'file:/etc/store'), has('d', 'file:/etc/web'), has('d', 'file:/etc/lone')]).toEqual([
      false,
      false,
      false,
    ]);
    expect([has('a', 'file:/etc/store'), has('b', 'file:/etc/store')]).toEqual([true, true]);
    expect((await applied()).sort()).toEqual(['page@a', 'store@a', 'store@b']);
  });

  test('is removed after its dependents', async () => {
    const order = all(await shrink(), 'ended').map(({ instance }) => instance as string);
    expect(order.indexOf('store@c')).toBeGreaterThan(order.indexOf('web@d'));
  });

  test('does not appear in the next plan', async () => {
    await shrink();
    const events = await bed.controller.finished(await bed.controller.plan({ bundle: bed.world.shrunk }));
    expect(
      all(events, 'planned')
        .map(({ instance, outcome }) => `${instance} ${outcome}`)
        .sort(),
    ).toEqual(['page@a ok', 'store@a ok', 'store@b ok']);
  });

  test('is kept if the tags do not select its use', async () => {
    const events = await execute({ bundle: bed.world.shrunk, tags: ['store' as Tag] });
    expect(outcomes(events)).toEqual({ 'store@a': 'changed', 'store@b': 'changed', 'store@c': 'removed' });
    expect([has('a', 'file:/etc/web'), has('d', 'file:/etc/web'), has('d', 'file:/etc/lone')]).toEqual([
      true,
      true,
      true,
    ]);
    expect(await applied()).toEqual(expect.arrayContaining(['web@a', 'web@d', 'lone@d']));
    const shrunk = (await appliedStates(bed.controller.database, 'fleet')).filter(
      ({ bundle }) => bundle === bed.world.shrunk,
    );
    expect(shrunk.map(({ instance }) => instance)).toEqual(['store@a', 'store@b']);
    const others = await execute({ bundle: bed.world.shrunk, skipTags: ['store' as Tag] });
    expect(outcomes(others)).toEqual({ 'page@a': 'changed', 'web@d': 'removed' });
    // The use is no longer in the site, so its tags are unknown.
    expect(has('d', 'file:/etc/lone')).toBe(true);
    await expect(bed.controller.plan({ tags: ['stroe' as Tag] })).rejects.toThrow('no use, role or tag called stroe');
  });

  test('is kept if a dependent fails', async () => {
    const refuse = bed.agents.get('d' as HostName);
    if (refuse !== undefined) refuse.behaviour.fault = () => ({ code: 'command_failed', message: 'no' });
    const events = await shrink();
    expect(outcomes(events)).toMatchObject({ 'web@d': 'failed', 'store@c': 'skipped' });
    expect(has('c', 'file:/etc/store')).toBe(true);
    expect(await applied()).toEqual(expect.arrayContaining(['web@d', 'store@c', 'lone@d']));
  });
});

test('a renamed use takes over the resources of its old name', async () => {
  await shrink();
  expect(has('a', 'file:/etc/web')).toBe(true);
});

describe('destroy', () => {
  test('removes the whole site, dependents first, and forgets its clusters', async () => {
    const events = await execute({ intent: { is: 'destroy' } });
    expect(new Set(Object.values(outcomes(events)))).toEqual(new Set(['removed']));
    expect(['a', 'b', 'c'].map((host) => has(host, 'file:/etc/store'))).toEqual([false, false, false]);
    const order = all(events, 'ended').map(({ instance }) => instance as string);
    expect(order.indexOf('store@a')).toBeGreaterThan(order.indexOf('web@d'));
    expect(await applied()).toEqual([]);
    expect(await clusterRecord(bed.controller.database, 'fleet', 'store')).toBeNull();
  });

  test('leaves hosts outside the limit alone', async () => {
    await execute({ intent: { is: 'destroy' }, limit: 'd' });
    expect([has('d', 'file:/etc/lone'), has('a', 'file:/etc/store')]).toEqual([false, true]);
  });
});

describe('rollback', () => {
  test('removes everything that the first apply created, dependents first', async () => {
    const events = await execute({ intent: { is: 'undo', run: first } });
    expect(['a', 'b', 'c', 'd'].map((host) => has(host, 'file:/etc/store') || has(host, 'file:/etc/web'))).toEqual([
      false,
      false,
      false,
      false,
    ]);
    const order = all(events, 'ended').map(({ instance }) => instance as string);
    expect(order.indexOf('store@b')).toBeGreaterThan(order.indexOf('web@d'));
    expect(await applied()).toEqual([]);
  });

  test('restores the instances that a later apply removed, and their applied state', async () => {
    const before = await appliedOf(bed.controller.database, 'fleet');
    const later = await bed.controller.apply(await bed.controller.plan({ bundle: bed.world.shrunk }));
    await bed.controller.finished(later);
    await execute({ intent: { is: 'undo', run: later } });
    expect([has('c', 'file:/etc/store'), has('d', 'file:/etc/lone')]).toEqual([true, true]);
    const back = await appliedOf(bed.controller.database, 'fleet');
    expect(back.get('store@c' as never)).toBe(before.get('store@c' as never));
    expect(back.get('lone@d' as never)).toBe(before.get('lone@d' as never));
  });

  test('restores the right version after an earlier rollback', async () => {
    const before = await appliedOf(bed.controller.database, 'fleet');
    for (let round = 0; round < 2; round++) {
      const later = await bed.controller.apply(await bed.controller.plan({ bundle: bed.world.shrunk }));
      await bed.controller.finished(later);
      await execute({ intent: { is: 'undo', run: later } });
    }
    expect((await appliedOf(bed.controller.database, 'fleet')).get('store@a' as never)).toBe(
      before.get('store@a' as never),
    );
  });

  test('is rejected if a later run changed the same instances', async () => {
    await shrink();
    await expect(bed.controller.plan({ intent: { is: 'undo', run: first } })).rejects.toThrow(/changed .* after run/);
  });

  test.each([
    ['of a plan', async () => bed.controller.plan(), 'is a plan and made no changes'],
    ['of a nonexistent run', async () => '20200101-000000-aaaaa' as RunId, 'run 20200101-000000-aaaaa not found'],
  ])('%s is rejected', async (_what, run, message) => {
    const undone = await run();
    await expect(bed.controller.plan({ intent: { is: 'undo', run: undone } })).rejects.toThrow(message);
  });
});
