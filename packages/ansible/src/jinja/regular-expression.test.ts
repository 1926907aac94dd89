import { execFileSync } from 'node:child_process';
import { expressionOf, fromPython, replacementOf } from './regular-expression.ts';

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

const PATTERNS =
  String.raw`b$ (?m)b$ (?m)^. a.+ (?s)a.+ \Aa b\Z \\A \w+ \W+ [\w.-]+ (?a)\w+ \d+ \bk\w+ \Bs { a{ {{.*}} a{,2}b a{2}
  ] []a]+ [^]a]+ [[]a \_\:\"\- [\_\-\:]+ \033 [\000-\037] (?P<x>a)(?P=x) (a)\1 a(?#note)b (?i)AB [$.]`.split(/\s+/);
const TEXTS = ['aab\n', 'ab\r\nab\n\n', 'käse ٣4 a-b.c', '{{ a{ }} [a] a b', '\\A _:"- \x1b $'];

test("patterns match the same text as with Python's re", () => {
  const patterns = [...PATTERNS, 'a\\ b', '(?x) a [ ] b  # not [ a class\n | \\$'];
  const program = `import json, re, sys
patterns, texts = json.load(sys.stdin)
json.dump({p: [[m.group() for m in re.finditer(p, t)] for t in texts] for p in patterns}, sys.stdout)`;
  const input = JSON.stringify([patterns, TEXTS]);
  const expected = execFileSync('python3', ['-Xutf8', '-Wignore', '-c', program], { input, encoding: 'utf8' });
  const matchesOf = ({ source, flags }: RegExp) =>
    TEXTS.map((text) => [...(text.match(new RegExp(source, `g${flags}`)) ?? [])]);
  expect(Object.fromEntries(patterns.map((pattern) => [pattern, matchesOf(expressionOf(pattern))]))).toEqual(
    JSON.parse(expected),
  );
});

test('the pattern of a line stays readable', () => {
  expect(fromPython('^\\#?\\w+\\-a[\\-\\:].*$').source).toBe('^#?\\w+-a[\\-:].*$');
});
