import type { HostName, RunEvent, RunId } from '@rolecall/protocol';
import { heldLocks } from '../store/runs/locks.ts';
import {
  all,
  contentOf,
  makeAgents,
  makeWorld,
  openController,
  outcomes,
  type TestController,
  until,
  type World,
} from '../testing/controller.ts';
import type { FakeAgent } from '../testing/fake-agent.ts';
import { jobsOn } from '../testing/fake-files.ts';

/** Expected order. The `index` use is unknown at plan time, because its token comes from a job in the same run. */
const EXPECTED_ORDER = ['keys@a', 'keys.token@-', 'index@b', 'index@c', 'index.build@-', 'index.fill@-', 'web@d'];

let world: World;
let bundle: Uint8Array;
let agents: ReadonlyMap<HostName, FakeAgent>;
let controller: TestController;
let file: string;

beforeAll(async () => {
  world = await makeWorld();
  bundle = await contentOf('later');
});
afterAll(() => world?.close());
beforeEach(async () => {
  begin();
  controller = await openController(world, file, agents);
});
afterEach(() => controller?.close());

function begin(): void {
  agents = makeAgents();
  for (const agent of agents.values()) agent.prints = 'secret-token\n';
  file = world.fresh();
}

const planned = async (): Promise<RunId> => controller.plan({ bundle: await controller.services.blobs.put(bundle) });
const started = async (): Promise<RunId> => controller.apply(await planned());
const applied = async (): Promise<readonly RunEvent[]> => controller.finished(await started());
const everything = (outcome: string) => Object.fromEntries([...EXPECTED_ORDER, 'late@c'].map((id) => [id, outcome]));
const breakJob = (name: string): void => {
  for (const agent of agents.values())
    agent.behaviour.fault = (id) => (id.includes(name) ? { code: 'command_failed', message: 'no' } : undefined);
};

describe('jobs of a use that is unknown at plan time', () => {
  test('run in the same apply, after their members and before their dependents', async () => {
    const plan = await planned();
    const nodes = all(await controller.finished(plan), 'graph').flatMap(({ instances }) => instances);
    expect(nodes.map(({ instance }) => instance as string)).not.toContain('index.build@-');
    const events = await controller.finished(await controller.apply(plan));
    expect(outcomes(events)).toEqual(everything('changed'));
    const ended = all(events, 'ended').map(({ instance }) => instance as string);
    // Members that run concurrently may finish in either order.
    const asUses = (ids: readonly string[]) => ids.map((id) => id.replace(/^index@.*/, 'index'));
    expect(asUses(ended).filter((id) => id !== 'late@c')).toEqual(asUses(EXPECTED_ORDER));
    expect(ended.indexOf('late@c')).toBeGreaterThan(ended.indexOf('index.build@-'));
    expect(jobsOn(agents)).toEqual(['keys.token@a', 'index.build@b', 'index.fill@b']);
    expect(all(events, 'planned').find(({ instance }) => instance === 'index.build@-')?.changes).toMatchObject([
      { action: 'run', reason: 'never run' },
    ]);
    expect(await heldLocks(controller.database)).toEqual([]);
  });

  test('appear in the next plan and do not run again', async () => {
    await applied();
    const events = await applied();
    expect(outcomes(events)).toEqual(everything('ok'));
    expect(jobsOn(agents)).toHaveLength(3);
  });

  test('block later jobs and dependents if they fail, and are retried by the next apply', async () => {
    breakJob('.build@');
    expect(outcomes(await applied())).toMatchObject({
      'index@c': 'changed',
      'index.build@-': 'failed',
      'index.fill@-': 'skipped',
      'late@c': 'skipped',
      'web@d': 'skipped',
    });
    breakJob('nothing');
    expect(outcomes(await applied())).toMatchObject({
      'index.build@-': 'changed',
      'late@c': 'changed',
      'web@d': 'changed',
    });
  });

  test('cause their dependents to be skipped if the use never becomes known', async () => {
    breakJob('.token@');
    expect(outcomes(await applied())).toMatchObject({ 'index@b': 'skipped', 'late@c': 'skipped', 'web@d': 'skipped' });
    expect((agents.get('c' as HostName) as FakeAgent).executed).toEqual([]);
  });

  test('run exactly once even if the controller is killed after any event', async () => {
    const undisturbed = await applied();
    for (let cut = 8; cut < undisturbed.length; cut += 4) {
      await controller.close();
      begin();
      controller = await openController(world, file, agents);
      const run = await started();
      await until(
        async () => (await controller.runs.logOf(run)).state.finished !== null || (await countOf(run)) > cut,
        `event ${cut}`,
      );
      await controller.close();
      controller = await openController(world, file, agents);
      expect(outcomes(await controller.finished(run))).toEqual(everything('changed'));
      expect(jobsOn(agents)).toEqual(['keys.token@a', 'index.build@b', 'index.fill@b']);
      expect(await heldLocks(controller.database)).toEqual([]);
    }
  });
});

const countOf = async (run: RunId): Promise<number> =>
  (await controller.database.get<{ count: number }>('SELECT count(*) AS count FROM run_event WHERE run = ?', run))
    ?.count ?? 0;
