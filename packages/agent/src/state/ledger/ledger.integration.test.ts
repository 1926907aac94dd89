import { rmSync } from 'node:fs';
import type {
  AssignmentId,
  Catalog,
  CatalogResource,
  Change,
  InstanceId,
  ResourceId,
  RunId,
  ToAgentOf,
} from '@rolecall/protocol';
import { resource } from '../../testing/memory.ts';
import { TestSite } from '../../testing/site.ts';

const setting = (name: string, overrides: Partial<CatalogResource> = {}) => ({
  ...resource('setting', name, { value: 'on' }),
  ...overrides,
});
const service = (name: string, ...restartOn: string[]) => resource('service', name, { restartOn });

let site: TestSite;
let runs = 0;
beforeEach(async () => {
  site = await TestSite.start();
  site.startAgent();
  await site.linked();
});
afterEach(() => site.end());

type CatalogOptions = Partial<Pick<Catalog, 'instance' | 'formerly' | 'undo' | 'elsewhere' | 'prepares'>> & {
  readonly stage?: string;
  readonly run?: RunId;
  readonly siblings?: ToAgentOf<'plan'>['siblings'];
};

/** Applies a catalog in a new run, and returns the result and the resource reports. */
async function apply(resources: readonly CatalogResource[], options: CatalogOptions = {}) {
  const { stage = 'converge', run = `r-${String(++runs).padStart(4, '0')}` as RunId, ...of } = options;
  const { instance = 'redis@db-1' as InstanceId } = of;
  const assignment = `${run}/${instance}/${stage}/1` as AssignmentId;
  const before = site.controller.reports.length;
  site.controller.send(site.applyMessage([], { assignment, catalog: site.put(resources, { ...of, instance }) }));
  const finished = await site.controller.until(() => site.controller.finished(assignment));
  const said = site.controller.reports
    .slice(before)
    .flatMap(({ body }) => (body.report === 'resource' ? [`${body.outcome} ${line(body.change)}`] : []));
  return { run, finished, said };
}

async function fullPlan(resources: readonly CatalogResource[], { siblings, ...of }: CatalogOptions = {}) {
  const { instance = 'redis@db-1' as InstanceId } = of;
  const id = `p${++runs}`;
  const catalog = site.put(resources, { ...of, instance });
  site.controller.send({
    type: 'plan',
    id,
    instance,
    catalog,
    sealed: [],
    simulate: false,
    ...(siblings && { siblings }),
  });
  return site.controller.until(() => site.controller.messages('planned').find((message) => message.id === id));
}

const plan = async (...args: Parameters<typeof fullPlan>) => (await fullPlan(...args)).changes.map(line);

const line = ({ action, key, reason }: Change): string =>
  `${action} ${key}${reason === undefined ? '' : ` (${reason.split(';')[0]})`}`;

test('a plan warns about an omitted parameter that keeps its value, until that is applied', async () => {
  await apply([resource('store', 'shop', { value: 'on', owner: 'alice' })]);
  const omitted = [resource('store', 'shop', { value: 'on' })];
  expect((await fullPlan(omitted)).warnings).toMatchObject([{ sentence: expect.stringContaining('`owner`') }]);
  await apply(omitted);
  expect((await fullPlan(omitted)).warnings ?? []).toEqual([]);
});

test('a kind can warn about the parameters that it was last applied with', async () => {
  await apply([resource('store', 'shop', { value: 'on', server: 'db-1' })]);
  const { warnings } = await fullPlan([resource('store', 'shop', { value: 'on' })]);
  expect(warnings).toMatchObject([{ sentence: 'it stays on db-1' }]);
});

