import { Json, OpaqueJson } from './json.ts';

test('OpaqueJson accepts the same values as Json', () => {
  for (const leaf of [
    null,
    '',
    0,
    false,
    {},
    [],
    undefined,
    Number.NaN,
    Number.POSITIVE_INFINITY,
    1n,
    new Map(),
    () => 1,
  ])
    for (const value of [leaf, [leaf], { nested: { leaf } }])
      expect([value, OpaqueJson.safeParse(value).success]).toEqual([value, Json.safeParse(value).success]);
});
