import type { HostName, InstanceId, RunEvent, RunId, Sha256 } from '@rolecall/protocol';
import { siteHandlers } from '../api/runs/site-handlers.ts';
import { refuseOtherInstances } from '../plan/conflicts/other-sites.ts';
import { noteApplied } from '../store/applied/applied.ts';
import { commit } from '../store/core/commit.ts';
import { ownedByOthers, recordInstanceOwner, unappliedInstances } from '../store/instances/instance-owners.ts';
import { openSqlite } from '../store/sqlite/engine.ts';
import { runScript } from '../store/testing/for-tests.ts';
import { type Bed, bedForEach } from '../testing/bed.ts';
import { contentOf, outcomes } from '../testing/controller.ts';

const bed = bedForEach();
let content: Uint8Array;

beforeAll(async () => {
  content = await contentOf('same-use-name');
});

const d = 'd' as HostName;
const refused = { code: 'of_another_site' };
const beside = async () => ({ bundle: await bed.controller.services.blobs.put(content) });
const has = (resource: string): boolean | undefined => bed.agents.get(d)?.has(resource);
type PlanOverrides = Parameters<Bed['controller']['plan']>[0];
async function execute(more?: PlanOverrides): Promise<{ readonly run: RunId; readonly events: readonly RunEvent[] }> {
  const run = await bed.controller.apply(await bed.controller.plan(more));
  return { run, events: await bed.controller.finished(run) };
}

describe('an instance owned by another site', () => {
  test('is rejected in a plan, naming the owner and its run, and nothing is changed', async () => {
    const { run } = await execute();
    await expect(bed.controller.plan(await beside())).rejects.toMatchObject({
      ...refused,
      message: expect.stringMatching(
        new RegExp(
          `^lone@d belongs to site "fleet" \\(applied \\d{4}-\\d\\d-\\d\\d in run ${run}\\), so "beside" will not change it$`,
        ),
      ),
      hint: expect.stringContaining('remove lone from d in "fleet" and apply'),
      at: expect.objectContaining({ file: expect.stringContaining('same-use-name.ts') }),
    });
    expect([has('file:/etc/lone'), has('file:/etc/alone')]).toEqual([true, false]);
  });

  test('is rejected by validate', async () => {
    await execute();
    const found = await siteHandlers(bed.controller.runs.planning)['site.validate'](await beside(), {} as never);
    expect(found.findings).toMatchObject([refused]);
  });

  test('is rejected at apply time if the other site claimed it after the plan', async () => {
    const planned = await bed.controller.plan(await beside());
    await execute();
    await expect(bed.controller.apply(planned)).rejects.toMatchObject(refused);
    expect([has('file:/etc/lone'), has('file:/etc/alone')]).toEqual([true, false]);
  });

  test('is owned even after a failed apply, until its site is destroyed', async () => {
    const agent = bed.agents.get(d);
    if (agent !== undefined) agent.behaviour.fault = () => ({ code: 'command_failed', message: 'no' });
    expect(outcomes((await execute()).events)['lone@d']).toBe('failed');
    await expect(bed.controller.plan(await beside())).rejects.toMatchObject({
      ...refused,
      message: expect.stringContaining('(started '),
    });
    if (agent !== undefined) agent.behaviour.fault = () => undefined;
    expect(outcomes((await execute({ intent: { is: 'destroy' } })).events)['lone@d']).toBe('removed');
    expect(outcomes((await execute(await beside())).events)).toEqual({ 'lone@d': 'changed' });
  });

  test('can be claimed after its site is destroyed, which then cannot reapply or roll back', async () => {
    await execute();
    const { run } = await execute({ intent: { is: 'destroy' } });
    expect(outcomes((await execute(await beside())).events)).toEqual({ 'lone@d': 'changed' });
    await expect(bed.controller.plan()).rejects.toMatchObject(refused);
    await expect(bed.controller.plan({ intent: { is: 'undo', run } })).rejects.toMatchObject(refused);
    expect([has('file:/etc/lone'), has('file:/etc/alone')]).toEqual([false, true]);
  });

  test('can be claimed once its site drops it', async () => {
    await execute();
    await execute({ bundle: bed.world.shrunk });
    expect(outcomes((await execute(await beside())).events)).toEqual({ 'lone@d': 'changed' });
  });

  test('can be claimed once the run that created it is rolled back', async () => {
    const { run } = await execute();
    await execute({ intent: { is: 'undo', run } });
    expect(outcomes((await execute(await beside())).events)).toEqual({ 'lone@d': 'changed' });
  });
});

