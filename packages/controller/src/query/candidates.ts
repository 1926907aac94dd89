import type { Database } from '../store/core/database.ts';
import { packageIn, plainPaths } from '../store/fact-values/paths.ts';
import { hostsInRange, hostsWithValue } from '../store/facts/fact-index.ts';
import { versionsOf } from '../store/facts/packages.ts';
import { compares } from './compare.ts';
import type { Expression } from './expression.ts';

/**
 * Uses the scalar index to find a superset of the matching hosts, so that other hosts' documents need not be read.
 * Returns undefined if the index cannot narrow the search. Without a database, only host names are considered, so hosts
 * with unknown facts are kept.
 */
export async function candidates(
  database: Database | undefined,
  expression: Expression,
): Promise<ReadonlySet<string> | undefined> {
  if (expression.is === 'and') {
    const sets = (await Promise.all(expression.parts.map((part) => candidates(database, part)))).filter(
      (set) => set !== undefined,
    );
    const [first, ...others] = sets;
    return first && new Set([...first].filter((host) => others.every((set) => set.has(host))));
  }
  if (expression.is === 'compare' && expression.path === 'host' && expression.how === '=') {
    return new Set([expression.value.text]);
  }
  if (expression.is === 'in' && expression.path === 'host') return new Set(expression.values.map(({ text }) => text));
  if (expression.is !== 'compare' || database === undefined) return undefined;
  const { path, how, value } = expression;
  const name = packageIn(path);
  if (name !== undefined && how !== '!=') {
    const versions = [...(await versionsOf(database, name))];
    return new Set(
      versions
        .filter(([, version]) => compares(version, how, value) || compares(version, how, value, () => true))
        .map(([host]) => host),
    );
  }
  // The index does not support networks, partial timestamps or parts of a string.
  if (!plainPaths.has(path) || value.type === 'address' || value.type === 'time' || value.separator) return undefined;
  switch (how) {
    case '=':
      return hostsWithValue(database, path, value.text, value.number);
    case '<':
    case '<=':
    case '>':
    case '>=':
      // Text uses natural ordering, which SQL does not support.
      return value.number === undefined ? undefined : hostsInRange(database, path, how, value.number);
    case '!=':
    case '~':
      return undefined;
  }
}
