import { dueAmong } from './expiry.ts';

const MINUTE = 60_000;
const fleet = (count: number) =>
  Array.from({ length: count }, (_, index) => ({
    host: `${index}` as never,
    group: '',
    lastSeen: 0,
    expireAfterMs: 10 * MINUTE,
  }));
const allBut = (offline: number) => (host: string) => Number(host) >= offline;

test('a host is due once it has been offline for its whole limit', () => {
  expect(dueAmong(fleet(4), allBut(1), 0, 10 * MINUTE - 1).hosts).toEqual([]);
  expect(dueAmong(fleet(4), allBut(1), 0, 10 * MINUTE).hosts).toEqual(['0']);
});

test('the time before the controller started does not count', () => {
  expect(dueAmong(fleet(4), allBut(1), 60 * MINUTE, 69 * MINUTE).hosts).toEqual([]);
});

test.each([
  [2, 2, false],
  [3, 3, true],
  [5, 10, false],
  [6, 10, true],
])('%d of %d offline is a mass expiry: %s', (offline, count, expected) => {
  expect(dueAmong(fleet(count), allBut(offline), 0, 0).isMassExpiry).toBe(expected);
});

test('losing most hosts with the same labels is a mass expiry', () => {
  const hosts = fleet(10).map((host, index) => ({ ...host, group: index < 3 ? 'zone a' : 'zone b' }));
  expect(dueAmong(hosts, allBut(3), 0, 0).isMassExpiry).toBe(true);
});
