import type { Json } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { stringify } from 'yaml';
import { json, yaml } from './tree-format.ts';

const word = fc.constantFrom('a', 'b', 'port', 'x.y', 'yes', '1', 'a/b', '~', 'ü', 'a b', '__proto__', 'on');
const scalar = fc.oneof(
  fc.constantFrom<Json>(
    null,
    true,
    false,
    0,
    -1,
    1.5,
    'yes',
    '',
    '8080',
    'a: b',
    '# x',
    "it's",
    'two\nlines',
    '- x',
    '*a',
    '&b',
  ),
  fc.string({ maxLength: 8 }),
);
const value: fc.Arbitrary<Json> = fc.letrec<{ any: Json }>((tie) => ({
  any: fc.oneof(
    { depthSize: 'small', maxDepth: 3 },
    scalar,
    fc.array(tie('any'), { maxLength: 3 }),
    fc.dictionary(word, tie('any'), { maxKeys: 4, noNullPrototype: true }),
  ),
})).any;
const root = fc.dictionary(word, value, { maxKeys: 5, noNullPrototype: true });
const escape_ = (step: string): string => step.replaceAll('~', '~0').replaceAll('/', '~1');
const path = fc
  .array(word, { minLength: 1, maxLength: 3 })
  .map((steps) => steps.map((step) => `/${escape_(step)}`).join(''));

const yamlText = fc
  .tuple(root, fc.constantFrom(2, 4), fc.constantFrom('any', 'block', 'flow'), fc.boolean())
  .map(([data, indent, collectionStyle, comments]) => {
    const text = stringify(data, { indent, collectionStyle: collectionStyle as 'any', lineWidth: 0 });
    // Only add comments to simple lines, where they are always valid.
    return comments ? `# top\n${text.replaceAll(/^( *[a-z]+: \d+)$/gm, '$1 # note')}# end\n` : text;
  });
const jsonText = fc
  .tuple(root, fc.constantFrom(undefined, 2, '\t', 4), fc.boolean())
  .map(([data, indent, closed]) => JSON.stringify(data, null, indent) + (closed ? '\n' : ''));

