import type { Input } from '@rolecall/protocol';
import {
  contentOf,
  makeAgents,
  makeWorld,
  openController,
  outcomes,
  type TestController,
  type World,
} from '../testing/controller.ts';

let world: World;
let controller: TestController;

afterAll(async () => {
  await controller?.close();
  await world?.close();
});

test('a resumed restore repeats its steps whenever the backup differs from that of the last attempt', async () => {
  const agents = makeAgents();
  for (const { behaviour } of agents.values()) {
    behaviour.fault = (assignment) =>
      assignment.includes('restore-count@') ? { code: 'command_failed', message: 'rows are missing' } : undefined;
  }
  world = await makeWorld();
  controller = await openController(world, world.fresh(), agents);
  const bundle = await controller.services.blobs.put(await contentOf('recipes'));
  await controller.finished(await controller.apply(await controller.plan({ bundle })));
  const loads = [];
  for (const from of ['a', 'a', 'b', 'a', 'a']) {
    const restore = { is: 'recipe', recipe: 'restore', use: 'db', host: null, to: null, ticket: null, former: 'none' };
    const intent = { ...restore, given: { from } } as unknown as Input<'runs.start'>['intent'];
    const events = await controller.finished(await controller.apply(await controller.plan({ bundle, intent })));
    loads.push(outcomes(events)[`db.restore-load-${from}@-`]);
  }
  expect(loads).toEqual(['changed', 'ok', 'changed', 'changed', 'ok']);
});
