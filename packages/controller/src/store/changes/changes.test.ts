import type { Change, HostName, InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import { changeHandlers } from '../../api/change-handlers.ts';
import { commit } from '../core/commit.ts';
import type { Database } from '../core/database.ts';
import { createRun } from '../runs/runs.ts';
import { openSqlite } from '../sqlite/engine.ts';
import { type AppliedChange, recordAppliedChange } from './changes.ts';

let database: Database;
beforeEach(async () => {
  database = await openSqlite(':memory:');
});
afterEach(async () => database.close());

const run = async (n: number, site = 'shop'): Promise<RunId> => {
  const id = `20261224-00000${n}-aaaaa` as RunId;
  await commit(
    database,
    createRun({
      ...{
        event: 'created',
        run: id,
        mode: 'apply',
        intent: { is: 'converge' },
        site,
        bundle: 'a'.repeat(64) as Sha256,
      },
      ...{ operator: 'ann', term: 1, limit: null, plan: null, resumes: null, strict: false, simulate: false },
    }),
  );
  return id;
};

const file = (key: string, overrides: Partial<Change> = {}): Change => ({
  ...{ index: 0, kind: 'file' as Change['kind'], key, action: 'update', differences: [] },
  source: { file: 'site.ts', line: 1, column: 1 },
  ...overrides,
});

const record = async (
  runId: RunId,
  instance: string,
  change: Change,
  overrides: Partial<AppliedChange> = {},
): Promise<unknown> =>
  commit(
    database,
    recordAppliedChange({
      ...{ run: runId, instance: instance as InstanceId, change, outcome: 'changed', durationMs: 5, corrects: false },
      ...overrides,
    }),
  );

const undecidedHosts = async (where: string) => (where === 'undecided' ? ['c' as HostName] : []);
const selectHosts = async (where: string) => where.split(' ') as HostName[];
const caller = { operator: 'ann', access: 'view', signal: new AbortController().signal } as const;
type Handlers = ReturnType<typeof changeHandlers>;
type ListInput = Parameters<Handlers['changes.list']>[0];
const list = async (input: Partial<ListInput> = {}) =>
  changeHandlers({ database, selectHosts, undecidedHosts })['changes.list']({ most: 50, ...input }, caller);
const keys = async (input: Partial<ListInput> = {}) =>
  (await list(input)).changes.map(({ change, count }) => `${change.key} ${count}`);

test('groups the same change across the hosts of a run, regardless of catalog index', async () => {
  const [first, second] = [await run(1), await run(2)];
  for (let i = 0; i < 30; i++) await record(first, `web@h${i + 10}`, file('/a', { index: i }));
  await record(first, 'web@h99', file('/a'), {
    outcome: 'failed',
    fault: { code: 'command_failed', message: 'no room' },
  });
  await record(second, 'web@h10', file('/a'));
  const { changes } = await list();
  expect(changes.map(({ run: runId, outcome, count }) => [runId, outcome, count])).toEqual([
    [second, 'changed', 1],
    [first, 'failed', 1],
    [first, 'changed', 30],
  ]);
  expect(changes[1]?.hosts).toMatchObject([{ instance: 'web@h99', fault: { message: 'no room' } }]);
  expect(changes[2]?.hosts).toHaveLength(20);
  const all = changeHandlers({ database, selectHosts, undecidedHosts })['changes.hosts'];
  const rest = await all({ id: changes[2]?.id ?? 0, after: 'h29' as HostName, most: 5 }, caller);
  expect(rest).toMatchObject({ hosts: [30, 31, 32, 33, 34].map((n) => ({ host: `h${n}` })), next: 'h34' });
});

test('pagination returns each change once, even while new changes are recorded', async () => {
  const id = await run(1);
  for (let i = 0; i < 7; i++) await record(id, 'web@a', file(`/${i}`));
  const seen: string[] = [];
  for (let before: number | null | undefined; before !== null;) {
    const page = await list({ most: 3, ...(before === undefined ? {} : { before }) });
    seen.push(...page.changes.map(({ change }) => change.key));
    before = page.next;
    await record(id, 'web@a', file(`/later-${seen.length}`));
  }
  expect(seen).toEqual([6, 5, 4, 3, 2, 1, 0].map((i) => `/${i}`));
});

test('counts only the changes that match the filter', async () => {
  const [shop, blog] = [await run(1), await run(2, 'blog')];
  await record(shop, 'web@a', file('/etc/Motd'));
  await record(shop, 'web@b', file('/etc/Motd'));
  await record(shop, 'web.check@a', file('/job'));
  await record(blog, 'webmail@a', file('/mail'), { corrects: true });
  expect(await keys({ where: 'a' })).toEqual(['/mail 1', '/job 1', '/etc/Motd 1']);
  expect(await keys({ where: 'c' })).toEqual([]);
  expect(await keys({ use: 'web' })).toEqual(['/job 1', '/etc/Motd 2']);
  expect(await keys({ use: 'we%' })).toEqual([]);
  expect(await keys({ site: 'blog' })).toEqual(['/mail 1']);
  expect(await keys({ resource: 'file /etc/m' })).toEqual(['/etc/Motd 2']);
  expect(await keys({ corrects: true })).toEqual(['/mail 1']);
  const { changes } = await list({ resource: 'motd' });
  expect(await keys({ since: (changes[0]?.last ?? 0) + 60_000 })).toEqual([]);
  expect(await keys({ until: changes[0]?.first ?? 0 })).toEqual([]);
  expect(await keys({ since: changes[0]?.first ?? 0, resource: 'motd' })).toEqual(['/etc/Motd 2']);
});

test('groups per-host variants of a resource and can list them separately', async () => {
  const id = await run(1);
  for (const host of ['a', 'b', 'c']) await record(id, `web@${host}`, file('/etc/own', { reason: `for ${host}` }));
  await record(id, 'web@d', file('/etc/own', { action: 'create' }));
  const [created, own] = (await list()).changes;
  expect([created?.count, created?.versions, own?.count, own?.versions]).toEqual([1, 1, 3, 3]);
  expect(await keys({ like: own?.id ?? 0 })).toEqual(['/etc/own 1', '/etc/own 1', '/etc/own 1']);
  expect(await keys({ each: true })).toHaveLength(4);
  const [onHostC, ...others] = (await list({ where: 'c' })).changes;
  expect(others).toEqual([]);
  expect(onHostC).toMatchObject({ versions: 1, change: { reason: 'for c' }, hosts: [{ host: 'c' }] });
});

test('rejects a filter that cannot be evaluated for a host', async () => {
  await expect(list({ where: 'undecided' })).rejects.toThrow('cannot tell whether "undecided" matches c');
});
