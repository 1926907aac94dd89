import * as fc from 'fast-check';
import { criticalPath, stepText } from './critical-path.ts';
import type { StoredEvent } from './run-event.ts';
import { RunTimeline } from './run-timeline.ts';

type Entry = readonly [second: number, body: object];
const pathOf = (entries: readonly Entry[], now?: number) => {
  const events = entries.map(([second, body], i) => ({ seq: i + 1, at: second * 1_000, body }) as StoredEvent);
  return criticalPath(new RunTimeline(events, now));
};
const linesOf = (entries: readonly Entry[], now?: number) =>
  pathOf(entries, now).steps.map((step) => `${step.ms / 1_000} ${step.instance ?? '-'} ${stepText(step)}`);

const graph = {
  event: 'graph',
  instances: [
    { instance: 'db@a', after: [] },
    { instance: 'app@b', after: ['db@-'] },
    { instance: 'cache@a', after: [] },
  ],
};
const assigned = (instance: string, stage = 'converge') => ({
  event: 'assigned',
  instance,
  assignment: `r/${instance}/${stage}/1`,
});
const reported = (instance: string, report: object = { report: 'finished' }) => ({
  event: 'reported',
  instance,
  report,
});
const probed = (instance: string, why = '') => ({ event: 'probed', instance, probe: 'probe', holds: why === '', why });
const held = (instance: string, gate: string) => ({ event: 'held', instance, holds: [{ gate, reason: 'closed' }] });
const ended = (instance: string) => ({ event: 'ended', instance });

test('follows hosts and dependencies, and omits work that delayed nothing', () => {
  const run: Entry[] = [
    [0, { event: 'created' }],
    [1, graph],
    [1, assigned('cache@a', 'prepare')],
    [1, assigned('app@b', 'prepare')],
    [4, reported('cache@a')],
    [4, assigned('db@a')],
    [5, reported('app@b')],
    [8, reported('db@a', { report: 'resource', change: { kind: 'package', key: 'db' }, durationMs: 3_500 })],
    [8, reported('db@a')],
    [9, probed('db@a', 'loading')],
    [13, probed('db@a')],
    [13, ended('db@a')],
    [13, ended('cache@a')],
    [14, held('app@b', 'window')],
    [19, assigned('app@b')],
    [21, reported('app@b')],
    [28, ended('app@b')],
    [30, { event: 'finished' }],
  ];
  expect(linesOf(run)).toEqual([
    '1 - planning and checks',
    '3 cache@a stage prepare',
    '4 db@a stage converge',
    '5 db@a probe: loading',
    '6 app@b gate window: closed',
    '2 app@b stage converge',
    '7 app@b not accounted for',
    '2 - final checks',
  ]);
  expect(pathOf(run)).toMatchObject({ totalMs: 30_000, unaccountedMs: 7_000 });
  expect(pathOf(run).steps[2]?.resources).toEqual([{ kind: 'package', key: 'db', ms: 3_500 }]);
});

test.each([
  ['window', '9 app@b gate window: closed'],
  ['host', '9 - not accounted for'],
  ['needs', '9 - not accounted for'],
])('an idle live run that last reported the gate %s', (gate, line) => {
  expect(
    linesOf(
      [
        [0, graph],
        [1, held('app@b', gate)],
      ],
      9_000,
    ),
  ).toEqual([line]);
});

test('the steps cover the run exactly once, for any events and clocks', async () => {
  const entry = fc
    .tuple(fc.nat(50), fc.constantFrom(assigned, reported, probed, ended), fc.constantFrom('db@a', 'app@b', 'cache@a'))
    .map(([second, event, instance]): Entry => [second, event(instance)]);
  await fc.assert(
    fc.property(fc.array(entry), (entries) => {
      const { steps, totalMs } = pathOf([[0, graph], ...entries]);
      expect([...steps.map(({ startMs }) => startMs), totalMs]).toEqual([
        0,
        ...steps.map(({ startMs, ms }) => startMs + ms),
      ]);
    }),
  );
});
