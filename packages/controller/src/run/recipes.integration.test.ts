import type { HostName, Input, RunEvent, RunId } from '@rolecall/protocol';
import { commit } from '../store/core/commit.ts';
import { revokeHost } from '../store/hosts/hosts.ts';
import { heldLocks } from '../store/runs/locks.ts';
import { createdOf, eventsOf, listRuns } from '../store/runs/runs.ts';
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
import { answerFileProbe, jobsOn } from '../testing/fake-files.ts';

type Intent = Input<'runs.start'>['intent'];

let world: World;
let content: Uint8Array;
let agents: ReadonlyMap<HostName, FakeAgent>;
let controller: TestController;
let file: string;
/** File contents on every host. */
let files: Record<string, string>;

const b = 'b' as HostName;

beforeAll(async () => {
  world = await makeWorld();
  content = await contentOf('recipes');
});
afterAll(() => world?.close());

/** Applies the site, then disconnects one member. */
async function begin(): Promise<void> {
  agents = makeAgents();
  files = { '/lost': 'lost', '/list': 'with', '/whole': 'yes' };
  for (const agent of agents.values()) {
    agent.behaviour.answer = (ask) => answerFileProbe(files, ask);
    agent.behaviour.fault = (assignment) => {
      if (assignment.includes('replace-take-out@')) files['/list'] = 'without';
      return undefined;
    };
  }
  file = world.fresh();
  controller = await open();
  await controller.finished(await controller.apply(await controller.plan({ bundle: await bundle() })));
  controller.hub.unlink(b);
}
beforeEach(begin);
afterEach(() => controller?.close());

const open = (linked?: readonly HostName[]) =>
  openController(world, file, agents, {
    pace: { patience: { othersMs: 2_000, lastMs: 2_000 }, proofMs: 2_000, momentMs: 60_000 },
    ...(linked === undefined ? {} : { linked }),
  });
const bundle = async () => controller.services.blobs.put(content);
const recipeIntent = (recipe: string, host: string | null, to: string | null = null, use = 'db'): Intent =>
  ({ is: 'recipe', recipe, use, host, to, given: {}, ticket: null, former: 'none' }) as Intent;
const planned = async (intent: Intent): Promise<RunId> => controller.plan({ bundle: await bundle(), intent });
const started = async (intent: Intent): Promise<RunId> => controller.apply(await planned(intent));
const execute = async (intent: Intent): Promise<readonly RunEvent[]> => controller.finished(await started(intent));
const replace = recipeIntent('replace', 'b', 'd');
const locks = async () => (await heldLocks(controller.database)).map(({ name, holder }) => `${name} ${holder}`);

describe('a recipe', () => {
  test('runs step by step under its lock, and records the point of no return', async () => {
    const events = await execute(replace);
    expect(outcomes(events)).toEqual({
      'db.replace-lost@-': 'ok',
      'db.replace-mark@-': 'changed',
      'db.replace-take-out@-': 'changed',
      'db@d': 'changed',
      'db@a': 'changed',
      'db@c': 'changed',
      'db.replace-whole@-': 'ok',
      'db.replace-tidy@-': 'changed',
    });
    expect(jobsOn(agents)).toEqual(['db.replace-mark@a', 'db.replace-take-out@a', 'db.replace-tidy@a']);
    const lines = events.map((entry) => ('instance' in entry ? `${entry.event} ${entry.instance}` : entry.event));
    const at = lines.indexOf('passed db.replace-take-out@-');
    expect(lines[at + 1]).toBe('assigned db.replace-take-out@-');
    expect(lines.indexOf('ended db.replace-take-out@-')).toBeLessThan(lines.indexOf('assigned db@d'));
    expect(all(events, 'finished').map(({ outcome }) => outcome)).toEqual(['changed']);
    expect(await locks()).toEqual([]);
    const report = events.find((entry) => entry.event === 'reported' && entry.instance === ('db@d' as never));
    expect(report).toBeDefined();
  });

  test('replaces a member that was revoked first', async () => {
    await commit(controller.database, revokeHost(b));
    const events = await execute(replace);
    expect(outcomes(events)).toMatchObject({ 'db.replace-take-out@-': 'changed', 'db@d': 'changed' });
    expect(all(events, 'finished')).toMatchObject([{ outcome: 'changed' }]);
  });

  test('causes the site to be rejected until it lists the new members', async () => {
    await execute(replace);
    await expect(controller.plan({ bundle: await bundle() })).rejects.toMatchObject({
      code: 'site_behind',
      message: expect.stringContaining('was replaced by d in run'),
    });
    await expect(planned(replace)).rejects.toMatchObject({ code: 'left_before' });
  });

  test('cleans up a replaced member whose host is connected', async () => {
    await controller.hub.link(b);
    const events = await execute(replace);
    expect(outcomes(events)['db@b']).toBe('removed');
    expect(agents.get(b)?.has('file:/etc/db')).toBe(false);
  });

  test('lists its steps in the plan without changing anything', async () => {
    const plan = await planned(replace);
    const events = (await eventsOf(controller.database, plan)).map(({ body }) => body);
    const [graph] = all(events, 'graph');
    expect(graph?.instances.map(({ step }) => [step?.number, step?.does, step?.title])).toEqual([
      [1, 'require', 'b is lost'],
      [2, 'run', 'mark it'],
      [3, 'run', 'take b out'],
      [4, 'apply', 'bring d in'],
      [5, 'apply', 'tell the others'],
      [5, 'apply', 'tell the others'],
      [6, 'wait', 'all is well'],
      [8, 'run', 'tidy up'],
    ]);
    expect(all(events, 'noted').map(({ note }) => note)).toEqual([
      'this is a test',
      'b is offline, so nothing on it will be changed',
      'afterwards, assign db to a, c, d in the site; it cannot be applied until you do',
    ]);
    expect(jobsOn(agents)).toEqual([]);
  });
});

