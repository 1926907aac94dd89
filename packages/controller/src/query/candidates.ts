import { packageIn, plainPaths } from '../facts/paths.ts';
import type { Database } from '../store/database.ts';
import { hostsIndexed } from '../store/facts.ts';
import { versionsOf } from '../store/packages.ts';
import { compares } from './compare.ts';
import type { Expression } from './expression.ts';

/**
 * A superset of the hosts that fit, found by the index of plain values, so that the documents of the others need not be read;
 * undefined if the index cannot tell. Without a database only names count, which keeps the hosts whose facts are unknown.
 */
export function candidates(database: Database | undefined, expression: Expression): ReadonlySet<string> | undefined {
  if (expression.is === 'and') {
    const sets = expression.parts.map((part) => candidates(database, part)).filter((set) => set !== undefined);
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
    const versions = [...versionsOf(database, name)];
    return new Set(versions.filter(([, version]) => compares(version, how, value)).map(([host]) => host));
  }
  // The index knows neither networks nor the precision of a time.
  if (!plainPaths.has(path) || value.type === 'address' || value.type === 'time') return undefined;
  switch (how) {
    case '=':
      return value.number === undefined
        ? hostsIndexed(database, path, 'text = ?', value.text)
        : hostsIndexed(database, path, 'text = ? OR num = ?', value.text, value.number);
    case '<':
    case '<=':
    case '>':
    case '>=':
      // Text is ordered as people count, which SQL does not.
      return value.number === undefined
        ? undefined
        : hostsIndexed(database, path, `num IS NULL OR num ${how} ?`, value.number);
    case '!=':
    case '~':
      return undefined;
  }
}
