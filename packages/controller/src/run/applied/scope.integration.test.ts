import { jest } from '@jest/globals';
import type { HostName, RunId, Tag, UseName } from '@rolecall/protocol';
import { filterAsync } from '../../async-arrays.ts';
import { commit } from '../../store/core/commit.ts';
import { rolesOfHosts } from '../../store/hosts/host-roles.ts';
import { createdOf, createRun } from '../../store/runs/runs.ts';
import { bedForEach } from '../../testing/bed.ts';
import { Versions } from '../../testing/versions.ts';
import { appliedSiteForRecipe } from '../prepare/recipe-site.ts';

const bed = bedForEach();
const versions = new Versions(bed);
const staging = () => versions.limitedTo('host = a');
const roles = (host: string) => rolesOfHosts(bed.controller.database).get(host)?.toSorted();
const bundleFor = async (use: string, caller = 'ann', joining: string[] = []) =>
  (
    await appliedSiteForRecipe(
      bed.controller.runs.planning,
      { use: use as UseName, host: null, joining: joining as HostName[] },
      caller,
    )
  ).bundle;

/** Applies version 1 everywhere, then version 2 on host `a` as an operator limited to that host. */
async function applyStaging(): Promise<void> {
  await versions.apply(await versions.of(1, 'db'));
  const request = { ...(await versions.of(2, 'db')), limit: 'a', allowDowntime: true };
  expect(await versions.apply(request, staging())).toMatchObject({ outcome: 'changed' });
}

/** Returns a function that lists the hosts that have since received a query or catalog from this version. */
function watchCodeOf(version: number): () => Promise<readonly string[]> {
  const { hub, services } = bed.controller;
  const spies = [jest.spyOn(hub, 'question'), jest.spyOn(hub, 'plan'), jest.spyOn(hub, 'send')];
  const textOf = async (sent: object): Promise<string> =>
    'catalog' in sent
      ? Buffer.from((await services.blobs.get(sent.catalog as never)) ?? []).toString()
      : JSON.stringify(sent);
  return async () => {
    const calls = spies.flatMap((spy) => spy.mock.calls as (readonly [string, object])[]);
    const matching = await filterAsync(calls, async ([, sent]) =>
      (await textOf(sent)).includes(`code-of-version-${version}`),
    );
    return [...new Set(matching.map(([host]) => host))].sort();
  };
}

describe("a limited operator's version reaches no other host", () => {
  test('in a drift check', async () => {
    await applyStaging();
    const [limited, original] = [watchCodeOf(2), watchCodeOf(1)];
    await versions.check();
    expect([await limited(), await original()]).toEqual([['a'], ['b', 'c']]);
  });

  test('in a patch, which drains each host with its own version', async () => {
    await applyStaging();
    const limited = watchCodeOf(2);
    const request = { only: 'all', reboot: 'always', atOnce: 1, maxFailed: 1, ticket: null } as const;
    const { run, outcome } = await versions.apply({ intent: { is: 'patch', ...request } });
    expect([outcome, await limited()]).toEqual(['changed', ['a']]);
    for (const host of ['a', 'b']) expect(bed.agent(host).executed).toContain(`${run}/system-packages@${host}/drain/1`);
  });

  test('in a rollback that returns to it', async () => {
    await applyStaging();
    const { run } = await versions.apply(await versions.of(3, 'db'));
    const limited = watchCodeOf(2);
    expect(await versions.rollback(run)).toMatchObject({ outcome: 'changed' });
    expect(await limited()).toEqual(['a']);
    expect(await versions.recorded()).toMatchObject({ 'db@a': '2 by staging', 'db@b': '1 by ann' });
    expect([roles('a'), roles('c')]).toEqual([
      ['app', 'db'],
      ['app', 'cron', 'db'],
    ]);
  });

  test('in a recipe without --site', async () => {
    await applyStaging();
    expect(await bundleFor('db')).toBe((await versions.of(1, 'db')).bundle);
  });

  test('in a recipe that adds another host', async () => {
    const tool = await versions.of(1, 'tool');
    await versions.apply({ ...tool, limit: 'd' }, versions.limitedTo('host = d'));
    expect(await bundleFor('tool')).toBe(tool.bundle);
    await expect(bundleFor('tool', 'ann', ['b'])).rejects.toThrow('staging, whose code may not run on b');
  });

  test('if the operator needs approval for the others', async () => {
    await versions.apply(await versions.of(1));
    const actor = {
      operator: 'ci',
      needsApproval: (hosts: Iterable<string>) => [...hosts].some((host) => host !== 'a'),
    };
    await versions.apply({ ...(await versions.of(2)), limit: 'a' }, actor);
    expect(await bundleFor('app')).toBe((await versions.of(1)).bundle);
  });
});

test("a limited operator's check covers only that operator's hosts", async () => {
  await versions.apply(await versions.of(1));
  bed.controller.hub.plans.length = 0;
  await versions.check(staging());
  expect(bed.controller.hub.plans).toEqual(['app@a']);
});

test('a run changes the roles only of the hosts and uses that it covers', async () => {
  await versions.apply(await versions.of(1));
  const { run } = await versions.apply({ ...(await versions.of(3)), limit: 'a' }, staging());
  expect([roles('a'), roles('c')]).toEqual([
    ['app', 'cron'],
    ['app', 'cron'],
  ]);
  await versions.rollback(run);
  expect([roles('a'), roles('c')]).toEqual([['app'], ['app', 'cron']]);
  await versions.apply({ ...(await versions.of(3)), tags: ['app' as Tag] });
  expect(roles('c')).toEqual(['app', 'cron']);
  await versions.apply({ ...(await versions.of(1)), intent: { is: 'destroy' }, limit: 'a' }, staging());
  expect([roles('a'), roles('c')]).toEqual([undefined, ['app', 'cron']]);
});

test('a recipe finds the applied version after more than 1,000 other runs, and after a rollback', async () => {
  const { database } = bed.controller;
  const first = await versions.of(1);
  await versions.apply(first);
  await versions.rollback((await versions.apply(await versions.of(2))).run);
  const check = await createdOf(database, await versions.check());
  if (check === undefined) throw new Error('The check has no first event');
  const others = Array.from({ length: 1_001 }, (_, index) => ({ ...check, run: `z-${index}` as RunId }));
  await commit(database, ...others.map((created) => createRun(created)));
  expect(await bundleFor('app')).toBe(first.bundle);
});
