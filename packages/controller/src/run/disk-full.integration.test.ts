import { makeAgents, makeWorld, openController, outcomes, until } from '../testing/controller.ts';

test("pauses an apply while the controller's disk is full, and completes it once there is space", async () => {
  const world = await makeWorld();
  const controller = await openController(world, world.fresh(), makeAgents());
  try {
    const { database, engine } = controller;
    const run = await controller.apply(await controller.plan());
    const { transact } = engine;
    engine.transact = () => Promise.reject(Object.assign(new Error('database or disk is full'), { errcode: 13 }));
    await until(() => database.writes.fullAt !== undefined, 'a write fails');
    engine.transact = transact;
    const events = await controller.finished(run);
    expect(events.at(-1)).toMatchObject({ event: 'finished', outcome: 'changed' });
    expect(new Set(Object.values(outcomes(events)))).toEqual(new Set(['changed']));
  } finally {
    await controller.close();
    world.close();
  }
});