test("accepts an upload only during the step that declares it, under the recipe's ticket", async () => {
  const a = 'a' as HostName;
  const resume = agents.get(a)?.hold();
  const id = await started(recipeIntent('backup', null));
  await until(async () => all(await bodies(id), 'assigned').length > 0, 'assigned');
  const intent = (await createdOf(controller.database, id))?.intent;
  const ticket = intent?.is === 'recipe' ? intent.ticket : undefined;
  expect(ticket).toMatch(/^\d{8}-\d{6}-/);
  const { keptFor } = controller.runs;
  expect([await keptFor(a, 'db.tar'), await keptFor(a, 'other'), await keptFor(b, 'db.tar')]).toEqual([
    ticket,
    undefined,
    undefined,
  ]);
  resume?.();
  await controller.finished(id);
  expect(await keptFor(a, 'db.tar')).toBeUndefined();
});

test('excludes a revoked member that the site no longer lists', async () => {
  const put = async (site: string) => controller.services.blobs.put(await contentOf(site));
  await controller.finished(await controller.apply(await controller.plan({ bundle: await put('lost') })));
  await commit(controller.database, revokeHost('c' as HostName));
  const intent = recipeIntent('backup', null, null, 'ordered');
  const plan = await controller.plan({ bundle: await put('lost-later'), intent });
  const [graph] = all(await bodies(plan), 'graph');
  expect(graph?.instances.map(({ job }) => job?.hosts)).toEqual([['a']]);
});

describe('an invalid recipe request', () => {
  test.each<[string, Intent, string]>([
    [
      'for a role that has no such recipe',
      recipeIntent('move', 'b', 'd'),
      'has no move recipe (available: replace, decommission, backup, restore, drill)',
    ],
    ['for a role without recipes', recipeIntent('decommission', 'a', null, 'plain'), 'it defines no recipes'],
    [
      'that the role refuses',
      recipeIntent('move', 'a', 'd', 'plain'),
      'cannot run "move plain@a to d": it is bound to its host: put it on another one',
    ],
    [
      'for a differently named host, if members must keep their names',
      recipeIntent('replace', 'a', 'x', 'plain'),
      'cannot run "replace plain@a by x": it keeps its name',
    ],
    ['for a nonexistent use', recipeIntent('replace', 'b', 'd', 'other'), 'does not use other'],
    ['to replace a host that is not a member', recipeIntent('replace', 'd', 'c'), 'd is not a member of db'],
    [
      'for a host that is already a member',
      recipeIntent('replace', 'b', 'c'),
      'c cannot replace b: it is already a member of db',
    ],
    ['for a host that is not enrolled', recipeIntent('replace', 'b', 'x'), 'x was never enrolled'],
    ['for the current host of the member', recipeIntent('replace', 'b', 'b'), 'is already on b'],
  ])('%s is rejected', async (_, intent, expected) => {
    const before = (await listRuns(controller.database, 100)).length;
    await expect(planned(intent)).rejects.toMatchObject({ message: expect.stringContaining(expected) });
    expect(await listRuns(controller.database, 100)).toHaveLength(before);
  });

  test("is rejected with the role's message if a requirement fails", async () => {
    files['/lost'] = 'well';
    await expect(planned(replace)).rejects.toMatchObject({
      code: 'not_met',
      message: 'cannot run "replace db@b by d": /lost says well (required: b is lost)',
    });
    expect(await locks()).toEqual([]);
  });

  test('is rejected if the target host is offline', async () => {
    controller.hub.unlink('d' as HostName);
    await expect(planned(replace)).rejects.toMatchObject({ code: 'away' });
  });
});

