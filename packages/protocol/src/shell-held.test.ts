import * as fc from 'fast-check';
import { advanceShellPosition, bytesIn, NOTHING_HELD } from './shell-held.ts';

test('computes the decoded length of base64', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 50 }), (bytes) => {
      expect(bytesIn(Buffer.from(bytes).toString('base64'))).toBe(bytes.length);
    }),
  );
});

test('advances the position for output and resize events only', () => {
  const output = { is: 'output', at: 1, stream: 'terminal', offset: 10, bytes: 'YWJj' } as const;
  const size = { is: 'size', at: 1, size: { columns: 80, rows: 24 } } as const;
  const held = [output, size, { is: 'beat' } as const].reduce(advanceShellPosition, NOTHING_HELD);
  expect(held).toEqual({ terminal: 13, stdout: 0, stderr: 0, sizes: 1 });
});
