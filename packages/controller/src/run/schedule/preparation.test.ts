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
    neededForFirstStart: () => [],
    orderedAfter: () => [],
    ...facts,
  };
  return nextMoves(run, { ...EMPTY_ENVIRONMENT, preparing }).map((move) => {
    const what = move.do === 'prepare' ? `prepare ${move.installs}` : move.do === 'assign' ? move.stage : move.do;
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
  expect(movesOf(appAfter('db@b', [INSTALL]))).toEqual(['db@b converge', 'app@a prepare if empty']);
});

test('only downloads for an instance that is already applied', () => {
  expect(movesOf(appAfter('db@b', [INSTALL], { applied: 'b'.repeat(64) }))).toContain('app@a prepare never');
});

test('prepares nothing ahead of an explicit order, for an older agent, or in a paused run', () => {
  const run = appAfter('db@b', [INSTALL]);
  expect(movesOf(run, { orderedAfter: () => AFTER_DB.after })).toEqual(['db@b converge']);
  expect(movesOf(run, { isSupportedOn: () => false })).toEqual(['db@b converge']);
  expect(movesOf(fold([{ event: 'paused', operator: 'ann' }], run))).toEqual([]);
});

test('only downloads for an instance that takes over a service', () => {
  const run = fold([plan('app@a', [INSTALL, { ...change('service'), action: 'update' }])], appAfter('db@b', [INSTALL]));
  expect(movesOf(run)).toContain('app@a prepare never');
});

test.each([
  ['a new role needs an idle host', {}, null, 'if idle'],
  ['a running service installs nothing', { applied: 'b'.repeat(64) }, null, 'never'],
  ['a manual gate installs nothing', {}, 1, 'never'],
])('behind a canary, %s', (_, canary, gateAt, installs) => {
  const batches = [{ hosts: ['a'], canary: true }, { hosts: ['b'] }];
  const run = fold([
    CREATED,
    graph(node('db@a', canary as object), node('db@b')),
    ...['db@a', 'db@b'].map((instance) => plan(instance, [INSTALL])),
    { event: 'rollout', use: 'db', batches, gateAt, maxFailed: 1, soakMs: 0 } as unknown as RunEvent,
  ]);
  expect(movesOf(run)).toEqual(['db@a converge', `db@b prepare ${installs}`]);
});

test.each([
  ['user', false, ['x'], []],
  ['command', true, ['x'], ['web@a prepare if empty']],
  ['command', true, [], ['web@a prepare never']],
  ['mount', true, ['x'], []],
  ['aptRepository', true, ['x'], []],
  ['reboot', true, ['x'], []],
])('after a role with a pending %s (self-contained: %s) has installed %j', (kind, isSelfContained, keys, moves) => {
  const [instance, assignment] = ['app@a', `${RUN}/app@a/prepare/1`];
  const reported = (report: object) => ({ event: 'reported', instance, report: { assignment, ...report } });
  const run = fold([
    CREATED,
    graph(node('db@b'), node(instance, AFTER_DB), node('web@a', AFTER_DB)),
    ...[plan('db@b', [INSTALL]), plan(instance, [INSTALL, change(kind)]), plan('web@a', [INSTALL])],
    { event: 'assigned', instance, assignment },
    ...keys.map((key) => reported({ report: 'resource', outcome: 'changed', change: change('package', key) })),
    reported({ report: 'finished', outcome: 'ok' }),
  ] as RunEvent[]);
  expect(movesOf(run, { isSelfContained: () => isSelfContained })).toEqual(['db@b converge', ...moves]);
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
  expect(movesOf(run)).toEqual(['db@a prepare never']);
  const events = [
    { event: 'assigned', instance, assignment },
    { event: 'reported', instance, report: { report: 'finished', assignment, outcome: 'ok', fault } },
  ];
  expect(movesOf(fold(events as RunEvent[], run))).toEqual([`db@a ${next}`]);
});
