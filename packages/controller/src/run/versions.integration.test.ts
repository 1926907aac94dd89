import type { HostName, RecipeName, ResourceId } from '@rolecall/protocol';
import { versionHistory } from '../api/runs/deployed-versions.ts';
import { runHandlers } from '../api/runs/handlers.ts';
import { rolesOfHosts } from '../store/hosts/host-roles.ts';
import { all } from '../testing/controller.ts';
import { databaseBed, recipe } from '../testing/database-bed.ts';
import { Versions } from '../testing/versions.ts';
import { repairHost } from './drift/repair.ts';
import { runbookVersions } from './prepare/checks/runbook-versions.ts';
import { appliedSiteForRecipe } from './prepare/recipe-site.ts';

const { bed, site, run } = databaseBed();
const versions = new Versions(bed);
const ADMIN = { operator: 'ann', access: 'admin', signal: new AbortController().signal } as const;

const apply = async (version: number, more: object = {}) =>
  (await versions.apply({ ...(await versions.of(version)), ...more })).run;
const handlers = () => runHandlers(bed.controller.services, bed.controller.runs);
const planReturn = async (version: number, caller: object = {}) =>
  handlers()['site.rollback']({ site: 'shop', version, limit: null }, { ...ADMIN, ...caller });

/** The desired version has a star. */
async function history(): Promise<string> {
  const { desired, versions: rows } = await versionHistory(
    bed.controller.database,
    { site: 'shop', limit: 9 },
    undefined,
  );
  return rows.map(({ version, state }) => `${version}${version === desired ? '*' : ''} ${state}`).join(', ');
}

test('a rollback returns the roles that the release did not change too, and so does the rollback of that', async () => {
  await apply(1);
  const release = await apply(2);
  await apply(2);
  const { run: rollback } = await versions.rollback(release);
  expect(await history()).toBe('2 rolled-back, 1* deployed');
  await versions.rollback(rollback);
  expect(await history()).toBe('2* deployed, 1 rolled-back');
});

test('a drift repair does not block the rollback of its release, and cannot be undone afterwards', async () => {
  await apply(2);
  const release = await apply(3);
  bed.agent('b').alter('file:/etc/cron');
  const { database, runs } = bed.controller;
  const siteOf = (bundle: never) => runs.planning.evaluatorOf(bundle).ask({ call: 'site' });
  await repairHost(
    { database, methods: handlers(), siteOf } as never,
    (await versions.drift()) as never,
    'b' as HostName,
    ADMIN,
  );
  const [repair] = await handlers()['runs.list']({ limit: 1, kind: 'repair' }, ADMIN);
  expect([repair?.outcome, (await versions.rollback(release)).outcome]).toEqual(['changed', 'changed']);
  expect([await history(), (await versions.apply(await versions.of(2))).outcome]).toEqual([
    '2 rolled-back, 1* deployed',
    'ok',
  ]);
  await expect(versions.rollback(repair?.run as never)).rejects.toThrow('no longer has the version');
});

test('limited applies make a version the desired one once every host has it', async () => {
  await apply(1);
  const canary = await apply(2, { limit: 'a' });
  expect(await history()).toBe('2 partial, 1* partial');
  await apply(2, { limit: 'b,c' });
  expect(await history()).toBe('2* deployed, 1 superseded');
  const events = await bed.controller.finished((await versions.rollback(canary)).run);
  expect(all(events, 'noted').map(({ note }) => note)).toEqual([expect.stringContaining('version 2 stays on app@b')]);
  expect(await history()).toBe('2 partial, 1* partial');
});

test('a run that is resumed with a corrected site leaves one version', async () => {
  bed.agent('a').behaviour.interrupt = () => ({ after: 1, outcome: 'failed' });
  await apply(3, { limit: 'a', tags: ['app'] });
  const failed = await apply(1);
  bed.agent('a').behaviour.interrupt = undefined;
  await apply(2, { resumes: failed });
  expect(await history()).toBe('3* deployed, 2 superseded, 1 not-applied');
  await expect(planReturn(1)).rejects.toThrow('has not succeeded on any host');
  await expect(planReturn(9)).rejects.toThrow('has no version 9');
});