describe('a resource that is no longer declared', () => {
  test('is removed once, in reverse order and after the declared resources, as planned', async () => {
    await apply([setting('a'), setting('b'), setting('c')]);
    expect(await plan([setting('b'), setting('d')])).toEqual(['create d', 'remove c', 'remove a']);
    const { finished, said } = await apply([setting('b'), setting('d')]);
    expect(said).toEqual(['changed create d', 'removed remove c', 'removed remove a']);
    expect(finished).toMatchObject({ outcome: 'changed', counts: { ok: 1, changed: 1, removed: 2 } });
    expect([...site.memory.settings.keys()]).toEqual(['b', 'd']);
    expect(await plan([setting('b'), setting('d')])).toEqual([]);
    expect((await apply([setting('b'), setting('d')])).finished).toMatchObject({ outcome: 'ok', counts: { ok: 2 } });
  });

  test('is removed with all the others when its instance is gone', async () => {
    await apply([setting('a'), setting('b')]);
    expect((await apply([])).said).toEqual(['removed remove b', 'removed remove a']);
    expect((await apply([])).said).toEqual([]);
    expect(site.memory.settings.size).toBe(0);
  });

  test('is kept and reported once if it existed before or may hold data', async () => {
    site.memory.settings.set('old', 'off');
    site.memory.settings.set('same', 'on');
    await apply([setting('old'), setting('same'), resource('store', 'data', { value: 'on' })]);
    await apply([setting('old'), setting('same'), resource('store', 'data', { value: 'on' }), setting('mine')]);
    const kept = ['keep data (it may contain data)', 'keep same (it already existed)', 'keep old (it already existed)'];
    expect(await plan([setting('mine')])).toEqual(kept);
    const { finished, said } = await apply([setting('mine')]);
    expect(said).toEqual(kept.map((entry) => `ok ${entry}`));
    expect(finished).toMatchObject({ outcome: 'ok', counts: { ok: 4, changed: 0, removed: 0 } });
    expect([...site.memory.settings.keys()].sort()).toEqual(['data', 'mine', 'old', 'same']);
    expect(await plan([setting('mine')])).toEqual([]);
  });

  test('is kept if only its removal setting changed, which a plan shows as an update', async () => {
    const kept = { remove: 'keep' } as const;
    await apply([setting('a'), setting('b')]);
    expect(await plan([setting('a', kept), setting('b')])).toEqual(['update a']);
    expect((await apply([setting('a', kept), setting('b')])).finished).toMatchObject({
      outcome: 'ok',
      counts: { ok: 2 },
    });
    expect(await plan([setting('a', kept), setting('b')])).toEqual([]);
    expect((await apply([])).said).toEqual(['removed remove b', "ok keep a (it was declared with `remove: 'keep'`)"]);
  });

  test("is removed if another of the instance's resources created it", async () => {
    site.memory.brings.set('package', [
      ['conf', 'as shipped'],
      ['unit', 'on'],
    ]);
    await apply([setting('package'), setting('conf'), setting('unit')]);
    expect((await apply([])).said).toEqual(['removed remove unit', 'removed remove conf', 'removed remove package']);
  });

  test('is removed if another resource created it in an apply that failed', async () => {
    site.memory.brings.set('package', [['unit', 'on']]);
    site.memory.failing.set('conf', 'before');
    const resources = [setting('package'), setting('conf'), setting('unit')];
    expect((await apply(resources)).finished).toMatchObject({ outcome: 'failed' });
    site.memory.failing.clear();
    expect((await apply(resources)).finished).toMatchObject({ outcome: 'changed' });
    expect((await apply([])).said).toEqual(['removed remove unit', 'removed remove conf', 'removed remove package']);
  });

  describe('is removed if staging created it', () => {
    const resources = [setting('package'), setting('conf'), setting('unit')];
    const stage = () => apply([setting('package')], { stage: 'stage', prepares: site.put(resources) });
    beforeEach(() => {
      site.memory.brings.set('package', [
        ['conf', 'as shipped'],
        ['unit', 'on'],
      ]);
    });

    test('unless it existed before staging', async () => {
      site.memory.settings.set('conf', 'mine');
      await stage();
      await apply(resources);
      expect((await apply([])).said).toEqual([
        'removed remove unit',
        'ok keep conf (it already existed)',
        'removed remove package',
      ]);
    });

    test('even if the apply came later, after an agent restart', async () => {
      await stage();
      await site.agent?.stop();
      site.startAgent();
      await site.controller.until(() => site.controller.messages('hello').length > 1);
      await apply([setting('other')], { instance: 'web@db-1' as InstanceId });
      await stage();
      expect((await apply(resources)).said).toEqual(['changed update conf']);
      expect((await apply([])).said).toEqual(['removed remove unit', 'removed remove conf', 'removed remove package']);
    });

    test('even if the apply never came', async () => {
      await stage();
      expect((await apply([])).said).toEqual(['removed remove unit', 'removed remove conf', 'removed remove package']);
      site.memory.settings.set('conf', 'of somebody else');
      site.memory.brings.clear();
      await apply(resources);
      expect((await apply([])).said).toContain('ok keep conf (it already existed)');
    });
  });

  test('follows the removal setting of its last declaration', async () => {
    site.memory.settings.set('old', 'off');
    const data = { ...resource('store', 'data', { value: 'on' }), remove: 'always' as const };
    await apply([setting('old', { remove: 'always' }), data, setting('mine', { remove: 'keep' })]);
    expect((await apply([])).said).toEqual([
      "ok keep mine (it was declared with `remove: 'keep'`)",
      'removed remove data',
      'removed remove old',
    ]);
  });

  test('is removed with remove: made even if it holds data, unless it existed before', async () => {
    site.memory.settings.set('old', 'off');
    const data = (name: string) => ({ ...resource('store', name, { value: 'on' }), remove: 'made' as const });
    site.memory.settings.set('older data', 'off');
    await apply([setting('old', { remove: 'made' }), data('data'), data('older data')]);
    site.memory.settings.set('data', 'filled');
    expect((await apply([])).said).toEqual([
      'ok keep older data (it already existed)',
      'removed remove data',
      'ok keep old (it already existed)',
    ]);
  });

  test('is not reported if it no longer exists or never did', async () => {
    await apply([setting('a'), resource('pause', 'p', { value: 'on' }), resource('store', 'data', { value: 'on' })]);
    site.memory.settings.delete('a');
    site.memory.settings.delete('data');
    expect((await apply([])).said).toEqual([]);
  });

  test('is reported as kept if it is a command', async () => {
    await apply([resource('command', 'true')]);
    expect((await apply([])).said).toEqual(['ok keep true (its effects cannot be undone)']);
  });

  test('stays until the last instance that declares it is gone', async () => {
    await apply([setting('shared'), setting('a')]);
    await apply([setting('shared')], { instance: 'web@db-1' as InstanceId });
    expect((await apply([])).said).toEqual(['removed remove a']);
    expect(site.memory.settings.has('shared')).toBe(true);
    expect((await apply([], { instance: 'web@db-1' as InstanceId })).said).toEqual(['removed remove shared']);
  });

  test("is found under its instance's former names", async () => {
    await apply([setting('a'), setting('b')]);
    const renamed = { instance: 'cache@db-1' as InstanceId, formerly: ['redis@db-1' as InstanceId] };
    expect(await plan([setting('a')], renamed)).toEqual(['remove b']);
    expect((await apply([setting('a')], renamed)).said).toEqual(['removed remove b']);
    expect((await apply([])).said).toEqual([]);
    expect((await apply([], renamed)).said).toEqual(['removed remove a']);
  });

  test('is removed after a partly failed apply, unless it was never created', async () => {
    await apply([setting('a')]);
    site.memory.failing.set('bad', 'before');
    const failed = await apply([setting('new'), setting('bad')]);
    expect(failed.finished).toMatchObject({ outcome: 'failed' });
    site.memory.failing.clear();
    site.memory.settings.set('bad', 'somebody made it meanwhile');
    expect((await apply([setting('c')])).said).toEqual(['changed create c', 'removed remove new', 'removed remove a']);
    expect([...site.memory.settings.keys()].sort()).toEqual(['bad', 'c']);
  });

  test('is not tracked if a drain wrote it', async () => {
    await apply([setting('flag')], { stage: 'drain' });
    await apply([setting('a')]);
    expect(site.memory.settings.has('flag')).toBe(true);
    expect((await apply([])).said).toEqual(['removed remove a']);
  });

  test('restarts the remaining services that watched it, once and at the end', async () => {
    await apply([setting('a'), setting('b'), service('db', 'setting:a', 'setting:b')]);
    expect(await plan([setting('a'), service('db', 'setting:a')])).toEqual(['remove b', 'update db']);
    site.memory.log.length = 0;
    const { said } = await apply([setting('a'), service('db', 'setting:a')]);
    expect(said).toEqual(['removed remove b', 'changed update db']);
    expect(site.memory.log).toEqual(['expect db setting:b', 'remove b', 'confirm db setting:b', 'restart db']);
    expect((await apply([setting('a'), service('db', 'setting:a')])).finished.outcome).toBe('ok');
  });
});

