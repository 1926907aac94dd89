import { RepairLimit } from './repair-limit.ts';

test('allows three repairs per host in any hour', () => {
  const limit = new RepairLimit();
  expect([0, 1, 2, 3, 60, 60].map((minute) => limit.take('a', minute * 60_000))).toEqual([
    true,
    true,
    true,
    false,
    true,
    false,
  ]);
  expect(limit.take('b', 3_600_000)).toBe(true);
});
