import type { Change, InstanceId, RunEvent } from '@rolecall/protocol';
import { withTransaction } from '@rolecall/protocol/package-transaction';
import type { RunState } from '../state/state.ts';
import { fold, graph, node, planned, RUN } from '../testing/simulation.ts';
import { EMPTY_ENVIRONMENT, type PreparationFacts } from './environment.ts';
import { nextMoves } from './next.ts';

const change = (kind: string, key = 'x') =>
  ({ index: 0, kind, key, action: 'create', differences: [] }) as unknown as Change;
const INSTALL = withTransaction(change('package'), { steps: [{ action: 'install', name: 'x', from: null, to: '1' }] });
const CREATED = { event: 'created', run: RUN, site: 's', intent: { is: 'converge' } } as RunEvent;
const AFTER_DB = { after: ['db@-' as InstanceId] };

const plan = (instance: string, changes: Change[], drains = false) =>
  ({ ...planned(instance, 'changed', drains), changes }) as RunEvent;

function movesOf(run: RunState, facts: Partial<PreparationFacts> = {}): string[] {
  const preparing = {
    isSupportedOn: () => true,
    isSelfContained: () => false,
    upstreamOf: () => [],
    orderedAfter: () => [],
    ...facts,
  };
  return nextMoves(run, { ...EMPTY_ENVIRONMENT, preparing }).map((move) => {
    const what = move.do === 'prepare' ? `prepare ${move.installable}` : move.do === 'assign' ? move.stage : move.do;
    return `${move.instance} ${what}`;
  });
}

const appAfter = (db: string, changes: Change[], overrides = {}) =>
  fold([
    CREATED,
    graph(node(db), node('app@a', { ...AFTER_DB, ...overrides })),
    plan(db, changes),
    plan('app@a', [INSTALL]),
  ]);

test('prepares an instance while its dependency runs', () => {
  expect(movesOf(appAfter('db@b', [INSTALL]))).toEqual(['db@b converge', 'app@a prepare all']);
});

test('only downloads for an instance that is already applied', () => {
  expect(movesOf(appAfter('db@b', [INSTALL], { applied: 'b'.repeat(64) }))).toContain('app@a prepare none');
});

test('prepares nothing ahead of an explicit order, for an older agent, or in a paused run', () => {
  const run = appAfter('db@b', [INSTALL]);
  expect(movesOf(run, { orderedAfter: () => AFTER_DB.after })).toEqual(['db@b converge']);
  expect(movesOf(run, { isSupportedOn: () => false })).toEqual(['db@b converge']);
  expect(movesOf(fold([{ event: 'paused', operator: 'ann' }], run))).toEqual([]);
});

test("installs only on the canary's host while a dependency waits for that canary", () => {
  const batches = [{ hosts: ['a'], canary: true }, { hosts: ['b'] }];
  const apps = ['app@a', 'app@b', 'app@c'];
  const run = fold([
    CREATED,
    graph(node('db@a'), node('db@b'), ...apps.map((app) => node(app, AFTER_DB))),
    ...['db@a', 'db@b', ...apps].map((instance) => plan(instance, [INSTALL])),
    { event: 'rollout', use: 'db', batches, gateAt: null, maxFailed: 1, soakMs: 0 } as unknown as RunEvent,
  ]);
  expect(movesOf(run, { upstreamOf: (use) => (use === 'app' ? ['db' as typeof use] : []) })).toEqual([
    ...['db@a prepare all', 'db@b prepare staged', 'app@a prepare all', 'app@b prepare none', 'app@c prepare none'],
  ]);
});

test.each([
  ['user', false, ['db@a converge']],
  ['command', true, ['db@a prepare all', 'app@a prepare all']],
  ['mount', true, ['db@a converge']],
  ['aptRepository', true, ['db@a converge']],
  ['reboot', true, ['db@a converge']],
])('with a pending %s on the same host (self-contained: %s)', (kind, isSelfContained, moves) => {
  expect(movesOf(appAfter('db@a', [INSTALL, change(kind)]), { isSelfContained: () => isSelfContained })).toEqual(moves);
});

test.each([
  ['follows its download', [INSTALL], undefined, 'drain'],
  ['does not follow a failed download', [INSTALL], { code: 'not_fetched' }, 'end'],
  [
    'follows a failed download that an earlier resource may fix',
    [change('file'), INSTALL],
    { code: 'not_fetched' },
    'drain',
  ],
])('a drain %s', (_, changes, fault, next) => {
  const [instance, assignment] = ['db@a', `${RUN}/db@a/prepare/2`];
  const run = fold([CREATED, graph(node(instance, { parts: ['drain'] })), plan(instance, changes, true)]);
  expect(movesOf(run)).toEqual(['db@a prepare none']);
  const events = [
    { event: 'assigned', instance, assignment },
    { event: 'reported', instance, report: { report: 'finished', assignment, outcome: 'ok', fault } },
  ];
  expect(movesOf(fold(events as RunEvent[], run))).toEqual([`db@a ${next}`]);
});
