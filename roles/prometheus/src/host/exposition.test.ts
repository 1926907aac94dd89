import { isPlainExposition } from './exposition.ts';

test.each([
  'up 1',
  '# HELP a_total Some "text" \\ here.\n# TYPE a_total counter\na_total 1.5e+03\n\nb:c -2\n',
  '# HELP a \na NaN\n',
  'a{le="+Inf",path="C:\\\\x \\"é\\"\\n{,}"} +Inf\n',
  'a{b="c=\\"d\\"",c="",} 0\na{} -Inf\n',
])('recognizes %j', (page) => {
  expect(isPlainExposition(page)).toBe(true);
});

test.each([
  '',
  'OK\n',
  '<html><body>up 1</body></html>\n',
  '{"up": 1}\n',
  'a 1\nb\n',
  'a 1\r\n',
  'a true\n',
  'a 1e999\n',
  'a 0x10\n',
  'a-b 1\n',
  '\ufeffa 1\n',
  'a{b=c} 1\n',
  'a{b="c"d="e"} 1\n',
  'a{b="c",b="d"} 1\n',
  'a{__name__="b"} 1\n',
  'a{b="\0"} 1\n',
  'a{b="c} 1\n',
  '# TYPE a COUNTER\na 1\n',
  '# TYPE a info\na 1\n',
  'a 1 1700000000000\n',
])('leaves %j to Prometheus', (page) => {
  expect(isPlainExposition(page)).toBe(false);
});
