import type { HostName, RunEvent } from '@rolecall/protocol';
import { heldLocks } from '../store/runs/locks.ts';
import {
  all,
  contentOf,
  makeAgents,
  makeWorld,
  openController,
  outcomes,
  type TestController,
  type World,
} from '../testing/controller.ts';
import type { FakeAgent } from '../testing/fake-agent.ts';
import { stageTimeline } from '../testing/stage-timeline.ts';

let world: World;
let controller: TestController;
let agents: ReadonlyMap<HostName, FakeAgent>;

const upgrade = {
  is: 'recipe',
  recipe: 'upgrade',
  use: 'vault',
  host: null,
  to: null,
  given: {},
  ticket: null,
  former: 'none',
};

const bundle = async (site: string) => controller.services.blobs.put(await contentOf(site));
async function execute(intent?: typeof upgrade): Promise<readonly RunEvent[]> {
  const plan = { bundle: await bundle(intent === undefined ? 'upgrade-old' : 'upgrade-new') };
  const made = await controller.plan(intent === undefined ? plan : { ...plan, intent: intent as never });
  return controller.finished(await controller.apply(made));
}

beforeAll(async () => {
  world = await makeWorld();
});
afterAll(() => world?.close());
beforeEach(async () => {
  agents = makeAgents();
  controller = await openController(world, world.fresh(), agents);
  await execute();
});
afterEach(() => controller?.close());

test('stages the release on every member before the point of no return', async () => {
  const events = await execute(upgrade);
  expect(outcomes(events)).toEqual({ 'vault@a': 'changed', 'vault@b': 'changed', 'vault@c': 'changed' });
  const steps = stageTimeline(events);
  const staged = steps.lastIndexOf('end stage');
  expect(steps.slice(0, staged + 1).toSorted()).toEqual([
    ...Array(3).fill('begin stage'),
    ...Array(3).fill('end stage'),
  ]);
  expect(new Set(steps.slice(staged + 1))).toEqual(new Set(['passed', 'begin converge', 'end converge']));
  expect(await heldLocks(controller.database)).toEqual([]);
});

test('changes no member and keeps no lock if staging fails, and succeeds on retry', async () => {
  const agent = agents.get('b' as HostName) as FakeAgent;
  agent.behaviour.fault = () => ({ code: 'disk_full', message: 'no room' });
  const failed = await execute(upgrade);
  expect(outcomes(failed)).toEqual({ 'vault@a': 'skipped', 'vault@b': 'failed', 'vault@c': 'skipped' });
  expect(all(failed, 'ended').find(({ instance }) => instance === 'vault@a')?.fault?.message).toBe(
    'vault@b was not staged, and all members must be staged before any is changed',
  );
  expect(stageTimeline(failed)).not.toContain('begin converge');
  expect(all(failed, 'passed')).toEqual([]);
  expect(await heldLocks(controller.database)).toEqual([]);
  agent.behaviour.fault = () => undefined;
  const events = await execute(upgrade);
  expect(new Set(Object.values(outcomes(events)))).toEqual(new Set(['changed']));
  expect(await heldLocks(controller.database)).toEqual([]);
});
