import type { Given, RecipeDocument } from '@rolecall/protocol';
import { BACKUPS_PARAM } from '@rolecall/protocol/backups/settings';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { evaluate } from './evaluator/testing.ts';
import { act, ask, defineRole, defineSite, type RecipeOptions, type Recipes, refuse, step, z } from './index.ts';

type Write = NonNullable<Recipes<object, object>['backup']>;

const on = { name: 'a', address: '10.0.0.1', labels: {}, facts: {} };
const echo = (...values: readonly unknown[]) => ({
  steps: [step.run('echo', 'print', { on, run: [act.command(['echo', ...values.map(String)])] })],
});

function plan(definition: object, request: object, params = {}): RecipeDocument {
  const role = defineRole({ name: 'db', params: z.object({}), resources: () => [], ...definition });
  const call = evaluate(defineSite({ name: 's', hosts: { a: {} }, use: () => void role.on(['a']) }));
  const wish = { use: 'db', host: null, to: null, ticket: null, former: 'none', ...request };
  const context = { use: 'db', params, peers: [on], record: null, decided: {} };
  return call({ call: 'recipe', ...context, wish } as never) as unknown as RecipeDocument;
}

const notesOf = (write: Write, given: Given, recipe = 'backup', former = 'none'): readonly string[] =>
  plan({ recipes: { [recipe]: write } }, { recipe, given, former }).notes;

const UNREAD = diagnostic(
  'option_not_read',
  'the backup of db did not read --with mode, so it may have no effect',
  'check its spelling',
);
const ignoreAll: Write = () => echo();
const listParts: Write = ({ given }) => echo(...Object.entries(given).filter(([name]) => name.startsWith('part-')));
const modeOf = (options: Given) => options.mode;
const expectMode = (given: Given) => ask.command(['mode'], { until: ({ stdout }) => stdout === given.mode });

test.each(['none', 'begun'])('refuses an unused destination or backup (earlier run: %s)', (former) => {
  expect(() => notesOf(ignoreAll, { to: '/mnt' }, 'backup', former)).toThrow('omit --to');
  expect(() => notesOf(ignoreAll, { from: 'x' }, 'restore', former)).toThrow('omit --from');
});

test('warns that a drill ignores its backup', () => {
  expect(notesOf(ignoreAll, { from: 'x' }, 'drill')).toEqual([expect.stringContaining('ignores --from')]);
});

test('a restore may use only some files of a backup', () => {
  const options = { from: 'x', 'part-1': 'db.manifest=y' };
  expect(notesOf(({ given }) => echo(given.from), options, 'restore')).toEqual([]);
  expect(notesOf(listParts, options, 'restore')).toEqual([]);
});

test.each<[string, Write]>([
  ['reads', ({ given }) => echo(given.mode === 'slow')],
  ['overwrites', ({ given }) => echo(Object.assign(given, { mode: given.mode?.trim() }).mode)],
  ['passes on', ({ given }) => echo(JSON.stringify(given))],
  ['merges with the same default', ({ given }) => echo({ mode: 'fast', ...given }.mode)],
  ['parses', ({ given }) => echo(z.object({ mode: z.string().default('fast') }).parse(given).mode)],
])('accepts an option that the recipe %s', (_, write) => {
  expect(notesOf(write, { mode: 'fast' })).toEqual([]);
});

test.each<[string, Write]>([
  ['never reads', ignoreAll],
  ['reads only in a larger cluster', ({ given, members }) => echo(members.length > 1 && given.mode)],
  ['reads only when it is resumed', ({ given, begun }) => echo(begun && modeOf(given))],
  ['reads in a probe', ({ given }) => ({ steps: [step.require('mode', 'check', { on, ask: expectMode(given) })] })],
  ['has validated', ({ given }) => (Object.keys(given).every((name) => name === 'mode') ? echo() : refuse('unknown'))],
])('only warns about an option that the recipe %s', (_, write) => {
  expect(notesOf(write, { mode: 'fast' })).toEqual([UNREAD]);
});

test('only warns about an option that another overrides', () => {
  expect(notesOf(({ given }) => echo(given.level ?? modeOf(given)), { level: '1', mode: 'fast' })).toHaveLength(1);
});

test('a recipe can be resumed with the options that it began with', () => {
  expect(notesOf(({ given, begun }) => echo(begun || given.from), { from: 'x' }, 'restore', 'passed')).toEqual([]);
  expect(notesOf(ignoreAll, { mode: 'fast' }, 'upgrade', 'begun')).toHaveLength(1);
});

describe('a role that declares its options', () => {
  const recipeOptions: RecipeOptions = { restore: { from: true, time: true, relocate: ['yes', 'no'] } };
  const recipes = { restore: ignoreAll, backup: listParts, drill: ignoreAll };
  const declared = (recipe: string, given: Given) => plan({ recipes, recipeOptions }, { recipe, given }).notes;

  test('accepts them, with the parts of a backup, whether or not the recipe reads them', () => {
    expect(declared('restore', { from: 'x', 'part-1': 'y', time: 'noon', relocate: 'no' })).toEqual([]);
  });

  test.each<[string, Given, string]>([
    [
      'restore',
      { tiem: 'noon' },
      'the restore of db does not use --with tiem. Its options are: time=…, relocate=yes|no',
    ],
    ['restore', { toString: 'x' }, 'does not use --with toString'],
    ['restore', { 'part-1': 'y' }, 'does not use --with part-1'],
    ['restore', { relocate: 'true' }, 'invalid option --with relocate=true: use yes or no'],
    ['backup', { time: 'noon' }, 'does not use --with time. It takes no --with options'],
    ['backup', { to: '/mnt' }, 'omit --to'],
    ['drill', { from: 'x' }, 'omit --from'],
  ])('refuses a %s with %j', (recipe, given, message) => {
    expect(() => declared(recipe, given)).toThrow(message);
  });
});

describe('with a repository', () => {
  const params = { [BACKUPS_PARAM]: { cluster: 's/db', repository: { type: 'local', path: '/backups' } } };
  const backUp = (given: Given, definition: object = {}) =>
    plan({ backup: () => ({ paths: ['/db'] }), ...definition }, { recipe: 'backup', given }, params);
  const toNote: Write = ({ given }) => ({ ...echo(), notes: [`to ${given.to}`] });

  test.each([undefined, { backup: { to: true } }])(
    "--to NAME is passed to the role's recipe (options: %j)",
    (recipeOptions) => {
      const definition = { recipes: { backup: toNote }, recipeOptions };
      expect(backUp({ to: 'tape' }, definition).notes).toEqual(['to tape']);
      expect(backUp({ to: 'controller' }, definition).notes).toEqual(['to undefined']);
    },
  );

  test('--to NAME is refused if the recipe ignores it, even if that loops over its options', () => {
    expect(() => backUp({ to: 'tape' }, { recipes: { backup: listParts } })).toThrow('has no other destination');
    expect(() => backUp({ to: 'tape' })).toThrow('cannot back up db to "tape"');
  });

  test.each(['backup', 'restore', 'drill'])('the derived %s takes no --with options', (recipe) => {
    expect(() => plan({ backup: () => ({ paths: ['/db'] }) }, { recipe, given: { mode: 'fast' } }, params)).toThrow(
      'does not use --with mode. It takes no --with options',
    );
  });
});
