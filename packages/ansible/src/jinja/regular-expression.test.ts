import { replacementOf } from './regular-expression.ts';

// The expected values come from Python's re.sub.
test.each([
  ['\\\\1', '\\1'],
  ['\\g<1>0', 'a0'],
  ['\\\\g<0>', '\\g<0>'],
  ['\\g<0>-\\1', 'abcdefghij-a'],
  ['\\\\n', '\\n'],
  ['a\\r\\n\\t', 'a\r\n\t'],
  ['$1$&', '$1$&'],
  ['\\g<n>x', 'ax'],
])('the replacement %j gives %j', (replacement, expected) => {
  expect('abcdefghij'.replace(/(?<n>a)(b)(c)(d)(e)(f)(g)(h)(i)(j)/u, replacementOf(replacement))).toBe(expected);
});
