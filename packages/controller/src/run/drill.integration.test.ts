import type { Catalog, HostName, Input, RunEvent, RunId } from '@rolecall/protocol';
import { appliedOf, noteApplied, sitesWith } from '../store/applied/applied.ts';
import { clusterRecord } from '../store/applied/cluster-records.ts';
import { jobRecord } from '../store/applied/jobs.ts';
import { lastDrillOf } from '../store/content/drills.ts';
import { commit } from '../store/core/commit.ts';
import { heldLocks } from '../store/runs/locks.ts';
import { eventsOf, listRuns } from '../store/runs/runs.ts';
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

type Intent = Input<'runs.start'>['intent'];

let world: World;
let content: Uint8Array;
let agents: ReadonlyMap<HostName, FakeAgent>;
let controller: TestController;
let file: string;
let empty: string;

const d = 'd' as HostName;
const BACKUP = 'b'.repeat(64);
const OWN_SITE = 'recipes (drill of db)';
const SUCCESS = {
  'db.drill-empty@-': 'ok',
  'db.drill-fetch@-': 'changed',
  'db@d': 'changed',
  'db.drill-count@-': 'changed',
  'db.drill-tidy@-': 'changed',
  'db-drill@d': 'removed',
};

beforeAll(async () => {
  world = await makeWorld();
  content = await contentOf('recipes');
});
afterAll(() => world?.close());

/** Applies the site on a, b and c. Host d is the spare. */
async function begin(): Promise<void> {
  agents = makeAgents();
  empty = 'yes';
  for (const agent of agents.values()) {
    agent.behaviour.answer = () => ({ is: 'value', value: { size: 1, mode: 0o644, content: empty } });
    agent.prints = 'a line\n1000 keys, hash 7\n';
  }
  file = world.fresh();
  controller = await open();
  await controller.finished(await controller.apply(await controller.plan({ bundle: await bundle() })));
}
beforeEach(begin);
afterEach(() => controller?.close());

const open = () =>
  openController(world, file, agents, {
    pace: { patience: { othersMs: 2_000, lastMs: 2_000 }, proofMs: 2_000, momentMs: 60_000 },
  });
const bundle = async () => controller.services.blobs.put(content);
const drillIntent = (on: readonly string[] | undefined, more: object = {}): Intent =>
  ({
    ...{ is: 'recipe', recipe: 'drill', use: 'db', host: null, to: null, given: { from: BACKUP } },
    ...{ ...(on === undefined ? {} : { on }), ticket: null, former: 'none', ...more },
  }) as unknown as Intent;
const drill = drillIntent(['d']);
const planned = async (intent: Intent): Promise<RunId> => controller.plan({ bundle: await bundle(), intent });
const started = async (intent: Intent): Promise<RunId> => controller.apply(await planned(intent));
const execute = async (intent: Intent): Promise<readonly RunEvent[]> => controller.finished(await started(intent));
const agent = (host: HostName): FakeAgent => agents.get(host) as FakeAgent;
const locks = async () => (await heldLocks(controller.database)).map(({ name, holder }) => `${name} ${holder}`);
/** Returns the resources planned for the throwaway host. */
async function plannedResources(plan: RunId): Promise<Catalog['resources']> {
  const [graph] = all(await bodies(plan), 'graph');
  const hash = graph?.instances.find(({ instance }) => instance === ('db@d' as never))?.catalog;
  const stored = await controller.services.blobs.get(hash as never);
  return (JSON.parse(Buffer.from(stored as Uint8Array).toString('utf8')) as Catalog).resources;
}
const isClear = () => !agent(d).has('file:/etc/db');
const storedState = async () => ({
  applied: [...(await appliedOf(controller.database, OWN_SITE))],
  record: await clusterRecord(controller.database, OWN_SITE, 'db'),
  job: await jobRecord(controller.database, OWN_SITE, 'db' as never, 'drill-count' as never),
  locks: await locks(),
});
const CLEAN_STATE = { applied: [], record: null, job: undefined, locks: [] };
const fails = (host: HostName, what: string): void => {
  agent(host).behaviour.fault = (assignment) =>
    assignment.includes(what) ? { code: 'command_failed', message: 'no' } : undefined;
};

