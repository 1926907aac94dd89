import type { Host } from './context.ts';

/** One host's result for an observation: the parsed value, or the reason that there is none. */
export type Answered<T> =
  { readonly is: 'value'; readonly value: T } | { readonly is: 'absent' | 'unknown'; readonly reason: string };

/** Results of one observation, by host name. */
export type Answers<T> = { readonly [host: string]: Answered<T> };

/** Returns `[host, value]` pairs, skipping hosts that returned no value. */
export const valuesByHost = <T>(answers: Answers<T> | undefined): readonly (readonly [host: string, value: T])[] =>
  Object.entries(answers ?? {}).flatMap(([host, answer]) =>
    answer.is === 'value' ? [[host, answer.value] as const] : [],
  );

const valuesOf = <T>(answers: Answers<T>): readonly T[] => valuesByHost(answers).map(([, value]) => value);

/**
 * Returns the value reported by more than half of the hosts that returned one, or undefined if there is no such
 * majority.
 *
 * @example
 *   agreed({ 'db-1': { is: 'value', value: 'a' }, 'db-2': { is: 'absent', reason: 'stopped' } }) // 'a'
 */
export function agreed<T>(answers: Answers<T>): T | undefined {
  const values = valuesOf(answers);
  const votes = Map.groupBy(values, (value) => JSON.stringify(value));
  return [...votes.values()].find((group) => group.length * 2 > values.length)?.[0];
}

/** Returns true if at least one member returned a value. */
export const anyAnswered = <T>(answers: Answers<T>): boolean => valuesOf(answers).length > 0;

/** Returns the member that bootstraps a new cluster: the one whose name sorts first. */
export function bootstrapNode<H extends Host>(peers: readonly H[]): H {
  const [first] = peers.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  if (first === undefined) throw new RangeError('cannot choose a bootstrap node: the cluster has no members');
  return first;
}

/**
 * Returns the same hosts with `primary` moved to the end, so that replicas are changed first.
 *
 * @example
 *   replicasFirst(['db-1', 'db-2', 'db-3'], 'db-1') // ['db-2', 'db-3', 'db-1']
 */
export const replicasFirst = (instances: readonly string[], primary: string): readonly string[] => [
  ...instances.filter((name) => name !== primary),
  ...instances.filter((name) => name === primary),
];
