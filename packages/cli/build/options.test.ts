import type { Command, Option } from 'commander';
import { documentedCommands, documentedOptions } from '../src/options/aliases.ts';
import { SHARED_OPTIONS } from './reference/shared-options.ts';
import { commandTree } from './testing/command-tree.ts';

const descendants = (command: Command): Command[] => [command, ...documentedCommands(command).flatMap(descendants)];
const all = descendants(await commandTree());
const options = all.flatMap(documentedOptions);
const valueName = ({ flags }: Option): string | undefined => /[<[](.*)[>\]]/.exec(flags)?.[1];

/** Returns the keys whose options disagree about a property. */
const ambiguous = (keyOf: (option: Option) => string | undefined, property: (option: Option) => unknown): string[] =>
  [...Map.groupBy(options, keyOf)].flatMap(([key, same]) => (key && new Set(same.map(property)).size > 1 ? key : []));

test('an option has the same description everywhere, or one meaning in shared-options.ts', () => {
  const varying = ambiguous(
    ({ long }) => long,
    (option) => `${valueName(option)} ${option.description}`,
  );
  expect(varying.sort()).toEqual(Object.keys(SHARED_OPTIONS).sort());
});

test('a shared option takes the kind of value that its meaning implies', () => {
  const wrong = options.filter((option) => {
    const value = valueName(option);
    return value !== undefined && SHARED_OPTIONS[option.long ?? '']?.includes(value, 1) === false;
  });
  expect(wrong.map(({ flags }) => flags)).toEqual([]);
});

test('short and long options pair up the same way everywhere', () => {
  expect(
    ambiguous(
      ({ short }) => short,
      ({ long }) => long,
    ),
  ).toEqual([]);
  expect(
    ambiguous(
      ({ long }) => long,
      ({ short }) => short,
    ),
  ).toEqual([]);
});

test('no two options have the same description', () => {
  expect(
    ambiguous(
      ({ description }) => description,
      ({ long }) => long,
    ),
  ).toEqual([]);
});

test('a retired spelling does not come back', () => {
  const retired = new Set(
    all.flatMap((command) => command.options.flatMap(({ hidden, long }) => (hidden && long) || [])),
  );
  // These were only retired where they had a second meaning.
  const kept = ['--check', '--json', '--limit', '--site', '--version'];
  expect([...retired].filter((flag) => options.some(({ long }) => long === flag)).sort()).toEqual(kept);
});

test.each([
  ['--concurrency', /hosts to \w+ at a time/],
  ['--ttl', /lifetime/],
  ['--number', /^number of .* to (list|show)/],
  ['--out', /^output (file|directory)|to write$/],
])('only %s is described as %s', (flag, concept) => {
  expect(new Set(options.filter(({ description }) => concept.test(description)).map(({ long }) => long))).toEqual(
    new Set([flag]),
  );
});
