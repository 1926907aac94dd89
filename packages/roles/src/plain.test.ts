import type { SecretName } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { RoleError } from './error.ts';
import { refTo } from './later.ts';
import { plain, revive } from './plain.ts';
import { Secret } from './secret.ts';

const secret = new Secret('redis/password' as SecretName);

describe('plain data', () => {
  test('round-trips values, including secrets', async () => {
    const leaf = fc.oneof(fc.string(), fc.integer(), fc.boolean(), fc.constant(null), fc.constant(secret));
    const { value } = fc.letrec((tie) => ({
      value: fc.oneof({ maxDepth: 4 }, leaf, fc.array(tie('value')), fc.dictionary(fc.string(), tie('value'))),
    }));
    await fc.assert(
      fc.property(value, (given) => {
        const sent = JSON.stringify(plain(given));
        expect(JSON.stringify(plain(revive(JSON.parse(sent))))).toBe(sent);
      }),
    );
  });

  test('serialises an output as a reference', () => {
    const ref = refTo<{ readonly address: string }>({ $output: { use: 'cache' as never, scope: 'cluster', path: [] } });
    expect(plain({ at: ref.address })).toEqual({
      at: { $output: { use: 'cache', scope: 'cluster', path: ['address'] } },
    });
  });

  test('omits undefined properties', () => {
    expect(plain({ a: undefined, b: 1 })).toEqual({ b: 1 });
  });

  test.each([
    ['a function', { a: { b: () => 1 } }, 'a.b is a function'],
    ['a date', { a: [new Date(0)] }, 'a.0 is a Date'],
    ['a map', { a: new Map() }, 'a is a Map'],
    ['no number', { a: Number.NaN }, 'a is the number NaN'],
    ['a big integer', { a: 1n }, 'a is a bigint'],
    ['undefined in a list', { a: [undefined] }, 'a.0 is a undefined'],
  ])('rejects %s and reports its path', (_, value, message) => {
    expect(() => plain(value)).toThrow(message);
  });

  test('rejects circular structures', () => {
    const loop: { self?: unknown } = {};
    loop.self = loop;
    expect(() => plain(loop)).toThrow(RoleError);
  });
});

test('keeps __proto__ as an ordinary key', () => {
  const text = '{"a":1,"__proto__":{"b":2},"c":3}';
  expect(JSON.stringify(plain(JSON.parse(text)))).toBe(text);
});