test('a rollback to a version keeps its number, and an apply of old code gets a new one', async () => {
  for (const version of [1, 2, 3]) await apply(version);
  await expect(planReturn(1, versions.limitedTo('host = a'))).rejects.toMatchObject({ code: 'not_allowed' });
  const { run: plan } = await planReturn(1);
  await versions.finished(plan);
  await versions.finished(await versions.start(plan));
  expect(await history()).toBe('3 rolled-back, 2 superseded, 1* deployed');
  await apply(2);
  expect(await history()).toBe('4* deployed, 3 rolled-back, 2 superseded, 1 superseded');
});

test('hosts have their role again as soon as a restore has installed it', async () => {
  const bundle = await site();
  const roles = () => Object.fromEntries(rolesOfHosts(bed.controller.database));
  await run({ bundle });
  const before = roles();
  await run({ bundle, intent: { is: 'destroy' } });
  expect(roles()).toEqual({});
  expect((await run({ bundle, intent: recipe('restore') })).outcome).toBe('changed');
  expect(roles()).toEqual(before);
});

describe('after a failed restart that the host has undone', () => {
  const FILES = ['file:/etc/app/one', 'file:/etc/app/two'] as ResourceId[];
  const failOnA = (undone: readonly ResourceId[]) => {
    bed.agent('a').behaviour.interrupt = () => ({ after: 1, outcome: 'failed', undone });
  };
  const unknownDrift = async () => (await versions.drift())?.unknown?.map(({ host }) => host) ?? [];

  test('the host has its old version, and its drift is known', async () => {
    await apply(1);
    failOnA(FILES);
    await apply(2, { limit: 'a' });
    expect([await history(), await unknownDrift()]).toEqual(['2 not-applied, 1* deployed', []]);
  });

  test('the roles that did not change keep the old version too', async () => {
    await apply(1);
    bed.agent('b').behaviour.interrupt = () => ({ after: 1, outcome: 'failed', undone: FILES });
    await apply(2, { limit: 'b' });
    expect(await history()).toBe('2 not-applied, 1* deployed');
  });

  test('a write that was not undone still counts, even if an earlier run made it', async () => {
    await apply(1);
    failOnA(FILES.slice(1));
    await apply(2, { limit: 'a' });
    expect([await history(), await unknownDrift()]).toEqual(['2 partial, 1* partial', ['a']]);
    failOnA(FILES);
    await apply(3, { limit: 'a', tags: ['app'] });
    expect([await history(), await unknownDrift()]).toEqual(['3 not-applied, 2 partial, 1* partial', ['a']]);
  });
});

describe('on a partly applied site', () => {
  const versionFor = async (recipe: RecipeName, host: string | null = null) => {
    const request = { recipe, use: 'app', host } as never;
    const { bundle } = await appliedSiteForRecipe(bed.controller.runs.planning, request, 'ann');
    return bundle === (await versions.of(1)).bundle ? 1 : 2;
  };
  const MIXED = { code: 'mixed_versions', message: expect.stringContaining('not fully applied on b,c') };

  test('no recipe but an upgrade takes a new version to other hosts', async () => {
    await apply(1);
    await apply(2, { limit: 'a' });
    expect([await versionFor('backup'), await versionFor('upgrade')]).toEqual([1, 2]);
    await expect(versionFor('restore')).rejects.toMatchObject(MIXED);
    await expect(versionFor('runbook')).rejects.toMatchObject(MIXED);
    await expect(versionFor('move', 'c')).rejects.toThrow('not fully applied on b, so');
  });

  test('the member that missed an apply can be replaced', async () => {
    await apply(1);
    await apply(2, { limit: 'a,b' });
    expect(await versionFor('replace', 'c')).toBe(2);
  });

  test('a host that is down blocks only a runbook with a step that needs it', async () => {
    await apply(1);
    await apply(2, { limit: 'a,b' });
    await bed.controller.hub.unlink('c' as never);
    expect(await versionFor('runbook')).toBe(2);
    const created = { site: 'shop', intent: { is: 'recipe', recipe: 'runbook', use: 'app' } };
    const withStepOn = (host: string) =>
      runbookVersions.refuse?.({
        planning: bed.controller.runs.planning,
        run: { created },
        created,
        nodes: [{ job: { hosts: [host] } }],
      } as never);
    expect([await withStepOn('a'), await withStepOn('c')]).toMatchObject([[], [{ fault: { code: 'mixed_versions' } }]]);
  });

  test('a role that was applied separately does not block a runbook', async () => {
    await apply(1);
    await apply(2, { tags: ['cron'] });
    expect(await versionFor('runbook')).toBe(1);
    await apply(1);
    await apply(2, { tags: ['app'] });
    expect(await versionFor('runbook')).toBe(2);
  });
});
