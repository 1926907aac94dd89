import type { Warning } from './change.ts';
import { limitWarnings } from './limit-warnings.ts';

const warnings = (count: number) =>
  Array.from({ length: count }, (_, index) => ({ kind: 'file', key: `/${index}`, sentence: 'is odd' }) as Warning);

test('keeps up to 100 warnings unchanged', () => {
  expect(limitWarnings(warnings(100))).toEqual(warnings(100));
});

test('a longer list ends with a warning that it was truncated', () => {
  const limited = limitWarnings(warnings(101));
  expect(limited).toEqual([...warnings(99), expect.objectContaining({ code: 'more_warnings' })]);
});
