import type { LogChunk } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { linesWith, OutputLines } from './output-lines.ts';
import { plainText } from './plain-text.ts';

const chunk = (bytes: Uint8Array, offset: number, of = 'r/redis@db-1/converge/1#1'): LogChunk =>
  ({
    instance: of.split('/')[1],
    of,
    stream: 'stdout',
    offset,
    bytes: Buffer.from(bytes).toString('base64'),
  }) as LogChunk;
const textsOf = (lines: OutputLines): readonly string[] => lines.lines.map(({ text }) => text);

test('reassembles lines from arbitrary chunks and ignores duplicates', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.stringMatching(/^[a-zäöü€😀 ]{1,12}$/u), { minLength: 1, maxLength: 20 }),
      fc.array(fc.nat(60), { maxLength: 12 }),
      (texts, cuts) => {
        const bytes = Buffer.from(texts.map((text) => `${text}\n`).join(''));
        const offsets = [0, ...cuts.filter((cut) => cut < bytes.length).sort((a, b) => a - b), bytes.length];
        const lines = new OutputLines();
        for (const [i, from] of offsets.slice(0, -1).entries()) {
          lines.take(chunk(bytes.subarray(from, offsets[i + 1]), from));
          if (i % 3 === 2) lines.take(chunk(bytes.subarray(0, offsets[i + 1]), 0));
        }
        expect(textsOf(lines)).toEqual(texts);
      },
    ),
  );
});

test('shows a partial line and updates it in place', () => {
  const lines = new OutputLines()
    .take(chunk(Buffer.from('loading'), 0))
    .take(chunk(Buffer.from('other\n'), 0, 'r/web@a/converge/1#1'));
  expect(textsOf(lines)).toEqual(['loading', 'other']);
  expect(textsOf(lines.take(chunk(Buffer.from(' 40 %\rdone\n'), 7)))).toEqual(['done', 'other']);
});

test('drops and counts the oldest lines, and searches the rest', () => {
  const bytes = Buffer.from(Array.from({ length: 120 }, (_, i) => `Line ${i}\n`).join(''));
  const lines = new OutputLines(100).take(chunk(bytes, 0));
  expect([lines.dropped, lines.lines.length, lines.lines[0]?.text]).toEqual([30, 90, 'Line 30']);
  expect(linesWith(lines.lines, 'line 11').map(({ text }) => text)).toEqual(
    Array.from({ length: 10 }, (_, i) => `Line 11${i}`),
  );
});

test('strips terminal escape sequences and control characters', async () => {
  expect(plainText('\u001b[1;31mred\u001b[0m \u001b]0;title\u0007and\u001b(B plain\u0008')).toBe('red and plain\\x08');
  expect(plainText('10 %\r50 %\r100 %\r')).toBe('100 %');
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (text) => {
      expect(plainText(text)).toMatch(/^(?:\t|\P{Cc})*$/u);
    }),
  );
});
