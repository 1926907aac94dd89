import type { UseName } from '@rolecall/protocol';
import { roleWarnings } from './role-warnings.ts';

const use = 'search' as UseName;

test("turns the warnings in a role's decision into notes", () => {
  expect(roleWarnings([{ use, decided: { warnings: ['6.8 is no longer maintained'] } }])).toEqual([
    { event: 'noted', about: 'search', note: 'warning: 6.8 is no longer maintained' },
  ]);
});

test('adds no notes for a decision without a list of sentences', () => {
  expect(roleWarnings([{}, { warnings: 3 }, { warnings: [{}] }].map((decided) => ({ use, decided })) as never)).toEqual(
    [],
  );
});
