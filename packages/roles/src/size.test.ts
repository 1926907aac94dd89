import * as fc from 'fast-check';
import { bytes, bytesOf, duration, spanText } from './size.ts';

describe('sizes and durations', () => {
  test.each([
    ['256MiB', 268_435_456],
    ['1.5GB', 1_500_000_000],
    ['0B', 0],
    [4096, 4096],
  ])('%s is %d bytes', (text, expected) => {
    expect(bytes.parse(text)).toBe(expected);
  });

  test.each([
    ['5s', 5_000],
    ['15d', 1_296_000_000],
    ['1.5h', 5_400_000],
    [250, 250],
  ])('%s is %d ms', (text, expected) => {
    expect(duration.parse(text)).toBe(expected);
  });

  test('spanText round-trips and uses whole numbers', async () => {
    expect([spanText(15_000), spanText(1_500)]).toEqual(['15s', '1500ms']);
    await fc.assert(
      fc.property(fc.nat(1e9), (ms) => {
        expect(duration.parse(spanText(ms))).toBe(ms);
      }),
    );
  });

  test.each(['256 MiB', '256mib', 'MiB', '-1MiB', '1e3MiB', '', -1, 1.5, null])(
    'rejects %j with an example',
    (value) => {
      const result = bytes.safeParse(value);
      expect(result.success).toBe(false);
      expect(result.error?.issues[0]?.message).toMatch(/256MiB|>=0/);
    },
  );

  test('accepts a default with a unit', () => {
    expect(bytes.prefault('1KiB').parse(undefined)).toBe(1024);
  });

  test('parses sizes the same way for needs and parameters', async () => {
    await fc.assert(
      fc.property(fc.nat(1e6), fc.constantFrom('KiB', 'MB', 'GiB'), (amount, unit) => {
        expect(bytes.parse(`${amount}${unit}`)).toBe(bytesOf(`${amount}${unit}` as '1MB'));
      }),
    );
  });
});

test('accepts minutes as the command line writes them', () => {
  expect([duration.parse('10min'), duration.parse('10m')]).toEqual([600_000, 600_000]);
});
