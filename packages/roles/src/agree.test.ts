import * as fc from 'fast-check';
import { agreed, anyAnswered, bootstrapNode, replicasFirst } from './agree.ts';

const answersOf = <T>(...values: readonly T[]) =>
  Object.fromEntries(values.map((value, index) => [`h${index}`, { is: 'value', value } as const]));

describe('agreed', () => {
  test('returns the value reported by a majority of responding hosts', () => {
    expect(agreed(answersOf('a', 'b', 'a'))).toBe('a');
    expect(agreed({ ...answersOf('a'), off: { is: 'absent', reason: 'not installed' } })).toBe('a');
    expect(agreed(answersOf({ host: 'a' }, { host: 'a' }))).toEqual({ host: 'a' });
  });

  test('returns undefined without responses or without a majority', () => {
    expect(agreed({})).toBeUndefined();
    expect(agreed(answersOf('a', 'b'))).toBeUndefined();
    expect(agreed(answersOf('a', 'b', 'c'))).toBeUndefined();
    expect(anyAnswered({ off: { is: 'absent', reason: 'not installed' } })).toBe(false);
  });

  test('does not depend on the order of responses', async () => {
    await fc.assert(
      fc.property(fc.array(fc.constantFrom('a', 'b'), { minLength: 1 }), (values) => {
        expect(agreed(answersOf(...values))).toBe(agreed(answersOf(...values.toReversed())));
      }),
    );
  });
});

test('bootstrapNode picks the member whose name sorts first', () => {
  const host = (name: string) => ({ name, address: name, labels: {}, facts: {} });
  expect(bootstrapNode([host('db-2'), host('db-10'), host('db-3')]).name).toBe('db-10');
});

test('replicasFirst moves the primary to the end and keeps every host', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(fc.string()), fc.string(), (names, primary) => {
      const order = replicasFirst(names, primary);
      expect(order.toSorted()).toEqual(names.toSorted());
      if (names.includes(primary)) expect(order.at(-1)).toBe(primary);
    }),
  );
});
