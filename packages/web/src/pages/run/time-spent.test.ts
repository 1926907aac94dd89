import type { StoredEvent } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { spentText, timeSpent } from './time-spent.ts';

const MINUTE = 60_000;
/** Builds events from `[minute, body]` pairs. */
const story = (...entries: readonly (readonly [minute: number, body: object])[]): StoredEvent[] =>
  entries.map(([minute, body], i) => ({ seq: i + 1, at: minute * MINUTE, body }) as unknown as StoredEvent);
const graph = (...nodes: readonly (readonly [string, ...string[]])[]) => ({
  event: 'graph',
  instances: nodes.map(([instance, ...after]) => ({ instance, after, job: null })),
});
const assigned = (instance: string, stage = 'converge') => ({
  event: 'assigned',
  instance,
  assignment: `r/${instance}/${stage}/1`,
});
const ended = (instance: string) => ({ event: 'ended', instance, outcome: 'changed', fault: null });
const finished = { event: 'finished', outcome: 'changed', fault: null };

const rolling = story(
  [0, { event: 'created' }],
  [0, graph(['redis@db-1'], ['redis@db-2'], ['web@web-1', 'redis@-'], ['lone@x'])],
  [0, assigned('redis@db-1')],
  [0, assigned('lone@x')],
  [4, ended('redis@db-1')],
  [4, assigned('redis@db-2')],
  [5, { event: 'linked', host: 'db-2', linked: false }],
  [6, { event: 'held', instance: 'web@web-1', holds: [{ gate: 'needs', reason: 'redis@db-2 is not up yet' }] }],
  [30, ended('lone@x')],
  [32, { event: 'linked', host: 'db-2', linked: true }],
  [35, ended('redis@db-2')],
  [35, assigned('web@web-1')],
  [40, ended('web@web-1')],
  [40, finished],
);

test('the summary names the host that the run waited for', () => {
  expect(spentText(timeSpent(rolling))).toBe(
    '31 of 40 minutes were spent waiting for db-2, which was offline for 27 min of that time',
  );
});

test('does not blame a host that is staged and waits for its turn', () => {
  const report = { report: 'finished', assignment: 'r/app@b/stage/1' };
  const events = story(
    [0, graph(['app@a'], ['app@b'])],
    [0, assigned('app@b', 'stage')],
    [1, { event: 'reported', instance: 'app@b', report }],
    [1, assigned('app@a')],
  );
  expect(spentText(timeSpent(events, 10 * MINUTE))).toBe('9 of 10 minutes were spent waiting for a');
});

test('lists the longest waits and offline periods first', () => {
  expect(timeSpent(rolling).longest).toEqual([
    { what: 'wait', who: 'web@web-1', about: 'redis@db-2 is not up yet', ms: 35 * MINUTE },
    { what: 'away', who: 'db-2', about: '', ms: 27 * MINUTE },
  ]);
});

test('lists drains, probes and resources with details, merging identical ones', () => {
  const report = (body: object) => ({ event: 'reported', report: body });
  const change = { kind: 'package', key: 'redis' };
  const rolloutOn = (host: string) =>
    [
      [0, assigned(`redis@${host}`, 'drain')],
      [3, assigned(`redis@${host}`)],
      [
        5,
        {
          ...report({ report: 'resource', change, outcome: 'changed', durationMs: 100_000 }),
          instance: `redis@${host}`,
        },
      ],
      [5, { ...report({ report: 'finished', assignment: `r/redis@${host}/converge/1` }), instance: `redis@${host}` }],
      [6, { event: 'probed', instance: `redis@${host}`, probe: 'probe', holds: false, why: 'it loads its data' }],
      [9, ended(`redis@${host}`)],
    ] as const;
  const rollouts = [...rolloutOn('db-1'), ...rolloutOn('db-2')].sort(([a], [b]) => a - b);
  const events = story([0, graph(['redis@db-1'], ['redis@db-2'])], ...rollouts, [9, finished]);
  expect(timeSpent(events).longest).toEqual([
    { what: 'probe', who: 'redis@db-[1-2]', about: 'it loads its data', ms: 4 * MINUTE },
    { what: 'drain', who: 'redis@db-[1-2]', about: '', ms: 3 * MINUTE },
    { what: 'resource', who: 'redis@db-[1-2]', about: 'package redis', ms: 100_000 },
  ]);
});

test('never attributes more time than the run took, for any event order', async () => {
  const steps = fc.array(fc.record({ host: fc.nat(5), what: fc.nat(3), wait: fc.nat(9) }), { maxLength: 60 });
  await fc.assert(
    fc.property(steps, (taken) => {
      let minute = 0;
      const nodes = Array.from({ length: 6 }, (_, i) => [`u${i % 2}@h-${i}`, ...(i % 2 ? ['u0@-'] : [])] as const);
      const events = taken.map(({ host, what, wait }) => {
        minute += wait;
        const instance = nodes[host]?.[0] ?? '';
        const linked = { event: 'linked', host: `h-${host}`, linked: what === 2 };
        return [minute, [assigned(instance), ended(instance), linked, linked][what] ?? {}] as const;
      });
      const { totalMs, most } = timeSpent(story([0, graph(...nodes)], ...events));
      expect(totalMs).toBe(minute * MINUTE);
      expect(most?.ms ?? 0).toBeLessThanOrEqual(totalMs);
      expect(most?.awayMs ?? 0).toBeLessThanOrEqual(most?.ms ?? 0);
    }),
  );
});

test('does not blame a host for a lock held by another run', () => {
  const reason = 'cluster:redis:topology is held by run 7';
  const events = story(
    [0, graph(['redis@db-1'], ['web@web-1', 'redis@-'])],
    [0, assigned('redis@db-1')],
    [2, ended('redis@db-1')],
    [3, { event: 'held', instance: 'web@web-1', holds: [{ gate: 'lock', reason }] }],
    [30, assigned('web@web-1')],
    [31, ended('web@web-1')],
    [31, finished],
  );
  expect(spentText(timeSpent(events))).toBe(`28 of 31 minutes were spent waiting: ${reason}`);
});

test('measures a live run up to now, and has no summary if nothing delayed it', () => {
  const open = story([0, graph(['redis@db-1'])], [1, assigned('redis@db-1')]);
  expect(spentText(timeSpent(open, 10 * MINUTE))).toBe('9 of 10 minutes were spent waiting for db-1');
  expect(spentText(timeSpent(story([0, graph()], [5, finished])))).toBeUndefined();
});
