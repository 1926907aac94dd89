import * as fc from 'fast-check';
import { Attempts } from './attempts.ts';

let now = 0;
const fresh = () => {
  now = 0;
  return new Attempts(() => now);
};

test('allows a burst of twenty failures, then one per second, for each address', () => {
  const attempts = fresh();
  for (let i = 0; i < 20; i++) {
    expect(attempts.waitFor('10.0.0.1')).toBe(0);
    attempts.failed('10.0.0.1');
  }
  expect(attempts.waitFor('10.0.0.1')).toBe(1);
  expect(attempts.waitFor('10.0.0.2')).toBe(0);
  now += 1_000;
  expect(attempts.waitFor('10.0.0.1')).toBe(0);
  attempts.failed('10.0.0.1');
  expect(attempts.waitFor('10.0.0.1')).toBe(1);
});

test('charges for every failure in a concurrent burst, up to a cap', () => {
  const attempts = fresh();
  for (let i = 0; i < 100; i++) attempts.failed('10.0.0.1');
  expect(attempts.waitFor('10.0.0.1')).toBe(81);
  for (let i = 0; i < 10_000; i++) attempts.failed('10.0.0.1');
  expect(attempts.waitFor('10.0.0.1')).toBe(301);
});

test('never allows more than the burst plus one attempt per second', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(2_000), { minLength: 50, maxLength: 300 }), (pauses) => {
      const attempts = fresh();
      let allowed = 0;
      for (const pause of pauses) {
        now += pause;
        if (attempts.waitFor('a') > 0) continue;
        allowed++;
        attempts.failed('a');
      }
      expect(allowed).toBeLessThanOrEqual(20 + now / 1_000 + 1);
    }),
  );
});

test('counts an IPv6 /64 as one address, and an IPv4-mapped address as IPv4', () => {
  const attempts = fresh();
  for (let i = 0; i < 20; i++) attempts.failed(`2001:db8:0:7::${i.toString(16)}`);
  expect(attempts.waitFor('2001:0db8::7:1:2:3:4')).toBe(1);
  expect(attempts.waitFor('2001:db8:0:8::1')).toBe(0);
  for (let i = 0; i < 20; i++) attempts.failed('::ffff:10.0.0.1');
  expect(attempts.waitFor('10.0.0.1')).toBe(1);
});

test('bounds its memory without forgetting an active client', () => {
  const attempts = fresh();
  for (let i = 0; i < 100_000; i++) {
    attempts.failed(`10.${i >> 16}.${(i >> 8) & 255}.${i & 255}`);
    if (i % 1_000 === 0) for (let n = 0; n < 20; n++) attempts.failed('192.0.2.1');
  }
  expect(attempts.size).toBeLessThanOrEqual(10_000);
  expect(attempts.waitFor('192.0.2.1')).toBe(301);
  now += 400_000;
  attempts.failed('192.0.2.2');
  expect(attempts.size).toBe(1);
});
