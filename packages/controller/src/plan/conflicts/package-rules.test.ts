import type { Change, InstanceId, RunEventOf } from '@rolecall/protocol';
import { type PackageTransaction, withTransaction } from '@rolecall/protocol/package-transaction';
import { forAgent } from '../catalog/older-agents.ts';
import {
  type DeclaredPackages,
  olderAgentWarnings,
  packageRulesFor,
  touchesAny,
  uncertainTransactionNotes,
} from './package-rules.ts';

const source = { file: 'site.ts', line: 1, column: 1 };
const change = (index: number, kind: string, key: string) =>
  ({ index, kind, key, action: 'create', differences: [], source }) as unknown as Change;
const installing = (index: number, name: string, more: Partial<PackageTransaction> = {}) =>
  withTransaction(change(index, 'package', name), {
    steps: [{ action: 'install', name, from: null, to: '1' }],
    ...more,
  });
const member = (use: string, changes: readonly Change[], outcome = 'changed', warnings: readonly object[] = []) => ({
  instance: `${use}@h1` as InstanceId,
  catalog: null,
  formerly: [],
  planned: { outcome, changes, warnings } as RunEventOf<'planned'>,
});
const declared = [{ name: 'db', version: '1' }];
const packages = { besides: () => declared } as unknown as DeclaredPackages;

test('an apply is held to the steps of its plan, up to the first change of the package sources', async () => {
  const app = member('app', [installing(0, 'curl'), change(3, 'aptRepository', 'vendor')]);
  expect(await packageRulesFor(app, [app], packages)).toEqual({
    declared,
    planned: ['install curl 1'],
    unknownFrom: 3,
  });
});

test('a plan without package changes allows none', async () => {
  const app = member('app', [change(0, 'file', '/etc/motd')]);
  expect(await packageRulesFor(app, [app], packages)).toEqual({ declared: [], planned: [] });
});

test("updates that another role's pin holds back stay held back in the apply", async () => {
  const app = member('app', [change(0, 'file', '/etc/motd')], 'changed', [{ kind: 'packageUpdates' }]);
  expect(await packageRulesFor(app, [app], packages)).toEqual({ declared, planned: [] });
});

test.each([
  ['adds a repository', change(0, 'aptRepository', 'vendor')],
  ['changes a pin', change(0, 'file', '/etc/apt/preferences.d/vendor')],
  ['refreshes the lists', installing(0, 'jq', { unknown: 'the lists will be refreshed' })],
])('if another role on the host %s, the plan has a note and only the declarations bind the apply', async (_, other) => {
  const [base, app] = [member('base', [other]), member('app', [installing(0, 'curl')])];
  expect(await packageRulesFor(app, [base, app], packages)).toEqual({ declared });
  expect(uncertainTransactionNotes(app, [base, app])).toMatchObject([{ note: expect.stringContaining('base@h1') }]);
});

test('a host that was offline during the plan is bound only by the declarations', async () => {
  const app = member('app', [], 'unreachable');
  expect(await packageRulesFor(app, [app], packages)).toEqual({ declared });
});

test("a plan is repeated only if it contradicts another role's declaration", () => {
  const changes = [installing(0, 'db')];
  expect(touchesAny(changes, [{ name: 'db' }, { name: 'db', version: '1' }, { name: 'jq', absent: true }])).toBe(false);
  expect(touchesAny(changes, [{ name: 'db', version: '2' }])).toBe(true);
  expect(touchesAny(changes, [{ name: 'db', absent: true }])).toBe(true);
});

test('an older agent gets no `replaces`, and its plan warns that nothing is checked', () => {
  const { kind, key } = change(0, 'package', 'chrony');
  const resource = { kind, key, source, params: { name: key, replaces: ['ntp'] } };
  expect([forAgent(8, resource).params, forAgent(9, resource).params]).toEqual([{ name: key }, resource.params]);
  expect(olderAgentWarnings(8, [change(0, kind, key)])).toMatchObject([
    { sentence: expect.stringContaining('too old') },
  ]);
  expect(olderAgentWarnings(9, [change(0, kind, key)])).toEqual([]);
});

test("a role may remove a shared package that only another role's plan could remove", async () => {
  const removing = (name: string) =>
    withTransaction(
      { ...change(0, 'package', name), action: 'remove' },
      { steps: [{ action: 'remove', name, from: '1', to: null }] },
    );
  const app = member('app', [removing('app'), removing('shared')]);
  const base = member('base', [{ ...change(0, 'package', 'shared'), action: 'keep' }]);
  expect(await packageRulesFor(base, [app, base], packages)).toEqual({ declared, planned: ['remove shared'] });
});