describe('a resource that several roles declare', () => {
  const [second, third] = ['second@db-1', 'third@db-1'] as [InstanceId, InstanceId];
  const data = { ...resource('store', 'data', { value: 'on' }), remove: 'made' as const };
  const planBeside = (resources: readonly CatalogResource[]) =>
    plan([], { siblings: [{ instance: second, catalog: site.put(resources, { instance: second }) }] });

  beforeEach(async () => {
    await apply([data, setting('a')]);
    await apply([data, setting('a')], { instance: second });
  });

  test('is listed in the plan if all of them drop it in one run', async () => {
    expect(await planBeside([])).toEqual(['remove a', 'remove data']);
    expect((await apply([])).said).toEqual([]);
    expect((await apply([], { instance: second })).said).toEqual(['removed remove a', 'removed remove data']);
  });

  test('is not listed while one of them keeps it, in or outside the run', async () => {
    expect(await planBeside([data])).toEqual(['remove a']);
    await apply([setting('a')], { instance: third });
    expect(await planBeside([data])).toEqual([]);
  });
});

describe('undoing a run', () => {
  test("restores changed and removed resources, removes created ones, and reports what it can't undo", async () => {
    site.memory.settings.set('old', 'off');
    await apply([setting('gone')]);
    const { run } = await apply([setting('old'), setting('new'), resource('command', 'true')]);
    expect([...site.memory.settings]).toEqual([
      ['old', 'on'],
      ['new', 'on'],
    ]);
    const undo = { undo: run };
    const expected = [
      'restore gone',
      'keep true (command resources cannot be rolled back)',
      'restore new',
      'restore old',
    ];
    expect(await plan([], undo)).toEqual(expected);
    const { finished, said } = await apply([], undo);
    expect(said).toEqual([
      `changed ${expected[0]}`,
      `ok ${expected[1]}`,
      `changed ${expected[2]}`,
      `changed ${expected[3]}`,
    ]);
    expect(finished).toMatchObject({ outcome: 'changed', counts: { ok: 1, changed: 3 } });
    expect([...site.memory.settings].sort()).toEqual([
      ['gone', 'on'],
      ['old', 'off'],
    ]);
    expect(await plan([], undo)).toEqual([expected[1]]);
  });

  test('keeps and reports a created resource that may hold data, and restores the rest', async () => {
    site.memory.settings.set('old', 'off');
    const { run } = await apply([setting('old'), resource('disk', 'd', { value: 'on' }), setting('new')]);
    const { finished, said } = await apply([], { undo: run });
    expect(said).toEqual(['changed restore new', 'ok keep d (it may hold data)', 'changed restore old']);
    expect(finished.outcome).toBe('changed');
    expect([...site.memory.settings]).toEqual([
      ['old', 'off'],
      ['d', 'on'],
    ]);
  });

  test('keeps a resource that a role outside that run has declared since', async () => {
    const { run } = await apply([setting('own'), setting('shared')]);
    await apply([setting('shared')], { instance: 'other@db-1' as InstanceId });
    const { said } = await apply([], { undo: run });
    expect(said).toEqual(['ok keep shared (other@db-1 also declares it)', 'changed restore own']);
    expect([...site.memory.settings.keys()]).toEqual(['shared']);
  });

  test('restores a resource that a role outside that run declares in its earlier form', async () => {
    await apply([setting('shared')], { instance: 'other@db-1' as InstanceId });
    const { run } = await apply([resource('setting', 'shared', { value: 'new' })]);
    await apply([], { undo: run });
    expect([...site.memory.settings]).toEqual([['shared', 'on']]);
  });

  test('removes a resource that two roles got in that run', async () => {
    const { run } = await apply([setting('shared')]);
    await apply([setting('shared')], { instance: 'other@db-1' as InstanceId, run });
    expect((await apply([], { undo: run })).said).toEqual(['changed restore shared']);
  });

  test('can itself be undone', async () => {
    site.memory.settings.set('old', 'off');
    const { run } = await apply([setting('old'), setting('new')]);
    const undone = await apply([], { undo: run });
    expect([...site.memory.settings]).toEqual([['old', 'off']]);
    await apply([], { undo: undone.run });
    expect([...site.memory.settings].sort()).toEqual([
      ['new', 'on'],
      ['old', 'on'],
    ]);
    expect((await apply([])).said).toEqual(['removed remove new', 'ok keep old (it already existed)']);
  });

  test('updates the ledger for restored and removed resources', async () => {
    await apply([setting('gone')]);
    const { run } = await apply([setting('new')]);
    await apply([], { undo: run });
    site.memory.settings.set('new', 'of somebody else');
    expect((await apply([setting('c')])).said).toEqual([
      'changed create c',
      'removed remove gone',
      'ok keep new (it already existed)',
    ]);
  });

  test('does nothing for a run without changes, and fails if the snapshot is missing', async () => {
    const first = await apply([setting('a')]);
    const second = await apply([setting('a')]);
    expect((await apply([], { undo: second.run })).finished.outcome).toBe('ok');
    rmSync(`${site.settings.stateFolder}/prior/${first.run}`, { recursive: true });
    expect((await apply([], { undo: first.run })).finished).toMatchObject({
      outcome: 'failed',
      fault: { code: 'no_prior', message: expect.stringContaining(first.run) },
    });
    expect(site.memory.settings.has('a')).toBe(true);
  });
});

