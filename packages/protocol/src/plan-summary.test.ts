import type { Change } from './change.ts';
import { withTransaction } from './package-transaction.ts';
import { type PlanSummary, RISK_LABELS, summaryOf } from './plan-summary.ts';
import { ALL_AT_ONCE } from './rollout-choices.ts';
import { emptyRun, follow } from './run-view.ts';

const change = (kind: string, key: string, action: string, values: Record<string, unknown[]> = {}) =>
  ({
    ...{ index: 0, kind, key, action, source: { file: 'site.ts', line: 1, column: 1 } },
    differences: Object.entries(values).map(([property, [from, to]]) => ({ how: 'value', property, from, to })),
  }) as Change;
const pending = (action: string, name = 'db') =>
  change('service', name, 'update', { owed: [[`${action}: file:/etc/db`], []] });
const CLUSTER = { maxUnavailable: 1 };
const NEW = { applied: null, formed: false };

/** Summarizes a plan of the use `db`, whose hosts are listed in the order of their rollout. */
function planOf(hosts: string[], changes: Change[], node = {}, ...events: object[]) {
  const defaults = { maxUnavailable: ALL_AT_ONCE, applied: 'old', formed: true, formerly: [], gone: false, job: null };
  const instances = hosts.map((host, position) => ({ instance: `db@${host}`, position, ...defaults, ...node }));
  const bodies = [
    { event: 'created', intent: { is: 'converge' } },
    { event: 'graph', instances: instances.toReversed() },
    ...instances.map(({ instance }) => ({ event: 'planned', instance, outcome: 'changed', changes })),
    ...events,
  ];
  return summaryOf(bodies.map((body) => ({ at: 0, body }) as never).reduce(follow, emptyRun()));
}

const linesOf = ({ services, risks }: PlanSummary) => [
  ...services.map(({ text }) => text),
  ...risks.map(({ kind, text }) => `${RISK_LABELS[kind]}: ${text}`),
];
const decided = (more: object) => ({
  event: 'decided',
  use: 'db',
  decided: {},
  order: [],
  founding: false,
  record: null,
  ...more,
});
const KEEPS_SERVING = 'clients reconnect, and the other hosts keep serving';

test("a cluster restarts in its own order, with the role's sentence", () => {
  const role = decided({ decided: { planSummary: { restart: 'the primary hands over first' } } });
  expect(linesOf(planOf(['b', 'c', 'a'], [pending('restart')], CLUSTER, role))).toEqual([
    'restarts db on 3 hosts, one at a time (b, then c, then a); the primary hands over first',
    `Restarts: db on b,c,a, one at a time; ${KEEPS_SERVING}`,
  ]);
});

test.each([
  ['the only host', ['a'], CLUSTER, 'db on a, until it is back'],
  ['hosts without a limit', ['a', 'b'], {}, 'db on a,b, all at once, until they are back'],
  [
    'members that change together',
    ['a', 'b'],
    { ...CLUSTER, together: true },
    'db on a,b, together, until they are back',
  ],
  [
    'members that must agree on the changed file',
    ['a', 'b'],
    { ...CLUSTER, togetherOn: ['file:/etc/db'] },
    'db on a,b, together, until they are back',
  ],
])('a restart of %s is downtime', (_, hosts, node, text) => {
  expect(planOf(hosts, [pending('restart')], node).risks).toEqual([{ kind: 'downtime', use: 'db', text }]);
});

test.each([
  ['batches', ['a', 'b'], {}, { event: 'rollout', use: 'db', batches: [{ hosts: ['b'] }, { hosts: ['a'] }] }],
  ['the members that --limit excludes', ['a'], CLUSTER, decided({ order: ['a', 'b', 'c'] })],
])('a restart is no downtime because of %s', (_, hosts, node, event) => {
  expect(planOf(hosts, [pending('restart')], node, event).risks).toMatchObject([{ kind: 'restart' }]);
});

test('a reload is named, and is no risk', () => {
  expect(planOf(['web-1', 'web-2'], [pending('reload', 'nginx')])).toEqual({
    services: [{ use: 'db', text: 'reloads nginx on web-[1-2]' }],
    risks: [],
    isHarmless: true,
  });
});

test.each([
  ['new on a,b', decided({})],
  ['new cluster of 2; a starts it', decided({ founding: true, record: { founder: 'a' } })],
  ['takes over the ring', decided({ decided: { planSummary: { first: 'takes over the ring' } } })],
])('a first apply reads "%s"', (text, event) => {
  expect(linesOf(planOf(['a', 'b'], [change('service', 'db', 'create')], NEW, event))).toEqual([text]);
});

test('a first apply that restarts an existing service says so', () => {
  expect(linesOf(planOf(['a'], [pending('restart')], NEW))).toEqual([
    'new on a; restarts db on a',
    'Downtime: db on a, until it is back',
  ]);
});

test('a removal names a directory before small files, and the services that stop', () => {
  const files = [1, 2, 3, 4].map((n) => change('file', `/etc/${n}`, 'remove'));
  const changes = [change('service', 'db', 'remove'), ...files, change('directory', '/srv/db', 'remove')];
  expect(linesOf(planOf(['a'], changes, { gone: true }))).toEqual([
    'removed from a',
    'Removes: directory /srv/db, file /etc/1, file /etc/2, file /etc/3 and 1 more on a',
    'Downtime: db on a will stay stopped',
  ]);
});

const withStep = (action: 'remove' | 'upgrade') =>
  withTransaction(change('package', 'x', 'create'), { steps: [{ action, name: 'y', from: '1', to: '2' }] });

test.each([
  ['an `absent` path', change('absent', '/srv/old', 'update'), 'Removes: /srv/old on a'],
  ['an `exclusive` directory', change('exclusive', '/etc/d', 'update'), 'Removes: undeclared files in /etc/d on a'],
  ['a rollback of a new file', change('file', '/x', 'restore', { type: ['file', 'nothing'] }), 'Removes: file /x on a'],
  ['a package that replaces another', withStep('remove'), 'Removes: package y on a'],
  ['a package that upgrades another', withStep('upgrade'), 'Restarts: the package y may restart services on a'],
  ['a reboot', change('reboot', 'kernel', 'run'), 'Downtime: a reboot of a, until it is back'],
  ['a stop', change('service', 'db', 'update', { running: [true, false] }), 'Downtime: db on a will stay stopped'],
  ['a Compose project', change('compose', 'shop', 'update'), 'Downtime: containers of shop on a, until it is back'],
  ['a command', change('command', 'drop the cache', 'run'), 'Cannot be undone: command drop the cache'],
  ['an unapproved change', { ...change('file', '/x', 'update'), unknown: true }, 'Not known yet: its changes on a'],
])('%s is a risk', (_, risky, line) => {
  expect(linesOf(planOf(['a'], [risky])).slice(1)).toEqual([line]);
});

test.each(['skipped', 'unreachable', 'failed'])('a plan with an instance that is %s is not harmless', (outcome) => {
  const open = { event: 'planned', instance: 'db@b', outcome, changes: [] };
  expect(planOf(['a', 'b'], [change('file', '/x', 'update')], {}, open).isHarmless).toBe(false);
});

test('a change of a custom kind is not called harmless', () => {
  expect(planOf(['a'], [change('kubernetes.object', 'Deployment/x', 'update')]).isHarmless).toBe(false);
});
