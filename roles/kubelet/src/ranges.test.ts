import * as fc from 'fast-check';
import { overlap, RANGE, refuseTaken } from './ranges.ts';

test('ranges overlap if one contains the other', () => {
  expect(overlap('10.96.0.0/12', '10.100.0.0/16')).toBe(true);
  expect(overlap('10.100.0.0/16', '10.96.0.0/12')).toBe(true);
  expect(overlap('10.96.0.0/12', '10.112.0.0/16')).toBe(false);
  expect(overlap('0.0.0.0/0', '10.0.0.1')).toBe(true);
});

test('a range overlaps its own address, and overlap is symmetric', async () => {
  await fc.assert(
    fc.property(fc.ipV4(), fc.integer({ min: 0, max: 32 }), fc.ipV4(), (address, length, other) => {
      const range = `${address}/${length}`;
      expect(range).toMatch(RANGE);
      expect(overlap(range, address)).toBe(true);
      expect(overlap(range, other)).toBe(overlap(other, range));
    }),
  );
});

test('rejects a host address inside the pod or service range', () => {
  const hosts = [{ name: 'a', address: '10.244.3.4', labels: {}, facts: {} }];
  refuseTaken(hosts, { pods: '10.245.0.0/16', services: '10.96.0.0/12' });
  expect(() => refuseTaken(hosts, { pods: '10.244.0.0/16', services: '10.96.0.0/12' })).toThrow(
    'the address 10.244.3.4 of a is inside the range for pods (10.244.0.0/16)',
  );
});