describe('a drill', () => {
  test('restores onto spare hosts, verifies the result and cleans up', async () => {
    const before = await appliedOf(controller.database, 'recipes');
    const events = await execute(drill);
    expect(outcomes(events)).toEqual(SUCCESS);
    expect(isClear()).toBe(true);
    expect(await storedState()).toEqual(CLEAN_STATE);
    expect(await appliedOf(controller.database, 'recipes')).toEqual(before);
    expect(await sitesWith(controller.database, 'db@d' as never)).toEqual([]);
  });

  test('records its result in the run, the audit log and the backup', async () => {
    const events = await execute(drill);
    expect(all(events, 'noted').map(({ note }) => note)).toContain('restore verified: 1000 keys, hash 7');
    expect(await lastDrillOf(controller.database, BACKUP)).toMatchObject({
      ...{
        site: 'recipes',
        use: 'db',
        found: '1000 keys, hash 7',
        run: (await listRuns(controller.database, 1))[0]?.run,
      },
    });
    expect((await controller.services.audit.list(1))[0]).toMatchObject({
      verb: 'drill.passed',
      subject: expect.stringContaining(`recipes: db from ${BACKUP}: 1000 keys, hash 7`),
    });
  });

  test('leaves the real site unchanged', async () => {
    await execute(drill);
    const plan = await controller.plan({ bundle: await bundle() });
    const events = (await eventsOf(controller.database, plan)).map(({ body }) => body);
    expect(all(events, 'finished').map(({ outcome }) => outcome)).toEqual(['ok']);
    expect(all(events, 'noted')).toEqual([]);
  });

  test('marks its resources for removal unless they already existed', async () => {
    const plan = await planned(drill);
    expect((await plannedResources(plan)).map(({ remove }) => remove)).toEqual(['made']);
    const [graph] = all(await bodies(plan), 'graph');
    expect(graph?.instances.at(-1)?.step).toMatchObject({ does: 'remove', always: true });
  });

  test('does not mark resources that a real role on the spare host also declares', async () => {
    const [graph] = all(await bodies(await planned(drill)), 'graph');
    const catalog = graph?.instances.find(({ instance }) => instance === ('db@d' as never))?.catalog;
    const neighbour = { site: 'other', instance: 'app@d', catalog, after: [], output: null, frozen: null, run: 'r' };
    await commit(controller.database, noteApplied(neighbour as never));
    expect((await plannedResources(await planned(drill))).map(({ remove }) => remove)).toEqual([undefined]);
  });

  test("uses the role's drill parameters, falling back to the site's", async () => {
    const plan = await planned(drill);
    expect(JSON.stringify(await plannedResources(plan))).toContain('d of d as ever');
  });

  test('does not block applies of the real site', async () => {
    const release = agent(d).hold();
    const run = await started(drill);
    await until(async () => (await locks()).length > 0, 'its lock');
    expect(await locks()).toEqual(['cluster:db-drill:topology db.drill@-']);
    const applied = await execute({ is: 'converge' } as Intent);
    expect(all(applied, 'finished').map(({ outcome }) => outcome)).toEqual(['ok']);
    agent(d).behaviour.pause = () => Promise.resolve();
    release();
    expect(outcomes(await controller.finished(run))).toEqual(SUCCESS);
  });
});

describe('a drill that fails', () => {
  test('during verification is not recorded as passed, and cleans up', async () => {
    fails(d, 'drill-count@');
    const events = await execute(drill);
    expect(outcomes(events)).toEqual({ ...SUCCESS, 'db.drill-count@-': 'failed' });
    expect(isClear()).toBe(true);
    expect(await storedState()).toEqual(CLEAN_STATE);
    expect(await lastDrillOf(controller.database, BACKUP)).toBeNull();
  });

  test('before applying anything cleans up, and the next drill starts afresh', async () => {
    fails(d, 'drill-fetch@');
    expect(outcomes(await execute(drill))).toMatchObject({ 'db@d': 'skipped', 'db-drill@d': 'removed' });
    fails(d, 'nothing');
    expect(outcomes(await execute(drill))).toEqual(SUCCESS);
  });

  test('during cleanup still passes, and rerunning it finishes the cleanup', async () => {
    fails(d, 'db-drill@');
    expect(outcomes(await execute(drill))).toEqual({ ...SUCCESS, 'db-drill@d': 'failed' });
    expect([isClear(), await locks()]).toEqual([false, ['cluster:db-drill:topology db.drill@-']]);
    expect(await lastDrillOf(controller.database, BACKUP)).not.toBeNull();
    fails(d, 'nothing');
    // A cleanup ignores the answers of the half-removed cluster.
    empty = 'no';
    await expect(planned(drillIntent(['c']))).rejects.toMatchObject({ code: 'recipe_unfinished' });
    const events = await execute(drill);
    expect(outcomes(events)).toEqual({ 'db.drill-tidy@-': 'ok', 'db-drill@d': 'removed' });
    expect(events.at(-1)).toMatchObject({ outcome: 'failed', fault: { code: 'not_checked' } });
    expect(isClear()).toBe(true);
    expect(await storedState()).toEqual(CLEAN_STATE);
    empty = 'yes';
    expect(outcomes(await execute(drill))).toEqual(SUCCESS);
  });
});

test.each<[string, Intent, string]>([
  ['without hosts', drillIntent(undefined), 'specify them with --on'],
  ['on a member', drillIntent(['b']), 'cannot use b for the drill: it already runs db'],
  ['on a host that is not enrolled', drillIntent(['x']), 'x was never enrolled'],
  ['for a role without a drill', drillIntent(['d'], { use: 'plain' }), 'has no drill recipe'],
  ['of one member', drillIntent(['d'], { host: 'b' }), 'drill applies to all of db'],
])('rejects a drill %s', async (_, intent, expected) => {
  await expect(planned(intent)).rejects.toMatchObject({ message: expect.stringContaining(expected) });
  expect(await locks()).toEqual([]);
});

test('rejects --on for recipes other than drill', async () => {
  const intent = drillIntent(['d'], { recipe: 'replace', host: 'b', to: 'd' });
  await expect(planned(intent)).rejects.toMatchObject({ code: 'no_drill' });
});

test('completes and cleans up if the controller restarts after any event', async () => {
  const undisturbed = await execute(drill);
  const first = undisturbed.findIndex(({ event }) => event === 'begun');
  for (let cut = first; cut < undisturbed.length; cut += 4) {
    await controller.close();
    await begin();
    const id = await started(drill);
    await until(async () => (await bodies(id)).length > cut, `event ${cut}`);
    await controller.close();
    controller = await open();
    expect(outcomes(await controller.finished(id))).toEqual(SUCCESS);
    expect([isClear(), await storedState()]).toEqual([true, CLEAN_STATE]);
  }
});

const bodies = async (id: RunId): Promise<readonly RunEvent[]> =>
  (await eventsOf(controller.database, id)).map(({ body }) => body);
