import { parseYaml } from './yaml.ts';

const parse = (text: string) => parseYaml(text.split('\n'));

test.each<[string, string, unknown]>([
  ['a comment after a value', 'a: 10800000 # 3 hours', 10_800_000],
  ['a hash sign in quotes', "a: 'it''s #1' # name", "it's #1"],
  ['a quoted number', 'a: "100"', '100'],
  ['no value', 'a:\nb: 1', null],
  ['a boolean of YAML 1.1', 'a: off', false],
  ['a list at the depth of its key', 'a:\n- /x\n- /y\nb: 1', ['/x', '/y']],
  ['a list over several lines', "a: ['/x',\n  /y]", ['/x', '/y']],
  ['JSON', 'a: [{"b":"1,2","c":{"d":true}}]', [{ b: '1,2', c: { d: true } }]],
  ['an address in braces', 'a: {seeds: 10.0.0.1:7000, b: two words}', { seeds: '10.0.0.1:7000', b: 'two words' }],
  ['punctuation in quotes after a space', `a: [{b: "1,2"}, 'c: [d]']`, [{ b: '1,2' }, 'c: [d]']],
  ['nested lists and maps', 'a:\n  - b: x\n    c:\n      - d: "1"', [{ b: 'x', c: [{ d: '1' }] }]],
  ['the last of two values', 'a: 1\na: 2', 2],
])('reads %s', (_, text, value) => {
  expect(parse(text).a).toEqual(value);
});

test.each(['a: &x 1', 'a: |\n  text', 'a: [1', 'a: one\n  two', '<<: *x', 'a: [1] 2'])('rejects %j', (text) => {
  expect(() => parse(text)).toThrow(/unsupported YAML/);
});
