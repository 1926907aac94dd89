import {
  diagnostic,
  fitDiagnostics,
  joinDiagnostics,
  parseDiagnostic,
  splitDiagnostics,
  warningAbout,
  withDefaultCode,
} from './diagnostic.ts';
import type { KindName } from './ids.ts';

const partsOf = (text: string) => splitDiagnostics(text).map(parseDiagnostic);

test.each([
  ['it is slow', 'wait'],
  ['two\nlines', 'and\ntwo more'],
  ['the file has [sections]', 'add [main]'],
  ['it printed [code: other]', 'ignore [code: other] there'],
  ['', ''],
])('reads back the message %j and the hint %j', (message, hint) => {
  expect(parseDiagnostic(diagnostic('shop.slow', message, hint))).toEqual({ code: 'shop.slow', message, hint });
  expect(parseDiagnostic(diagnostic('check_skipped', message))).toEqual({ code: 'check_skipped', message });
});

test.each(['plain', 'ends with [brackets]', 'a [code: not a code]', '[code: early] and more'])(
  '%j has no code',
  (message) => {
    expect(parseDiagnostic(message)).toEqual({ message });
  },
);

test('rejects a code that could not be read back', () => {
  expect(() => diagnostic('shop.too slow', 'it is slow', 'wait')).toThrow('invalid code "shop.too slow"');
});

test('a default code does not replace a code or a hint', () => {
  const coded = diagnostic('shop.slow', 'it is slow', 'wait');
  expect(withDefaultCode('command_warning', coded)).toBe(coded);
  expect(withDefaultCode('command_warning', 'it is slow')).toBe('it is slow [code: command_warning]');
});

test("a plan's warning keeps its code when the message and the hint are cut off", () => {
  const subject = { kind: 'file' as KindName, key: '/a' };
  expect(warningAbout(subject, diagnostic('shop.slow', 'm'.repeat(600), 'h'.repeat(600)))).toEqual({
    ...subject,
    code: 'shop.slow',
    sentence: 'm'.repeat(500),
    hint: 'h'.repeat(500),
  });
});

test('joined warnings split into the same warnings, each once', () => {
  const texts = [diagnostic('shop.slow', 'two\nlines', 'wait'), diagnostic('check_skipped', 'no answer')];
  expect(splitDiagnostics(joinDiagnostics([...texts, ...texts]))).toEqual(texts);
});

describe('fitDiagnostics', () => {
  const texts = Array.from({ length: 12 }, (_, index) => diagnostic(`shop.w${index}`, 'm'.repeat(40), 'wait'));
  const joined = joinDiagnostics(texts);

  test('leaves a text that fits', () => {
    expect(fitDiagnostics(joined, joined.length)).toBe(joined);
  });

  test('shows or counts every warning at any limit', () => {
    for (let max = 100; max < joined.length; max++) {
      const fitted = fitDiagnostics(joined, max);
      const parts = partsOf(fitted);
      const shown = parts.slice(0, -1);
      expect(fitted.length).toBeLessThanOrEqual(max);
      expect(shown.map(({ code }) => code)).toEqual(shown.map((_, index) => `shop.w${index}`));
      expect(parts.at(-1)).toEqual({
        code: 'more_warnings',
        message: `${12 - shown.length} more warnings are not shown`,
      });
    }
  });

  test('shortens a single long warning, and keeps its code', () => {
    const fitted = fitDiagnostics(diagnostic('shop.slow', 'm'.repeat(2_000), 'wait'), 200);
    expect(fitted.length).toBeLessThanOrEqual(200);
    expect(partsOf(fitted)).toEqual([{ code: 'shop.slow', message: expect.stringMatching(/^m{100,}$/) }]);
  });
});

test('splits the warnings that an older agent has joined', () => {
  const texts = [diagnostic('check_skipped', 'a', 'b'), 'c', diagnostic('shop.cold', 'd', 'e')];
  expect(splitDiagnostics(`3 warnings: ${texts.join(' | ')}`)).toEqual(texts);
});
