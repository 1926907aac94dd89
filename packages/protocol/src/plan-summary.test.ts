import type { Change } from './change.ts';
import { diagnostic } from './diagnostic.ts';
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
    ...instances.map(({ instance }) => ({
      event: 'planned',
      instance,
      outcome: 'changed',
      changes,
      drains: 'drains' in node,
    })),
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
const STAYS_UP = 'clients reconnect, and the other hosts stay up';

test("a cluster restarts in its own order, with the role's sentence", () => {
  const role = decided({ decided: { planSummary: { restart: 'the primary hands over first' } } });
  expect(linesOf(planOf(['b', 'c', 'a'], [pending('restart')], { ...CLUSTER, drains: true }, role))).toEqual([
    'restarts db on 3 hosts, one at a time (b, then c, then a); the primary hands over first',
    `Restarts: db on b,c,a, one at a time; ${STAYS_UP}`,
  ]);
  expect(planOf(['b', 'c'], [pending('restart')], CLUSTER, role).services[0]?.text).not.toContain('hands over');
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
  [
    'a cluster that has not formed',
    ['a', 'b'],
    { ...CLUSTER, togetherOn: [], formed: false },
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

test('what a role says that it removes is a risk, although the plan only reloads', () => {
  const role = decided({ decided: { planSummary: { removes: 'the site old.test' } } });
  expect(linesOf(planOf(['a'], [pending('reload', 'nginx')], {}, role))).toEqual([
    'reloads nginx on a',
    'Removes: the site old.test on a',
  ]);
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

const containers = (work: string) => change('compose', 'shop', 'update', { containers: [work, 'up to date'] });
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
  [
    'a recreated container',
    containers('create new (from x); recreate web (image y)'),
    'Downtime: container shop/web on a, until it is back',
  ],
  ['a removed container', containers('remove worker (no longer in the file)'), 'Removes: container shop/worker on a'],
  [
    'a Compose project that cannot be read',
    containers('unknown: why'),
    'Downtime: the Compose project shop on a, until it is back',
  ],
  [
    'a rollback of a new account',
    change('user', 'shop', 'restore', { user: ['shop', null] }),
    'Removes: user shop on a',
  ],
  [
    'an old version',
    change('artifact', '/opt/x', 'update', { surplus: [['1'], []] }),
    'Removes: old versions of /opt/x on a',
  ],
  [
    'a list of restarts that was cut',
    change('service', 'db', 'update', { owed: ['["reload: …', []] }),
    'Downtime: db on a, until it is back',
  ],
  [
    'an unknown transaction',
    withTransaction(change('package', 'x', 'create'), { steps: [], unknown: 'no lists' }),
    'Not known yet: its changes on a',
  ],
  ['a command', change('command', 'drop the cache', 'run'), 'Cannot be undone: command drop the cache'],
  [
    'an unapproved change',
    { ...change('file', '/x', 'update'), unknown: true as const },
    'Not known yet: its changes on a',
  ],
])('%s is a risk', (_, risky, line) => {
  expect(linesOf(planOf(['a'], [risky])).slice(1)).toEqual([line]);
});

test.each(['skipped', 'unreachable', 'failed'])('a plan with an instance that is %s is not harmless', (outcome) => {
  const open = { event: 'planned', instance: 'db@b', outcome, changes: [] };
  expect(planOf(['a', 'b'], [change('file', '/x', 'update')], {}, open).isHarmless).toBe(false);
});

test.each([
  change('kubernetes.object', 'Deployment/x', 'update'),
  change('firewall', 'host', 'update'),
  change('dnsRecord', 'www', 'restore'),
])('a change whose effects are not known is not called harmless (%#)', (opaque) => {
  expect(planOf(['a'], [opaque]).isHarmless).toBe(false);
});

test('a restart is downtime if the only other member is offline', () => {
  const offline = { event: 'planned', instance: 'db@b', outcome: 'unreachable', changes: [] };
  expect(planOf(['a', 'b'], [pending('restart')], CLUSTER, offline).risks[0]).toMatchObject({ kind: 'downtime' });
});

test("no order is promised for members that follow another role's cluster", () => {
  const interrupts = { event: 'interrupts', instance: 'db@a', clusters: [CLUSTER] };
  const [service] = planOf(['a', 'b'], [change('reboot', 'kernel', 'run')], CLUSTER, interrupts).services;
  expect(service?.text).toBe('reboots 2 hosts, one at a time (a,b)');
});

test.each([
  ['reload_restarts', 'Restarts: db, which reloads by restarting, on a'],
  ['may_stop_services', 'Restarts: service db may stop docker on a'],
])('the warning %s is a risk', (code, line) => {
  const warnings = [{ kind: 'service', key: 'db', code, sentence: 'it may stop docker' }];
  const planned = { event: 'planned', instance: 'db@a', outcome: 'changed', changes: [pending('reload')], warnings };
  expect(linesOf(planOf(['a'], [], {}, planned)).slice(1)).toEqual([line]);
});

test('a lower retention is a removal, and no update of helper programs', () => {
  const noted = { event: 'noted', about: 'db', note: diagnostic('retention_lowered', '`keep` drops from 7 to 1') };
  expect(linesOf(planOf(['a'], [change('file', '/usr/local/sbin/rolecall-copies-db', 'update')], {}, noted))).toEqual([
    'changes file /usr/local/sbin/rolecall-copies-db on a',
    'Removes: older backups, after the next backup',
  ]);
});
