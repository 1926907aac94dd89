import { changeHandlers } from '../api/change-handlers.ts';
import { changeBackfillSchema } from '../store/schema/changes.ts';
import { runScript } from '../store/testing/for-tests.ts';
import { bedForEach } from '../testing/bed.ts';

const bed = bedForEach();
const caller = { operator: 'ann', access: 'view', signal: new AbortController().signal } as const;

type Filter = Omit<Parameters<ReturnType<typeof changeHandlers>['changes.list']>[0], 'most'>;
const listed = async (filter: Filter = {}) =>
  (await changeHandlers(bed.controller.services as never)['changes.list']({ most: 200, ...filter }, caller)).changes;
const apply = async () => {
  const run = await bed.controller.apply(await bed.controller.plan());
  await bed.controller.finished(run);
  return run;
};

test('marks reverted manual edits as corrections, but not changes to the site', async () => {
  const first = await apply();
  const intended = await listed();
  expect(intended.length).toBeGreaterThan(0);
  expect(intended.every(({ corrects, run }) => !corrects && run === first)).toBe(true);
  bed.agent('a').alter('file:/etc/web');
  const second = await apply();
  expect(await listed({ corrects: true })).toMatchObject([
    {
      ...{ run: second, operator: 'ann', site: 'fleet', of: 'web', outcome: 'changed', count: 1 },
      change: { action: 'update', kind: 'file', key: '/etc/web' },
      hosts: [{ host: 'a', instance: 'web@a', durationMs: 1 }],
    },
  ]);
  expect((await listed({ corrects: false })).some(({ change }) => change.action === 'update')).toBe(false);
});

test('rebuilds the change history of older runs from their events', async () => {
  await apply();
  bed.agent('a').alter('file:/etc/web');
  await apply();
  const { database } = bed.controller;
  const seen = async () =>
    (await listed())
      .map(({ id: _, first: __, last: ___, hosts, ...change }) => ({
        ...change,
        hosts: hosts.map(({ at, ...host }) => ({ ...host, isTimed: at > 0 })),
      }))
      .sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)));
  const before = await seen();
  await runScript(database, 'DELETE FROM changed_host; DELETE FROM made_change; DELETE FROM change_text;');
  expect(await seen()).toEqual([]);
  await runScript(database, changeBackfillSchema.sql);
  expect(await seen()).toEqual(before);
});