describe('a resource that another site declares on the same host', () => {
  const differing = async () => ({
    bundle: await bed.controller.services.blobs.put(await contentOf('conflicting-file')),
  });
  const conflict = {
    code: 'conflict',
    message: expect.stringMatching(
      /^other@d and lone@d in site "fleet" have conflicting declarations of the content of file \/etc\/lone \(also declared at .*fleet\.ts:\d+/,
    ),
    hint: expect.stringContaining('if "fleet" no longer declares it, apply that site first'),
    at: expect.objectContaining({ file: expect.stringContaining('conflicting-file.ts') }),
  };

  test('is rejected by plan and validate if the declarations differ', async () => {
    await execute();
    await expect(bed.controller.plan(await differing())).rejects.toMatchObject(conflict);
    const found = await siteHandlers(bed.controller.runs.planning)['site.validate'](await differing(), {} as never);
    expect(found.findings).toMatchObject([{ code: 'conflict' }]);
    expect(has('file:/etc/other')).toBe(false);
  });

  test('is rejected at apply time if the other site applied it after the plan', async () => {
    const planned = await bed.controller.plan(await differing());
    await execute();
    await expect(bed.controller.apply(planned)).rejects.toMatchObject({ code: 'conflict' });
    expect(has('file:/etc/other')).toBe(false);
  });

  test('is allowed once the other site drops it', async () => {
    await execute();
    await execute({ bundle: bed.world.shrunk });
    expect(outcomes((await execute(await differing())).events)).toEqual({ 'other@d': 'changed' });
  });

  test('is allowed if both declarations are the same', async () => {
    const alike = { bundle: await bed.controller.services.blobs.put(await contentOf('identical-file')) };
    await execute();
    expect(outcomes((await execute(alike)).events)).toEqual({ 'same@d': 'ok' });
  });

  const converged = () => bed.agents.get(d)?.executed.filter((assignment) => assignment.includes('same@d/converge'));

  test('is sent to the agent once, although nothing changes', async () => {
    const alike = { bundle: await bed.controller.services.blobs.put(await contentOf('identical-file')) };
    for (const site of [undefined, alike, alike]) await execute(site);
    expect(converged()).toHaveLength(1);
  });

  test('is not removed by an agent that does not know about it, and --limit sends it again', async () => {
    const alike = { bundle: await bed.controller.services.blobs.put(await contentOf('identical-file')) };
    for (const site of [undefined, alike]) await execute(site);
    const removal = await bed.controller.plan({ bundle: bed.world.shrunk });
    expect((await bed.controller.finished(removal)).at(-1)).toMatchObject({
      outcome: 'failed',
      fault: { code: 'conflict', message: expect.stringContaining('lone@d would remove file /etc/lone, which same@d') },
    });
    await execute({ ...alike, limit: 'd' });
    expect(converged()).toHaveLength(2);
  });
});

const id = (name: string) => name as InstanceId;

test('rejects a rename from an instance owned by another site, but ignores jobs', async () => {
  const { database } = bed.controller;
  await commit(database, recordInstanceOwner({ instance: id('cache@a'), site: 'first', run: 'r-1' as RunId }));
  const refuse = async (site: string, formerly: readonly string[], job: object | null = null) =>
    refuseOtherInstances(database, { name: site, uses: [] }, [
      { instance: id('redis@a'), formerly: formerly.map(id), job: job as never },
    ]);
  await expect(async () => refuse('second', ['cache@a'])).rejects.toThrow('cache@a belongs to site "first" (started ');
  await expect(refuse('second', [])).resolves.toBeUndefined();
  await expect(refuse('second', ['cache@a'], {})).resolves.toBeUndefined();
  await expect(refuse('first', ['cache@a'])).resolves.toBeUndefined();
});

test('migrates a shared instance to the site that applied it last', async () => {
  const { database } = bed.controller;
  const catalog = 'a'.repeat(64) as Sha256;
  const apply = async (site: string, instance: string, run: string, started: number) => {
    const sql = 'INSERT INTO run (id, mode, site, operator, started) VALUES (?, ?, ?, ?, ?)';
    await database.run(sql, run, 'apply', site, 'ann', started);
    await commit(database, noteApplied({ site, instance: id(instance), catalog, after: [], run: run as RunId }));
  };
  await apply('second', 'redis@a', 'r-1', 2_000);
  await apply('first', 'redis@a', 'r-2', 1_000);
  await apply('first', 'redis@b', 'r-3', 3_000);
  await runScript(database, "DROP TABLE instance_owner; DELETE FROM migration WHERE id = 'instance-owner-1'");
  const migrated = await openSqlite(bed.file);
  expect([...(await ownedByOthers(migrated, '')).values()]).toEqual([
    { instance: 'redis@a', site: 'second', run: 'r-1', since: 2_000 },
    { instance: 'redis@b', site: 'first', run: 'r-3', since: 3_000 },
  ]);
  expect(await unappliedInstances(migrated, 'first')).toEqual([]);
  expect(
    await migrated.all<{ site: string; instance: string }>('SELECT site, instance FROM applied ORDER BY instance'),
  ).toEqual([
    { site: 'second', instance: 'redis@a' },
    { site: 'first', instance: 'redis@b' },
  ]);
  await migrated.close();
});
