import type { Change } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { mergeWarnings, warningsOfInstance } from '@rolecall/protocol/run-result';
import { planWarnings, withWarnings } from './warnings.ts';

const change = { kind: 'command', key: 'seed', action: 'run' } as Change;
const shownFor = (planned: readonly string[], applied: readonly string[], hide: readonly string[] = []) => {
  const view = {
    instance: 'app@web-1',
    planned: { warnings: planWarnings(change, planned) },
    done: [{ change: withWarnings(change, applied, hide) }],
  };
  return mergeWarnings([{ host: 'web-1', warnings: warningsOfInstance(view as never) }]);
};

test('a warning that both the plan and the apply report is shown once', () => {
  const texts = ['a plain sentence', diagnostic('shop.slow', 'it is slow', 'wait'), 'another one'];
  expect(shownFor(texts, texts)).toMatchObject([
    { code: 'resource_warning', sentence: 'a plain sentence' },
    { code: 'shop.slow', sentence: 'it is slow', hint: 'wait' },
    { code: 'resource_warning', sentence: 'another one' },
  ]);
});

test('a result is redacted before it is cut off', () => {
  const secret = 's'.repeat(2_000);
  expect(shownFor([], [diagnostic('check_skipped', `${secret} was rejected`)], [secret])).toMatchObject([
    { code: 'check_skipped', sentence: '‹secret› was rejected' },
  ]);
});

test('a result counts the warnings that it cannot hold', () => {
  const texts = ['a', 'b', 'c'].map((letter) => letter.repeat(400));
  expect(withWarnings(change, texts, []).reason?.length).toBeLessThanOrEqual(1_024);
  expect(shownFor([], texts).map(({ code }) => code)).toEqual([
    'resource_warning',
    'resource_warning',
    'more_warnings',
  ]);
});

test('an empty text is no warning', () => {
  expect(shownFor([''], [''])).toEqual([]);
});
