import type { Json } from '@rolecall/protocol';
import { valueText } from './value-text.ts';

test.each<[Json, string]>([
  ['', '(empty)'],
  [' ', '" "'],
  [null, 'none'],
  [[], 'none'],
  [['', 'a'], '(empty), a'],
  [{ model: '' }, '(model (empty))'],
])('%j leaves no gap in a sentence', (value, text) => {
  expect(valueText(value, 'os.codename')).toBe(text);
});
