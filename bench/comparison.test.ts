import { alternating, Comparison } from './comparison.ts';

test('the sides take turns to go first', () => {
  expect([...alternating(3, ['a', 'b'])].join('')).toBe('abbaab');
});

test('prints each sample at once, and the ratio of the medians', () => {
  const lines: string[] = [];
  const apply = new Comparison('apply', 's', (line) => lines.push(line));
  apply.add('old', 8);
  expect(lines).toEqual(['apply, old, sample 1: 8.00 s']);
  for (const seconds of [90, 1, 2]) apply.add('new', seconds);
  apply.printRatio('new', 'old');
  expect(lines.at(-1)).toBe('  new ÷ old: 0.25');
});
