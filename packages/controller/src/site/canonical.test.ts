import fc from 'fast-check';
import { canonical } from './canonical.ts';

/** Stored hashes of catalogs and saved plans are over this text. */
const reference = (value: unknown) =>
  JSON.stringify(value, (_, inner) =>
    typeof inner === 'object' && inner !== null && !Array.isArray(inner)
      ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
      : inner,
  );

test('any value has the text that stored hashes were made from', () => {
  const key = fc.oneof(fc.string(), fc.constantFrom('__proto__', 'constructor', 'toJSON', '10', '9'));
  const values = fc.anything({
    key,
    withDate: true,
    withNullPrototype: true,
    withSparseArray: true,
    withTypedArray: true,
  });
  fc.assert(
    fc.property(values, (value) => canonical(value) === reference(value)),
    { numRuns: 1000 },
  );
});

test('keys are in order at every depth, and __proto__ is one of them', () => {
  expect(canonical(JSON.parse('{"b":[{"z":1,"__proto__":{"y":2}}],"a":null}'))).toBe(
    '{"a":null,"b":[{"__proto__":{"y":2},"z":1}]}',
  );
});
