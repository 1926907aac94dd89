import type { AssignmentId, HostName } from '@rolecall/protocol';
import { everyAsync } from '../../async-arrays.ts';
import { heldLocks } from '../../store/runs/locks.ts';
import { all, makeAgents, makeWorld, openController, outcomes, until, type World } from '../../testing/controller.ts';
import { stageTimeline } from '../../testing/stage-timeline.ts';

let world: World;
beforeAll(async () => {
  world = await makeWorld('together');
});
afterAll(() => world?.close());

const isStage = (assignment: AssignmentId): boolean => assignment.includes('/stage/');

describe('a role whose members change together', () => {
  test('stages every host first, then changes all members concurrently', async () => {
    const controller = await openController(world, world.fresh(), makeAgents());
    const events = await controller.finished(await controller.apply(await controller.plan()));
    expect(new Set(Object.values(outcomes(events)))).toEqual(new Set(['changed']));
    const steps = stageTimeline(events);
    expect(steps.lastIndexOf('end stage')).toBeLessThan(steps.indexOf('begin converge'));
    expect(steps.slice(steps.indexOf('begin converge')).slice(0, 3)).toEqual(Array(3).fill('begin converge'));
    const catalogs = all(events, 'assigned').map(({ assignment, catalog }) => ({
      isFirst: isStage(assignment),
      catalog,
    }));
    const contents = await Promise.all(
      catalogs.filter(({ isFirst }) => isFirst).map(async ({ catalog }) => controller.services.blobs.get(catalog)),
    );
    const prepared = contents.map((bytes) => JSON.parse(Buffer.from(bytes ?? []).toString('utf8')).prepares);
    expect(prepared.sort()).toEqual(catalogs.flatMap(({ isFirst, catalog }) => (isFirst ? [] : [catalog])).sort());
    const again = await controller.finished(await controller.apply(await controller.plan()));
    expect(all(again, 'assigned')).toEqual([]);
    await controller.close();
  });

  test('changes no member if one fails to stage', async () => {
    const agents = makeAgents();
    const controller = await openController(world, world.fresh(), agents);
    const agent = agents.get('b' as HostName);
    if (agent !== undefined) agent.behaviour.fault = () => ({ code: 'disk_full', message: 'no room' });
    const events = await controller.finished(await controller.apply(await controller.plan()));
    expect(outcomes(events)).toEqual({ 'store@a': 'skipped', 'store@b': 'failed', 'store@c': 'skipped' });
    expect(stageTimeline(events).filter((step) => !step.endsWith(' stage'))).toEqual([]);
    await controller.close();
  });

  test('holds the maintenance lock, and skips members if a retained lock blocks it', async () => {
    const agents = makeAgents();
    const controller = await openController(world, world.fresh(), agents);
    const { database } = controller;
    await database.run(
      "INSERT INTO lock (name, site, run, term, holder, since, kept) VALUES (?, 'other', 'gone', 1, 'store.repair@-', 0, 1)",
      'cluster:store:topology',
    );
    const refused = await controller.finished(await controller.apply(await controller.plan()));
    expect(stageTimeline(refused).filter((step) => !step.endsWith(' stage'))).toEqual([]);
    expect(all(refused, 'ended').map(({ outcome, fault }) => [outcome, fault?.code])).toEqual([
      ['skipped', 'locked'],
      ['skipped', 'not_together'],
      ['skipped', 'not_together'],
    ]);
    await database.run('DELETE FROM lock');
    const go = Promise.withResolvers<void>();
    for (const { behaviour } of agents.values())
      behaviour.pause = (assignment) => (isStage(assignment) ? Promise.resolve() : go.promise);
    const run = await controller.apply(await controller.plan());
    await until(async () => (await heldLocks(database)).length > 0, 'members are changed');
    expect(await heldLocks(database)).toMatchObject([{ name: 'cluster:store:maintenance', holder: 'store@-', run }]);
    go.resolve();
    expect(new Set(Object.values(outcomes(await controller.finished(run))))).toEqual(new Set(['changed']));
    expect(await heldLocks(database)).toEqual([]);
    await controller.close();
  });

  test('resumes if the controller restarts during staging', async () => {
    const agents = makeAgents();
    const file = world.fresh();
    const first = await openController(world, file, agents);
    const release = agents.get('c' as HostName)?.hold();
    const run = await first.apply(await first.plan());
    await until(
      async () =>
        everyAsync(
          ['a', 'b'],
          async (host) => (await first.runs.logOf(run)).state.instances.get(`store@${host}` as never)?.staged,
        ),
      'two are staged',
    );
    await first.close();
    const second = await openController(world, file, agents);
    release?.();
    const events = await second.finished(run);
    expect(new Set(Object.values(outcomes(events)))).toEqual(new Set(['changed']));
    expect([...agents.values()].flatMap(({ executed }) => executed).filter(isStage)).toHaveLength(3);
    const steps = stageTimeline(events);
    expect(steps.lastIndexOf('end stage')).toBeLessThan(steps.indexOf('begin converge'));
    await second.close();
  });
});
