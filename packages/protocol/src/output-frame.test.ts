import * as fc from 'fast-check';
import { decodeOutput, encodeOutput, type OutputStream, placeOutput } from './output-frame.ts';

const chunk = fc.record({
  of: fc.string({ unit: 'grapheme', maxLength: 200 }),
  stream: fc.constantFrom<OutputStream[]>('stdout', 'stderr', 'terminal'),
  offset: fc.nat({ max: Number.MAX_SAFE_INTEGER }),
  bytes: fc.uint8Array({ maxLength: 4096 }),
});

test('round-trips a chunk through a frame', async () => {
  await fc.assert(
    fc.property(chunk, (sent) => {
      const got = decodeOutput(encodeOutput(sent));
      expect(got).toMatchObject({ of: sent.of, stream: sent.stream, offset: sent.offset });
      expect(Buffer.from(got?.bytes ?? [])).toEqual(Buffer.from(sent.bytes));
    }),
  );
});

test('never decodes garbage into a chunk that exceeds the frame', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 64 }), (bytes) => {
      const got = decodeOutput(bytes);
      if (got !== undefined) expect(got.bytes.length).toBeLessThanOrEqual(bytes.length - 12);
    }),
  );
});

test('reassembles a stream despite duplicates, reordering and gaps', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat({ max: 20 }), { maxLength: 60 }), (starts) => {
      const whole = Buffer.from('abcdefghijklmnopqrstuvwxyz');
      let held = Buffer.alloc(0);
      for (const offset of [...starts, ...Array.from({ length: whole.length }, (_, i) => i)]) {
        const bytes = whole.subarray(offset, offset + 3);
        if (placeOutput({ of: 'x', stream: 'stdout', offset, bytes }, held.length) === 'append') {
          held = Buffer.concat([held, bytes]);
        }
      }
      expect(held.toString()).toBe(whole.toString());
    }),
  );
});
