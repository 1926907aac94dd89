import * as fc from 'fast-check';
import { decodeLossless, encodeLossless, isText } from './lossless-text.ts';

const bytes = fc.oneof(
  fc.uint8Array({ maxLength: 40 }),
  fc.string({ unit: 'binary' }).map((text) => new TextEncoder().encode(text)),
);

test('round-trips bytes in any encoding', async () => {
  await fc.assert(
    fc.property(bytes, (file) => expect(Buffer.from(encodeLossless(decodeLossless(file)))).toEqual(Buffer.from(file))),
  );
});

test('preserves Latin-1 characters when nearby text is edited', () => {
  const file = Buffer.from('# K\xfcche\nport=1\n', 'latin1');
  const text = decodeLossless(file);
  expect(Buffer.from(encodeLossless(text.replace('port=1', 'port=é'))).toString('latin1')).toBe(
    '# K\xfcche\nport=\xc3\xa9\n',
  );
});

test('decodes UTF-8 and keeps a byte-order mark', () => {
  expect(decodeLossless(Buffer.from('\uFEFFü€𝄞'))).toBe('\uFEFFü€𝄞');
});

test('does not treat UTF-16 as text', () => {
  expect([isText(Buffer.from('port=1\n', 'utf16le')), isText(Buffer.from('port=ü\n'))]).toEqual([false, true]);
});
