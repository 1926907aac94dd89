import * as fc from 'fast-check';
import { jittered, reconnectDelay } from './backoff.ts';

const unit = fc.double({ min: 0, max: 1, noNaN: true, maxExcluded: true });

test('the first delay is within the spread, and later ones within a bound that doubles up to 30 s', async () => {
  await fc.assert(
    fc.property(unit, fc.nat(40), fc.nat(600_000), (random, failures, spread) => {
      const wait = reconnectDelay(failures, spread, () => random);
      const bound = failures === 0 ? spread : Math.max(spread, Math.min(30_000, 1_000 * 2 ** (failures - 1)));
      return wait >= 0 && wait <= bound;
    }),
  );
});

test('jitter is at most 20% of the period', async () => {
  await fc.assert(fc.property(unit, (random) => Math.abs(jittered(1000, () => random) - 1000) <= 200));
});