describe.each([
  ['yaml', yaml, yamlText],
  ['json', json, jsonText],
] as const)('%s', (_, format, texts) => {
  test('sets a key idempotently and preserves comments', async () => {
    let done = 0;
    await fc.assert(
      fc.property(texts, path, value, (text, key, desired) => {
        let result: string;
        try {
          result = format.set(text, { [key]: desired });
        } catch (error) {
          expect(error).toMatchObject({ code: 'no_place' });
          return;
        }
        done += 1;
        expect(format.find(result, key)).toEqual(desired);
        expect(format.set(result, { [key]: desired })).toBe(result);
        const comments = (source: string) => source.match(/# (top|note|end)$/gm) ?? [];
        expect(comments(result).length).toBeLessThanOrEqual(comments(text).length);
        expect(comments(result).filter((comment) => comment !== '# note')).toEqual(
          comments(text).filter((comment) => comment !== '# note'),
        );
      }),
      { numRuns: 150 },
    );
    expect(done).toBeGreaterThan(50);
  });

  test('restores the original text when a new top-level key is removed', async () => {
    await fc.assert(
      fc.property(texts, value, (text, desired) => {
        fc.pre(/[a-z]/.test(text) && Object.keys(format.read(text, { a: 1, b: 1, port: 1 })).length > 0);
        const result = format.set(text, { fresh: desired });
        expect(format.remove(result, ['fresh'], true)).toBe(text);
      }),
    );
  });
});

const compose = `# who we are
version: "3" # keep

services:
  web: # the front
    image: nginx:1
    ports:
      - "80:80"
      - 443:443
    env: {A: 1, B: 2}
  # no more services

# last
volumes:
`;

test.each<[string, Json, string, string]>([
  ['services.web.image', 'nginx:2', 'image: nginx:1', 'image: nginx:2'],
  ['version', '4', 'version: "3" # keep', 'version: "4" # keep'],
  ['services.web.ports.1', '8443:443', '- 443:443', '- 8443:443'],
  ['services.web.ports.2', '9:9', '- 443:443\n', '- 443:443\n      - "9:9"\n'],
  ['services.web.env.B', 3, 'B: 2}', 'B: 3}'],
  ['services.web.env.C', 'x', 'B: 2}', 'B: 2, C: x}'],
  ['services.web.user', 'root', 'env: {A: 1, B: 2}\n', 'env: {A: 1, B: 2}\n    user: root\n'],
  ['services.db.image', 'pg', 'B: 2}\n', 'B: 2}\n  db:\n    image: pg\n'],
  ['volumes.data', {}, 'volumes:\n', 'volumes:\n  data: {}\n'],
  ['volumes', 'none', 'volumes:\n', 'volumes: none\n'],
  ['services.web.ports', ['1:1'], '\n      - "80:80"\n      - 443:443\n', '\n      - "1:1"\n'],
  ['services.web.ports', 'none', '\n      - "80:80"\n      - 443:443\n', ' none\n'],
  ['new', { a: [1, { b: 2 }] }, 'volumes:\n', 'volumes:\nnew:\n  a:\n    - 1\n    - b: 2\n'],
])('changes only the lines of %s when setting it', (key, desired, before, after) => {
  expect(yaml.set(compose, { [key]: desired })).toBe(compose.replace(before, after));
});

test.each([
  ['services.web.env', '    env: {A: 1, B: 2}\n', ''],
  ['services.web.env.A', '{A: 1, B: 2}', '{B: 2}'],
  ['services.web.env.B', '{A: 1, B: 2}', '{A: 1}'],
  ['services.web.ports.1', '      - 443:443\n', ''],
  ['volumes', 'volumes:\n', ''],
  ['services.web.nothing', '', ''],
])('removes only the lines of %s', (key, before, after) => {
  expect(yaml.remove(compose, [key], false)).toBe(compose.replace(before, after));
});

test('prunes maps that become empty only on request', () => {
  expect(yaml.remove('a:\n  b:\n    c: 1\nd: 1\n', ['a.b.c'], true)).toBe('d: 1\n');
  expect(yaml.remove('a:\n  b:\n    c: 1\nd: 1\n', ['a.b.c'], false)).toBe('a:\n  b:\n    {}\nd: 1\n');
});

test('adds the first key to an empty file', () => {
  expect(yaml.set('', { 'a.b': 1 })).toBe('a:\n  b: 1\n');
  expect(yaml.set('# mine\n', { 'a.b': 1 })).toBe('# mine\na:\n  b: 1\n');
  expect(json.set('', { 'a.b': 1 })).toBe('{\n  "a": {\n    "b": 1\n  }\n}\n');
  expect(json.set('{}\n', { a: 1 })).toBe('{\n  "a": 1\n}\n');
});

test('preserves JSON formatting', () => {
  expect(json.set('{\n\t"a": 1\n}\n', { b: { c: 2 } })).toBe('{\n\t"a": 1,\n\t"b": {\n\t\t"c": 2\n\t}\n}\n');
  expect(json.set('{"a":1}', { b: [1] })).toBe('{"a":1,"b":[1]}');
  expect(json.set('{"a": {"b": "x"}}', { 'a.b': 'y', 'a.c': null })).toBe('{"a": {"b": "y", "c": null}}');
});

test('preserves CRLF line endings', () => {
  expect(yaml.set('a: 1\r\nb:\r\n  c: 2\r\n', { 'b.d': { e: 1 } })).toBe(
    'a: 1\r\nb:\r\n  c: 2\r\n  d:\r\n    e: 1\r\n',
  );
});

test.each([
  [yaml, 'a: 1\nb: [1\n', 'line 3: flow sequence'],
  [yaml, 'a: 1\na: 2\n', 'line 2: map keys must be unique'],
  [yaml, 'a: 1\n---\nb: 1\n', 'line 2: a second document starts here'],
  [json, '{\n  "a": 1,\n  b: 2\n}\n', 'line 3: invalid JSON'],
  [json, '{\n  "a": [1,\n  ]\n}\n', 'line 3: invalid JSON'],
  [json, '{\n  "a": 1\n', 'invalid JSON'],
  [json, '{"a": 1} // no\n', 'line 1: invalid JSON'],
])('rejects unparsable text and reports the line', (format, text, message) => {
  expect(() => format.set(text, { z: 1 })).toThrow(message);
});

test.each([
  ['a: &x {b: 1}\nc: *x\n', 'a.b', 2],
  ['a: text\n', 'a.b', 2],
  ['a: &x {b: 1}\nc: *x\n', 'c.b', 2],
  ['a: [1]\n', 'a.5', 2],
])('refuses an edit to %j that would affect other keys', (text, key, desired) => {
  expect(() => yaml.set(text, { [key]: desired })).toThrow(`cannot change the key ${key} without`);
});
