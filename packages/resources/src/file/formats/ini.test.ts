import * as fc from 'fast-check';
import { ini } from './ini.ts';
import type { Keys } from './keyed-format.ts';

const names = fc.constantFrom('port', 'server.port', 'server.host', 'auth.google.enabled', '[Session] session.path');
const values = fc.oneof(
  fc.stringMatching(/^[!-[\]-~]{0,12}$/),
  fc.constantFrom('a b', '# no comment', 'x ; y', '"q"', 'a=b', 'ü', '[x]', ''),
);
const keys: fc.Arbitrary<Keys> = fc.dictionary(names, fc.oneof(values, fc.array(values, { maxLength: 3 })), {
  noNullPrototype: true,
});
const line = fc.constantFrom(
  '# comment',
  '; other',
  '',
  '[server]',
  '[ auth.google ]',
  '[Session] ; with a note',
  '[other]',
  'port=1',
  'port = 2',
  'host = localhost',
  'enabled=true',
  'session.path = "/x"',
  'skip-networking',
  'mine = 1',
);
const file = fc
  .tuple(fc.array(line, { maxLength: 14 }), fc.constantFrom('\n', '\r\n'), fc.boolean())
  .map(([lines, end, closed]) => lines.join(end) + (closed && lines.length > 0 ? end : ''));

const sectionless = (text: string): readonly string[] => text.split(/\r?\n/).filter((row) => row.trim() !== '');

test('is idempotent and reads back the desired values', async () => {
  await fc.assert(
    fc.property(file, keys, (text, owned) => {
      const once = ini.set(text, owned);
      expect(ini.set(once, owned)).toBe(once);
      const actual = ini.read(once, owned);
      for (const [key, value] of Object.entries(owned)) expect(actual[key]).toEqual(value);
    }),
  );
});

test('preserves unowned lines and their order', async () => {
  await fc.assert(
    fc.property(file, (text) => {
      const result = ini.set(text, { new: 'u', 'fresh.new': 'w' });
      const added = new Set(['new', '[fresh]']);
      const others = sectionless(result).filter((row) => !added.has(row.split('=')[0]?.trim() ?? ''));
      expect(others).toEqual(sectionless(text));
    }),
  );
});

test('restores the file byte for byte when added keys are removed', async () => {
  await fc.assert(
    fc.property(file, (text) => {
      const whole = text === '' || text.endsWith('\n') ? text : `${text}\n`;
      const mixed = whole.includes('\r\n') ? whole.replaceAll(/\r?\n/g, '\r\n') : whole;
      const result = ini.set(mixed, { 'fresh.new': 'w', 'fresh.other': 'x' });
      expect(ini.remove(result, ['fresh.new', 'fresh.other'], true)).toBe(mixed);
    }),
  );
});

test('matches the style of the section', () => {
  const text = '[a]\nx=1\n\n# about b\n[b]\n  y = 2\n\n[c]\n';
  expect(ini.set(text, { 'b.z': '3', 'a.x': '2', 'c.q': '' })).toBe(
    '[a]\nx=2\n\n# about b\n[b]\n  y = 2\n  z = 3\n\n[c]\nq=\n',
  );
});

test('writes a list as one line per item at the first position', () => {
  const text = '[Service]\nExecStart=\nUser=app\nExecStart=/bin/a\n';
  expect(ini.find(text, 'Service.ExecStart')).toEqual(['', '/bin/a']);
  expect(ini.set(text, { 'Service.ExecStart': ['', '/bin/b'] })).toBe(
    '[Service]\nExecStart=\nExecStart=/bin/b\nUser=app\n',
  );
});

test.each([
  ['[a]\nx = 1 \\\n  y\n', 'a.x', 'line 2: the value of a.x continues on the next line'],
  [
    '[a]\nz = 1 \\\nx = 2\n',
    'a.x',
    'line 3: ambiguous line: it could be the key a.x or a continuation of the previous line',
  ],
  ['[a]\nx =\n    one\n', 'a.x', 'line 2: the value of a.x continues'],
  ['[a]\nx : 1\n', 'a.x', 'line 2: the key a.x is written with ":"'],
  ['[a\nx = 1\n', 'a.x', 'line 1: unterminated section header'],
])('rejects %j because the key is ambiguous', (text, key, message) => {
  expect(() => ini.set(text, { [key]: '5' })).toThrow(message);
});

test.each([
  ['below a comment that ends in a backslash', '[a]\nx=1\n; see C:\\temp\\\n[b]\ny=1\n'],
  ['indented deeper than the key above', '[a]\nx=1\n  [b]\n  y=1\n'],
  ['below a comment in the middle of a value', '[a]\nx=1 \\\n# note\\\n  2\n[b]\ny=1\n'],
])('recognizes a section %s', (_where, text) => {
  expect(ini.find(text, 'b.y')).toBe('1');
  expect(ini.set(text, { 'b.y': '2' })).toBe(text.replace('y=1', 'y=2'));
});

test('does not mistake a bracketed list for a section', () => {
  const text = '[a]\nx =\n  [1, 2]\ny = 1\n';
  expect(ini.set(text, { 'a.y': '2' })).toBe('[a]\nx =\n  [1, 2]\ny = 2\n');
});

test.each([
  ['[Global]\nx=1\n', 'line 1: the section global is spelled [Global]'],
  [
    '[a]\nx=C:\\\n[global]\nx=1\n',
    'line 3: ambiguous line: it could be the section global or a continuation of the previous line',
  ],
])('does not add a duplicate section to %j', (text, message) => {
  expect(() => ini.set(text, { 'global.x': '5' })).toThrow(message);
});

test('preserves multi-line values of other keys', () => {
  const text = '[a]\nx = 1 \\\n  y\nz = 1\n';
  expect(ini.set(text, { 'a.z': '2' })).toBe('[a]\nx = 1 \\\n  y\nz = 2\n');
});

test.each(['two\nlines', 'a\\'])('rejects the value %j', (value) => {
  expect(() => ini.set('', { 'a.x': value })).toThrow('the value of the key a.x');
});
