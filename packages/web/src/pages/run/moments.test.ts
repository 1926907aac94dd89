import type { StoredEvent } from '@rolecall/protocol';
import { emptyRun, follow } from '@rolecall/protocol/run-view';
import * as fc from 'fast-check';
import { RunHistory } from './moments.ts';

const HOSTS = 40;
/** Generates a run in which every event changes one of the instances. */
const eventsTo = (count: number): StoredEvent[] =>
  Array.from({ length: count }, (_, i) => {
    const instance = `redis@db-${(i * 7) % HOSTS}`;
    const bodies = [
      { event: 'assigned', instance, assignment: `r/${instance}/converge/1` },
      {
        event: 'reported',
        instance,
        report: { report: 'resource', change: { kind: 'file', key: `/${i}` }, outcome: 'changed', durationMs: 1 },
      },
      { event: 'linked', host: `db-${i % HOSTS}`, linked: i % 2 === 0 },
      { event: 'held', instance, holds: [{ gate: 'needs', reason: `${i}` }] },
    ];
    return { seq: i + 1, at: i, body: bodies[i % bodies.length] } as unknown as StoredEvent;
  });

test('seeking in any order gives the same state as replaying the events', async () => {
  const events = eventsTo(5_000);
  const moments = events.reduce((all, event) => all.add(event), new RunHistory());
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: events.length }), { minLength: 1, maxLength: 5 }), (targets) => {
      for (const seq of targets) expect(moments.at(seq)).toEqual(events.slice(0, seq).reduce(follow, emptyRun()));
      expect(moments.at(events.length)).toBe(moments.now);
    }),
    { numRuns: 15 },
  );
});

test('ignores duplicate events', () => {
  const events = eventsTo(10);
  const moments = [...events, ...events.slice(4)].reduce((all, event) => all.add(event), new RunHistory());
  expect(moments.events).toEqual(events);
  expect(moments.now).toEqual(events.reduce(follow, emptyRun()));
});

test('seeks quickly in a run of 100,000 events', () => {
  const events = eventsTo(100_000);
  const beforeReplay = process.cpuUsage();
  const moments = events.reduce((all, event) => all.add(event), new RunHistory());
  const replay = process.cpuUsage(beforeReplay);
  const beforeSeeks = process.cpuUsage();
  for (const seq of [99_999, 5, 50_000, 50_001, 20_000, 98_765]) moments.at(seq);
  const seeks = process.cpuUsage(beforeSeeks);
  // Replaying from the start for each seek would cost more than three whole replays.
  expect(seeks.user + seeks.system).toBeLessThan(replay.user + replay.system);
});
