import * as fc from 'fast-check';
import { linesOf } from './lines.ts';

async function* chunks(text: string, cuts: readonly number[]): AsyncIterable<Uint8Array> {
  const bytes = Buffer.from(text, 'utf8');
  const ends = [...cuts.map((cut) => cut % (bytes.length + 1)), bytes.length].sort((a, b) => a - b);
  let start = 0;
  for (const end of ends) {
    yield bytes.subarray(start, end);
    start = end;
  }
}

test('reassembles lines however the bytes are split, even inside a character', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.string({ unit: 'grapheme', minLength: 1 }).map((line) => line.replaceAll('\n', ' '))),
      fc.array(fc.nat()),
      async (lines, cuts) => {
        const received: string[] = [];
        for await (const line of linesOf(chunks(lines.map((line) => `${line}\n`).join(''), cuts))) received.push(line);
        expect(received).toEqual(lines);
      },
    ),
  );
});
