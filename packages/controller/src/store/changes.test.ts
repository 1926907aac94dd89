import type { Change, HostName, InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import { changeHandlers } from '../api/change-handlers.ts';
import { type Made, noteMade } from './changes.ts';
import { Database } from './database.ts';
import { createRun } from './runs.ts';

let database: Database;
beforeEach(() => {
  database = new Database(':memory:');
});
afterEach(() => database.close());

const run = (n: number, site = 'shop'): RunId => {
  const id = `20261224-00000${n}-aaaaa` as RunId;
  createRun(database, {
    ...{ event: 'created', run: id, mode: 'apply', intent: { is: 'converge' }, site, bundle: 'a'.repeat(64) as Sha256 },
    ...{ operator: 'ann', term: 1, limit: null, plan: null, resumes: null, strict: false, simulate: false },
  });
  return id;
};

const file = (key: string, more: Partial<Change> = {}): Change => ({
  ...{ index: 0, kind: 'file' as Change['kind'], key, action: 'update', differences: [] },
  source: { file: 'site.ts', line: 1, column: 1 },
  ...more,
});

const made = (of: RunId, instance: string, change: Change, more: Partial<Made> = {}): void =>
  noteMade(database, {
    ...{ run: of, instance: instance as InstanceId, change, outcome: 'changed', durationMs: 5, corrects: false },
    ...more,
  });

const undecidedHosts = (where: string) => (where === 'undecided' ? ['c' as HostName] : []);
const selectHosts = (where: string) => where.split(' ') as HostName[];
const caller = { operator: 'ann', access: 'view', signal: new AbortController().signal } as const;
type Handlers = ReturnType<typeof changeHandlers>;
type ListInput = Parameters<Handlers['changes.list']>[0];
const list = async (input: Partial<ListInput> = {}) =>
  changeHandlers({ database, selectHosts, undecidedHosts })['changes.list']({ most: 50, ...input }, caller);
const keys = async (input: Partial<ListInput> = {}) =>
  (await list(input)).changes.map(({ change, count }) => `${change.key} ${count}`);

test('the same change on many hosts of a run is one, whatever its place in their catalogs', async () => {
  const [one, two] = [run(1), run(2)];
  for (let i = 0; i < 30; i++) made(one, `web@h${i + 10}`, file('/a', { index: i }));
  made(one, 'web@h99', file('/a'), { outcome: 'failed', fault: { code: 'x', message: 'no room' } });
  made(two, 'web@h10', file('/a'));
  const { changes } = await list();
  expect(changes.map(({ run: of, outcome, count }) => [of, outcome, count])).toEqual([
    [two, 'changed', 1],
    [one, 'failed', 1],
    [one, 'changed', 30],
  ]);
  expect(changes[1]?.hosts).toMatchObject([{ instance: 'web@h99', fault: { message: 'no room' } }]);
  expect(changes[2]?.hosts).toHaveLength(20);
  const all = changeHandlers({ database, selectHosts, undecidedHosts })['changes.hosts'];
  const rest = await all({ id: changes[2]?.id ?? 0, after: 'h29' as HostName, most: 5 }, caller);
  expect(rest).toMatchObject({ hosts: [30, 31, 32, 33, 34].map((n) => ({ host: `h${n}` })), next: 'h34' });
});

test('pages have every change once, also when others are made meanwhile', async () => {
  const id = run(1);
  for (let i = 0; i < 7; i++) made(id, 'web@a', file(`/${i}`));
  const seen: string[] = [];
  for (let before: number | null | undefined; before !== null; ) {
    const page = await list({ most: 3, ...(before === undefined ? {} : { before }) });
    seen.push(...page.changes.map(({ change }) => change.key));
    before = page.next;
    made(id, 'web@a', file(`/later-${seen.length}`));
  }
  expect(seen).toEqual([6, 5, 4, 3, 2, 1, 0].map((i) => `/${i}`));
});

test('a filter counts only what fits it', async () => {
  const [shop, blog] = [run(1), run(2, 'blog')];
  made(shop, 'web@a', file('/etc/Motd'));
  made(shop, 'web@b', file('/etc/Motd'));
  made(shop, 'web.check@a', file('/job'));
  made(blog, 'webmail@a', file('/mail'), { corrects: true });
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

test('a resource that is another on each host is one, and its versions are listed by themselves', async () => {
  const id = run(1);
  for (const host of ['a', 'b', 'c']) made(id, `web@${host}`, file('/etc/own', { reason: `for ${host}` }));
  made(id, 'web@d', file('/etc/own', { action: 'create' }));
  const [created, own] = (await list()).changes;
  expect([created?.count, created?.versions, own?.count, own?.versions]).toEqual([1, 1, 3, 3]);
  expect(await keys({ like: own?.id ?? 0 })).toEqual(['/etc/own 1', '/etc/own 1', '/etc/own 1']);
  expect(await keys({ each: true })).toHaveLength(4);
  const [ofC, ...others] = (await list({ where: 'c' })).changes;
  expect(others).toEqual([]);
  expect(ofC).toMatchObject({ versions: 1, change: { reason: 'for c' }, hosts: [{ host: 'c' }] });
});

test('a filter that cannot be decided for a host is refused', async () => {
  await expect(list({ where: 'undecided' })).rejects.toThrow('Cannot tell whether "undecided" matches c');
});
