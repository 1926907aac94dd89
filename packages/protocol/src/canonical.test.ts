import * as fc from 'fast-check';
import { canonical } from './canonical.ts';

/** The format from which stored hashes of catalogs and saved plans were computed. */
const reference = (value: unknown) =>
  JSON.stringify(value, (_, inner) =>
    typeof inner === 'object' && inner !== null && !Array.isArray(inner)
      ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
      : inner,
  );

test('matches the reference format for any value', async () => {
  const key = fc.oneof(fc.string(), fc.constantFrom('__proto__', 'constructor', 'toJSON', '10', '9'));
  // JSON has no big integers.
  const values = fc
    .anything({
      key,
      withDate: true,
      withNullPrototype: true,
      withSparseArray: true,
      withTypedArray: true,
    })
    .filter((value) => !/Big(Int|Uint)64Array/.test(fc.stringify(value)));
  await fc.assert(
    fc.property(values, (value) => canonical(value) === reference(value)),
    { numRuns: 1000 },
  );
});

test('sorts keys at every depth, including __proto__', () => {
  expect(canonical(JSON.parse('{"b":[{"z":1,"__proto__":{"y":2}}],"a":null}'))).toBe(
    '{"a":null,"b":[{"__proto__":{"y":2},"z":1}]}',
  );
});