describe('a resource that moves to another role on the host', () => {
  const from = { instance: 'redis@db-1' as InstanceId };
  const to = { instance: 'cache@db-1' as InstanceId };
  const moving = { ...from, elsewhere: [{ id: 'setting:b' as ResourceId, instance: to.instance }] };

  test('changes owner without a write, whichever role is applied first', async () => {
    for (const first of ['former', 'new']) {
      await apply([setting('a'), setting('b')], from);
      const written = site.memory.log.length;
      if (first === 'new') expect((await apply([setting('b')], to)).said).toEqual([]);
      expect(await plan([setting('a')], moving)).toEqual([]);
      expect((await apply([setting('a')], moving)).said).toEqual([]);
      expect(await plan([setting('a')], from)).toEqual([]);
      if (first === 'former') expect((await apply([setting('b')], to)).said).toEqual([]);
      expect(site.memory.log.slice(written)).toEqual([]);
      expect(await plan([], to)).toEqual(['remove b']);
      await apply([], to);
      expect([...site.memory.settings.keys()]).toEqual(['a']);
    }
  });

  test('becomes a leftover of the new owner if that is never applied', async () => {
    await apply([setting('a'), setting('b')], from);
    await apply([setting('a')], moving);
    expect(await plan([], to)).toEqual(['remove b']);
    expect(await plan([setting('c')], to)).toEqual(['create c', 'remove b']);
  });

  test('moves from an instance that is removed completely', async () => {
    await apply([setting('a'), setting('b')], from);
    expect(await plan([], moving)).toEqual(['remove a']);
    expect((await apply([], moving)).said).toEqual(['removed remove a']);
    expect([...site.memory.settings.keys()]).toEqual(['b']);
    expect(await plan([], to)).toEqual(['remove b']);
  });
});
