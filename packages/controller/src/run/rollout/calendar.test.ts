import type { MaintenanceWindow } from '@rolecall/protocol';
import { isTimeZone, refuseAmbiguousZone, whyClosed } from './calendar.ts';

const NIGHT: MaintenanceWindow = {
  name: 'night',
  days: ['Sat'],
  from: '22:00',
  until: '04:00',
  timeZone: 'Europe/Berlin',
};

test.each([
  ['2027-01-02T20:59Z', false],
  ['2027-01-02T21:00Z', true],
  ['2027-01-03T02:59Z', true],
  ['2027-01-03T03:00Z', false],
  // The early hours of Saturday belong to Friday's night.
  ['2027-01-02T01:00Z', false],
  // In summer, Berlin is two hours ahead.
  ['2027-07-03T20:00Z', true],
  ['2027-07-04T02:00Z', false],
])('a window on Saturday night in Berlin is open at %s: %s', (time, isOpen) => {
  expect(whyClosed({ windows: [NIGHT], freezes: [] }, Date.parse(time))).toBe(
    isOpen ? undefined : 'no maintenance window is open: "night" (Sat 22:00-04:00 Europe/Berlin)',
  );
});

test('a freeze closes an open window', () => {
  const freeze = { name: 'sale', from: '2027-01-02T00:00', until: '2027-01-02T17:00', timeZone: 'America/New_York' };
  const at = (time: string) => whyClosed({ windows: [NIGHT], freezes: [freeze] }, Date.parse(time));
  expect([at('2027-01-02T21:59Z'), at('2027-01-02T22:00Z')]).toEqual([
    'the freeze "sale" lasts until 2027-01-02 17:00 America/New_York',
    undefined,
  ]);
});

test('recognizes time zones', () => {
  expect(['UTC', 'Asia/Tokyo', 'Tokyo'].map(isTimeZone)).toEqual([true, true, false]);
});

test('a stored abbreviation keeps working, and is shown with its zone', () => {
  expect(() => refuseAmbiguousZone('BST', 'BST')).not.toThrow();
  const freezes = [{ name: 'sale', from: '2027-01-01T03:00', until: '2027-01-01T04:00', timeZone: 'BST' }];
  expect(whyClosed({ windows: [], freezes }, Date.parse('2026-12-31T21:00Z'))).toContain('BST = Asia/Dhaka');
});
