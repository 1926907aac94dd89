import type { Given, RecipeDocument } from '@rolecall/protocol';
import { act, ask, defineRole, defineSite, type Recipes, refuse, step, z } from '../index.ts';
import { evaluate } from './testing.ts';

type Write = NonNullable<Recipes<object, object>['backup']>;

const on = { name: 'a', address: '10.0.0.1', labels: {}, facts: {} };
const echo = (...values: readonly unknown[]) => ({
  steps: [step.run('echo', 'print', { on, run: [act.command(['echo', ...values.map(String)])] })],
});

function notesOf(write: Write, given: Given, recipe = 'backup', former = 'none'): readonly string[] {
  const role = defineRole({ name: 'db', params: z.object({}), resources: () => [], recipes: { [recipe]: write } });
  const call = evaluate(defineSite({ name: 's', hosts: { a: {} }, use: () => void role.on(['a']) }));
  const request = { recipe, use: 'db', host: null, to: null, given, ticket: null, former };
  const context = { use: 'db', params: {}, peers: [on], record: null, decided: {} };
  return (call({ call: 'recipe', ...context, wish: request } as never) as unknown as RecipeDocument).notes;
}

const ignoreAll: Write = () => echo();
const listParts: Write = ({ given }) => echo(...Object.entries(given).filter(([name]) => name.startsWith('part-')));
const modeOf = (options: Given) => options.mode;
const expectMode = (given: Given) => ask.command(['mode'], { until: ({ stdout }) => stdout === given.mode });

test.each(['none', 'begun'])('refuses an unused destination or backup (earlier run: %s)', (former) => {
  expect(() => notesOf(ignoreAll, { to: '/mnt' }, 'backup', former)).toThrow('omit --to');
  expect(() => notesOf(ignoreAll, { from: 'x' }, 'restore', former)).toThrow('omit --from');
});

test('refuses an unknown name, even if the recipe loops over all options', () => {
  for (const write of [ignoreAll, listParts])
    expect(() => notesOf(write, { mode: 'fast' })).toThrow('the backup of db does not use --with mode');
});

test('a restore may use only some files of a backup', () => {
  const options = { from: 'x', 'part-1': 'db.manifest=y' };
  expect(notesOf(({ given }) => echo(given.from), options, 'restore')).toEqual([]);
  expect(notesOf(listParts, options, 'restore')).toEqual([]);
});

test.each<[string, Write]>([
  ['reads', ({ given }) => echo(given.mode === 'slow')],
  ['passes on', ({ given }) => echo(JSON.stringify(given))],
  ['merges with the same default', ({ given }) => echo({ mode: 'fast', ...given }.mode)],
  ['parses', ({ given }) => echo(z.object({ mode: z.string().default('fast') }).parse(given).mode)],
])('accepts an option that the recipe %s', (_, write) => {
  expect(notesOf(write, { mode: 'fast' })).toEqual([]);
});

test.each<[string, Write]>([
  ['reads only in a larger cluster', ({ given, members }) => echo(members.length > 1 && given.mode)],
  ['reads only when it is resumed', ({ given, begun }) => echo(begun && modeOf(given))],
  ['reads in a probe', ({ given }) => ({ steps: [step.require('mode', 'check', { on, ask: expectMode(given) })] })],
  ['has validated', ({ given }) => (Object.keys(given).every((name) => name === 'mode') ? echo() : refuse('unknown'))],
])('only warns about an option that the recipe %s', (_, write) => {
  expect(notesOf(write, { mode: 'fast' })).toEqual(['warning: --with mode may have no effect on this run']);
});

test('only warns about an option that another overrides', () => {
  expect(notesOf(({ given }) => echo(given.level ?? modeOf(given)), { level: '1', mode: 'fast' })).toHaveLength(1);
});

test('a recipe can be resumed with the options that it began with', () => {
  expect(notesOf(({ given, begun }) => echo(begun || given.from), { from: 'x' }, 'restore', 'passed')).toEqual([]);
  expect(notesOf(ignoreAll, { mode: 'fast' }, 'upgrade', 'begun')).toHaveLength(1);
});

test('warns that a restore past its point of no return skips its requirements', () => {
  const write: Write = () => ({
    steps: [step.require('fits', 'the backup fits', { on, ask: ask.command(['true']) }), ...echo().steps],
  });
  expect(notesOf(write, {}, 'restore', 'begun')).toEqual([]);
  expect(notesOf(write, {}, 'restore', 'passed')).toEqual([expect.stringContaining('are not checked again')]);
});
