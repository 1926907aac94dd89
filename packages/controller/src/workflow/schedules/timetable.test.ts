import type { Schedule } from '@rolecall/protocol';
import { advance, complete, nextOccurrence } from './timetable.ts';

const HOUR_MS = 3_600_000;

function scheduleOf(from: number, settings: Partial<Schedule>): Schedule {
  const schedule = {
    name: 'a',
    cron: '0 * * * *',
    timeZone: 'UTC',
    task: { is: 'drift' },
    missed: 'skip',
    overlap: 'skip',
    ...settings,
  } as const;
  return { ...schedule, next: nextOccurrence(schedule, from) };
}

/** Steps through three days by the minute, and returns the UTC times at which the schedule fires. */
function firings(day: string, settings: Partial<Schedule>): readonly string[] {
  const from = Date.parse(day);
  const fired: string[] = [];
  let schedule = scheduleOf(from, settings);
  for (let now = from; now < from + 72 * HOUR_MS; now += 60_000) {
    schedule = advance(schedule, now).schedule;
    if (schedule.active) fired.push(new Date(now).toISOString().slice(8, 16));
    schedule = complete(schedule, undefined);
  }
  return fired;
}

test.each([
  ['Europe/Berlin', '30 2 * * *', '2027-03-27', ['27T01:30', '28T01:00', '29T00:30']],
  ['Europe/Berlin', '30 2 * * *', '2027-10-30', ['30T00:30', '31T00:30', '01T01:30']],
  ['America/New_York', '30 2 * * *', '2027-03-13', ['13T07:30', '14T07:00', '15T06:30']],
  ['America/New_York', '30 1 * * *', '2027-11-06', ['06T05:30', '07T05:30', '08T06:30']],
])('in %s, "%s" fires once a day across the change after %s', (timeZone, cron, day, expected) => {
  expect(firings(day, { cron, timeZone })).toEqual(expected);
});

test('a controller that starts during the repeated hour does not fire in both passes', () => {
  const schedule = scheduleOf(Date.parse('2027-10-31'), {
    cron: '30 2 * * *',
    timeZone: 'Europe/Berlin',
    missed: 'run',
  });
  expect(advance(schedule, Date.parse('2027-10-31T01:10Z')).schedule).toMatchObject({
    active: { due: Date.parse('2027-10-31T00:30Z') },
    next: Date.parse('2027-11-01T01:30Z'),
  });
});

test('missed occurrences are reported and skipped, or made up for once', () => {
  const skipping = advance(scheduleOf(0, {}), 5.5 * HOUR_MS);
  expect([skipping.schedule.active, skipping.skipped.length]).toEqual([undefined, 1]);
  expect(advance(scheduleOf(0, {}), 5 * HOUR_MS + 1).schedule.active).toEqual({ due: 5 * HOUR_MS });
  expect(advance(scheduleOf(0, { missed: 'run' }), 5.5 * HOUR_MS).schedule).toMatchObject({
    active: { due: HOUR_MS },
    next: 6 * HOUR_MS,
  });
});

test('an overlapping occurrence is reported and skipped, or queued once', () => {
  expect(advance(scheduleOf(0, { active: { due: 0 } }), HOUR_MS).skipped).toHaveLength(1);
  const first = advance(scheduleOf(0, { active: { due: 0 }, overlap: 'queue' }), HOUR_MS);
  const second = advance(first.schedule, 2 * HOUR_MS);
  expect([first.skipped.length, second.skipped.length]).toEqual([0, 1]);
  expect(complete(second.schedule, undefined).active).toEqual({ due: HOUR_MS });
});

test.each([{ cron: '* * * * * *' }, { cron: '61 * * * *' }, { cron: '0 0 30 2 *' }, { timeZone: 'Europe/Atlantis' }])(
  '%j is refused',
  (settings) => {
    expect(() => scheduleOf(0, settings)).toThrow('invalid schedule');
  },
);
