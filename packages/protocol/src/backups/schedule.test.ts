import { lastDue, parseBackupSchedule } from './schedule.ts';

const FRIDAY = Date.parse('2027-01-01T13:47:10Z');

test.each([
  ['02:00', '02:00 UTC', '2027-01-01T02:00Z'],
  ['23:30', '23:30 UTC', '2026-12-31T23:30Z'],
  ['Sun 02:00', 'Sun 02:00 UTC', '2026-12-27T02:00Z'],
  ['Fri 13:47', 'Fri 13:47 UTC', '2027-01-01T13:47Z'],
  ['every 6h', '0/6:00 UTC', '2027-01-01T12:00Z'],
  ['every 15m', '*:0/15 UTC', '2027-01-01T13:45Z'],
])('%s has a calendar and a last due time', (text, calendar, due) => {
  const schedule = parseBackupSchedule(text);
  expect([schedule?.calendar, schedule && lastDue(schedule, FRIDAY)]).toEqual([calendar, Date.parse(due)]);
});

test.each(['', 'daily', '24:00', 'every 7h', 'every 0m', 'Son 02:00', '02:00 CET'])('rejects "%s"', (text) => {
  expect(parseBackupSchedule(text)).toBeUndefined();
});
