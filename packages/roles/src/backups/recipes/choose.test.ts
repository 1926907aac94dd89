import type { Given } from '@rolecall/protocol';
import { chooseRecipe } from './choose.ts';
import type { Operation } from './tools.ts';

const operation = {
  recipe: 'backup',
  use: 'ledger',
  given: { to: 'tape' },
  backups: {},
  definition: { recipes: { backup: {} } },
} as unknown as Operation;

const backUp = (notesOf: (given: Given) => readonly string[]) =>
  chooseRecipe(operation, ({ given = {} } = {}) => ({ steps: [], notes: notesOf(given) }));

test("--to NAME is passed to a role's recipe that reads it", () => {
  expect(backUp(({ to }) => [`to ${to}`]).notes).toEqual(['to tape']);
});

test('--to NAME is refused if the recipe ignores it, even if that loops over its options', () => {
  expect(() => backUp(Object.values)).toThrow('cannot back up ledger to "tape"');
});
