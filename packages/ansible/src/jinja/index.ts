import { withCorrections } from './corrections.ts';
import type { Engine } from './engine.ts';
import { ipaddr, isAddressQuery } from './filters/addresses.ts';
import { collectionFilters } from './filters/collections.ts';
import { dataFilters } from './filters/data.ts';
import { yamlFilters } from './filters/from-yaml.ts';
import { listFilters } from './filters/lists.ts';
import { locationFilters } from './filters/locations.ts';
import { markupFilters } from './filters/markup.ts';
import { choiceFilters, numberFilters, pathFilters } from './filters/paths-and-numbers.ts';
import { randomFilters } from './filters/random.ts';
import { textFilters } from './filters/text.ts';
import { isForeign, siteAnswers } from './foreign.ts';
import { functions } from './functions.ts';
import { hostFilterStubs } from './host-filters.ts';
import type { Expression, FilterCall, Part } from './nodes.ts';
import { Scope } from './scope.ts';
import { argumentError, withSignatures } from './signatures.ts';
import { tests } from './tests.ts';

const filters: Engine['filters'] = {
  ...textFilters,
  ...listFilters,
  ...collectionFilters,
  ...dataFilters,
  ...pathFilters,
  ...numberFilters,
  ...choiceFilters,
  ...locationFilters,
  ...markupFilters,
  ...yamlFilters,
  ipaddr,
  ...randomFilters(false),
  ...hostFilterStubs,
  d: choiceFilters.default as Engine['filters'][string],
};

const strict = { filters: withSignatures(withCorrections(filters)), tests: withSignatures(withCorrections(tests)) };

export const hasFilter = (name: string): boolean => Object.hasOwn(filters, name.replace(/^ansible\.builtin\./, ''));

/** Returns the filters in an expression that we lack, or lack for these arguments. */
export function missingFiltersIn(node: unknown): readonly string[] {
  if (typeof node !== 'object' || node === null) return [];
  const inside = Object.values(node).flatMap(missingFiltersIn);
  const call = node as Expression;
  if (call.is !== 'filter') return inside;
  const [query] = call.args.positional;
  const isAvailable =
    call.name === 'ipaddr' ? query?.is === 'literal' && isAddressQuery(query.value) : hasFilter(call.name);
  return isAvailable ? inside : [call.name, ...inside];
}

/** Returns the filter that a node applies, directly or through `map`, and its first argument if that is a literal. */
export function filterOf(node: object): readonly [name: string, argument: unknown] | undefined {
  // The filters of a block have no `is`.
  if ('is' in node ? node.is !== 'filter' : !('args' in node && 'line' in node)) return undefined;
  const { name, fullName = name, args } = node as FilterCall;
  const [first, second] = args.positional.map((argument) => (argument.is === 'literal' ? argument.value : undefined));
  return name === 'map' && typeof first === 'string' ? [first, second] : [fullName, first];
}

/** Returns the name of the filter that a node applies, if only Ansible has it. */
export function foreignFilterOf(node: object): string | undefined {
  const [name, argument] = filterOf(node) ?? [];
  return name !== undefined && isForeign(name, argument, filters) ? name : undefined;
}

/** Returns an error message for each call of a built-in filter or test with an argument that we lack. */
export function argumentErrorsIn(node: unknown): readonly string[] {
  if (typeof node !== 'object' || node === null) return [];
  const inside = Object.values(node).flatMap(argumentErrorsIn);
  const call = node as Expression;
  if (call.is !== 'test' && (call.is !== 'filter' || !hasFilter(call.name) || call.name === 'ipaddr')) return inside;
  const error = argumentError(call.name, call.args.positional.length, Object.keys(call.args.named));
  return error === undefined ? inside : [error, ...inside];
}

/**
 * Creates an Ansible-compatible Jinja engine. `load` resolves included templates, and `extraGlobals` adds global
 * functions. With `isLenient`, arguments that we do not implement are ignored, as roles without `format: 2` expect.
 */
export const ansibleEngine = (
  load: (name: string) => readonly Part[] | undefined = () => undefined,
  extraGlobals: Readonly<Record<string, unknown>> = {},
  extraFilters?: Engine['filters'],
  isLenient = false,
): Engine => {
  const own = isLenient ? { filters, tests } : strict;
  return {
    filters: extraFilters === undefined ? own.filters : { ...own.filters, ...extraFilters },
    tests: own.tests,
    load,
    answers: siteAnswers(),
    globals: new Scope(undefined, { ...functions, ...extraGlobals }),
  };
};
