import { jest } from '@jest/globals';
import { type LiveView, lineView, terminalView } from './live.ts';
import { QUIET_MS } from './tree.ts';

const source = { file: 'site.ts', line: 1, column: 1 };
const change = (kind: string, key: string, action: string, differences: object[] = []) => ({
  index: 0,
  kind,
  key,
  action,
  differences,
  source,
});
const RESTART = [{ how: 'value', property: 'owed', from: ['restart: file:/etc/motd'], to: [] }];
const guard = change('file', '/usr/local/sbin/rolecall-guard-db', 'create');
const reported = (resource: object, outcome = 'changed') => ({
  ...{ event: 'reported', instance: 'db@a' },
  report: { report: 'resource', change: resource, outcome },
});
const held = (...reasons: string[]) => ({
  ...{ event: 'held', instance: 'db@b' },
  holds: reasons.map((reason) => ({ gate: 'order', reason })),
});

const opening = (installed: true | undefined) => [
  { event: 'created', run: 'r-1', mode: 'apply', intent: { is: 'converge' } },
  { event: 'graph', instances: ['db@a', 'db@b'].map((instance) => ({ instance, job: null, installed })) },
  { event: 'planned', instance: 'db@a', outcome: 'changed', changes: [change('file', '/etc/db.conf', 'create')] },
];
const APPLY = [
  held('db@a goes first', 'the lock is held'),
  { event: 'assigned', instance: 'db@a', assignment: 'r-1/db@a/converge/1' },
  reported(guard),
  reported(change('file', '/etc/motd', 'update')),
  reported(change('service', 'db', 'update', RESTART)),
  { event: 'probed', instance: 'db@a', probe: 'probe', holds: true, why: '' },
  { event: 'ended', instance: 'db@a', outcome: 'changed', fault: null },
  { event: 'ended', instance: 'db@b', outcome: 'ok', fault: null },
];

/** Returns the lines that stay on the screen. A number among the events lets that many seconds pass. */
function watch(view: typeof lineView, events: (object | number)[], options = {}, installed?: true) {
  jest.useFakeTimers();
  let [text, at] = ['', 0];
  const live = view({ write: (chunk: string) => (text += chunk) } as never, options);
  for (const body of [...opening(installed), ...events]) {
    if (typeof body !== 'number') live.see({ seq: 1, at, body } as never);
    else {
      at += body * 1000;
      jest.advanceTimersByTime(body * 1000);
    }
  }
  live.end();
  jest.useRealTimers();
  return text.split('\n').slice(0, -1);
}

test("a log has a line for each change to the user's resources, and no bookkeeping", () => {
  expect(watch(lineView, APPLY)).toEqual([
    'a | db | started',
    'a | db | ~ file /etc/motd changed',
    'a | db | ~ service db changed',
    'a | db | changed',
  ]);
});

test('a terminal keeps the restarts, and one line for finished work', () => {
  expect(watch(terminalView, APPLY)).toEqual(['a | db | ~ service db changed', 'a | db | changed']);
});

test('a terminal has a status line for each host', () => {
  expect(watch(terminalView, [...APPLY.slice(0, 2), 1]).slice(0, 3)).toEqual([
    '0 of 2 instances finished',
    '  a  db  working: 1 planned change left',
    '  b  db  waiting: db@a goes first',
  ]);
});

test.each([
  ['an event just before a periodic redraw', QUIET_MS / 4 - 50, () => undefined],
  ["a job's late output", 0, (live: LiveView) => live.say('done')],
])('a terminal draws no status after the end, despite %s', (_, eventAt, afterwards) => {
  jest.useFakeTimers();
  const write = jest.fn();
  const live = terminalView({ write } as never);
  jest.advanceTimersByTime(eventAt);
  live.see({ seq: 1, at: 0, body: opening(undefined)[0] } as never);
  jest.advanceTimersByTime(eventAt === 0 ? 100 : 60);
  live.end();
  afterwards(live);
  write.mockClear();
  jest.advanceTimersByTime(1000);
  jest.useRealTimers();
  expect(write).not.toHaveBeenCalled();
});

test('--verbose prints every event', () => {
  expect(watch(lineView, APPLY, { verbose: true })).toHaveLength(APPLY.length);
});

test.each([lineView, terminalView])('a failure or removal of machinery is never folded (%#)', (view) => {
  expect(watch(view, [reported(guard, 'failed'), reported({ ...guard, action: 'remove' }, 'removed')])).toEqual([
    `a | db | + file ${guard.key} failed`,
    `a | db | - file ${guard.key} removed`,
  ]);
});

test("an installed role's file is folded only if the plan found nothing at its path", () => {
  const events = ['/etc/db.conf', '/etc/other.conf'].map((path) => reported(change('file', path, 'update')));
  expect(watch(lineView, events, {}, true)).toEqual(['a | db | ~ file /etc/other.conf changed']);
});

test('a wait appears once, if it is long, with its main reason', () => {
  const wait = held('db@a goes first', 'the lock is held');
  expect(watch(lineView, [wait, 10])).toEqual([]);
  expect(watch(lineView, [wait, 20, held('the lock is held'), 30])).toEqual(['b | db | waiting: db@a goes first']);
});

test('a probe that keeps failing appears once', () => {
  const probed = (why: string) => ({ event: 'probed', instance: 'db@a', probe: 'probe', holds: false, why });
  expect(watch(lineView, [probed('loading 1%'), 20, probed('loading 2%'), 20])).toEqual([
    'a | db | still checking: loading 1%',
  ]);
});

test('the remarks of the printed plan are not repeated', () => {
  const noted = (note: string) => ({ event: 'noted', about: 'db', note });
  expect(watch(lineView, [noted('old'), noted('new')], { plan: { notes: [noted('old')] } })).toEqual(['db | new']);
});

test.each([lineView, terminalView])('a wait for the operator appears at once, and only once (%#)', (view) => {
  const request = 'the first hosts have passed; continue with: controller runs promote r-1';
  expect(watch(view, [held('db@a goes first', request), held(request)])).toEqual([`b | db | waiting: ${request}`]);
});
