import * as fc from 'fast-check';
import { readBlock, setBlock } from './blocks.ts';
import { readLine, removeLine, setLine } from './lines.ts';

const marks = { comment: '#' };
const line = fc.constantFrom('', 'a', '# a', 'PermitRootLogin yes', '#PermitRootLogin no', 'Match all', 'ü b', 'x');
const text = fc
  .tuple(fc.array(line, { maxLength: 10 }), fc.constantFrom('\n', '\r\n'), fc.boolean())
  .map(([lines, end, closed]) => lines.join(end) + (closed && lines.length > 0 ? end : ''));
const owned = fc.constantFrom(
  { line: 'PermitRootLogin no', match: '^#?PermitRootLogin\\b', before: '^Match' },
  { line: 'literal' },
  { line: 'a' },
  { line: 'new', after: '^a$' },
  { match: '^x', absent: true },
  { line: 'a', absent: true },
);

test('sets a line exactly once, idempotently, and keeps other lines', async () => {
  await fc.assert(
    fc.property(text, owned, (before, spec) => {
      const result = setLine(before, spec);
      expect(readLine(result, spec)).toBe('absent' in spec ? null : spec.line);
      expect(setLine(result, spec)).toBe(result);
      const isOwned = (row: string) => row === spec.line || ('match' in spec && new RegExp(spec.match).test(row));
      const others = (source: string) => source.split(/\r?\n/).filter((row) => !isOwned(row) && row !== '');
      expect(others(result)).toEqual(others(before));
    }),
  );
});

test('inserts, replaces and removes a line by its patterns', () => {
  const spec = { line: 'PermitRootLogin no', match: '^#?PermitRootLogin\\b', before: '^Match' };
  expect(setLine('a\nMatch x\n b\nMatch y\n', spec)).toBe('a\nPermitRootLogin no\nMatch x\n b\nMatch y\n');
  expect(setLine('a\n#PermitRootLogin x\nPermitRootLogin yes\n', spec)).toBe('a\nPermitRootLogin no\n');
  expect(removeLine('a\nPermitRootLogin no\nb\n', spec)).toBe('a\nb\n');
});

test('sets a block idempotently and restores the text on removal', async () => {
  await fc.assert(
    fc.property(text, fc.constantFrom('one', 'one\ntwo\n', 'x\n\n'), (before, block) => {
      const result = setBlock(before, 'name', block, marks);
      expect(readBlock(result, 'name', marks)).toBe(block.endsWith('\n') ? block : `${block}\n`);
      expect(setBlock(result, 'name', block, marks)).toBe(result);
      const whole =
        before === '' || before.endsWith('\n') ? before : before + (before.includes('\r\n') ? '\r\n' : '\n');
      expect(setBlock(result, 'name', '', marks)).toBe(whole);
      expect(setBlock(setBlock(result, 'other', 'q', marks), 'name', '', marks)).toBe(
        setBlock(before, 'other', 'q', marks),
      );
    }),
  );
});

test.each([
  '# BEGIN rolecall name\nx\n',
  '# END rolecall name\n# BEGIN rolecall name\n',
  '# BEGIN rolecall name\n# END rolecall name\n# BEGIN rolecall name\n# END rolecall name\n',
])('rejects mismatched block markers in %j', (broken) => {
  expect(() => setBlock(broken, 'name', 'y', marks)).toThrow(
    'line 1: the block name must have exactly one BEGIN marker followed by one END marker',
  );
});