describe('a recipe that fails partway', () => {
  const failing = async (): Promise<readonly RunEvent[]> => {
    const agent = agents.get('d' as HostName) as FakeAgent;
    agent.behaviour.fault = () => ({ code: 'command_failed', message: 'no' });
    const events = await execute(replace);
    agent.behaviour.fault = () => undefined;
    return events;
  };

  test('runs its finally steps and keeps its lock', async () => {
    const events = await failing();
    expect(outcomes(events)).toMatchObject({ 'db@d': 'failed', 'db@a': 'skipped', 'db.replace-tidy@-': 'changed' });
    expect(await locks()).toEqual(['cluster:db:topology db.replace@b']);
  });

  test('blocks other membership changes', async () => {
    await failing();
    await expect(planned(recipeIntent('replace', 'c', 'd'))).rejects.toMatchObject({
      code: 'recipe_unfinished',
      message: expect.stringContaining('replace db@b from run'),
    });
  });

  test('resumes when requested again, without repeating steps', async () => {
    await failing();
    // Requirements are not checked again after the point of no return.
    files['/lost'] = 'well';
    const events = await execute(replace);
    expect(outcomes(events)).toMatchObject({
      'db.replace-mark@-': 'ok',
      'db.replace-take-out@-': 'ok',
      'db@d': 'changed',
    });
    expect(outcomes(events)).not.toHaveProperty('db.replace-lost@-');
    expect(jobsOn(agents).filter((id) => id !== 'db.replace-tidy@a')).toEqual([
      'db.replace-mark@a',
      'db.replace-take-out@a',
    ]);
    expect(await locks()).toEqual([]);
  });
});

test('changes nothing and releases its locks if cancelled while a requirement is failing', async () => {
  const plan = await planned(replace);
  files['/lost'] = 'well';
  await controller.close();
  controller = await open(['a', 'c', 'd'] as HostName[]);
  const applied = await controller.apply(plan);
  await controller.runs.logOf(applied);
  await until(async () => all(await bodies(applied), 'begun').length > 0, 'begun');
  await (await controller.runs.logOf(applied)).append({ event: 'cancelling', operator: 'ann' });
  const events = await controller.finished(applied);
  expect(outcomes(events)).toMatchObject({ 'db.replace-mark@-': 'cancelled', 'db.replace-tidy@-': 'skipped' });
  expect(jobsOn(agents)).toEqual([]);
  expect(await locks()).toEqual([]);
});

test('runs each step once, in order, and leaves no locks if the controller restarts after any event', async () => {
  const undisturbed = await execute(replace);
  const first = undisturbed.findIndex(({ event }) => event === 'begun');
  for (let cut = first; cut < undisturbed.length; cut += 4) {
    await controller.close();
    await begin();
    const id = await started(replace);
    await until(async () => (await bodies(id)).length > cut, `event ${cut}`);
    await controller.close();
    controller = await open(['a', 'c', 'd'] as HostName[]);
    expect(outcomes(await controller.finished(id))).toEqual(outcomes(undisturbed));
    expect(jobsOn(agents)).toEqual(['db.replace-mark@a', 'db.replace-take-out@a', 'db.replace-tidy@a']);
    expect(await locks()).toEqual([]);
  }
});

const bodies = async (id: RunId): Promise<readonly RunEvent[]> =>
  (await eventsOf(controller.database, id)).map(({ body }) => body);
