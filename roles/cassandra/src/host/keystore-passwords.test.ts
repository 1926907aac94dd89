import { containsValue } from './keystore-passwords.ts';

test.each([
  ['password: a.b+$\nnext: 1', 'a.b+$', true],
  ['options: {password: "abc", next: 1}', 'abc', true],
  ["password: 'abc' # comment", 'abc', true],
  ['password: abcd', 'abc', false],
  ['password: abc', 'a.c', false],
  ['password: a"c', 'a"c', false],
])('%j contains the value %j: %s', (yaml, secret, expected) => {
  expect(containsValue(yaml, secret)).toBe(expected);
});
