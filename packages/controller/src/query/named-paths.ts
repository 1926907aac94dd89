import type { Expression } from './expression.ts';
import { QueryError } from './query-error.ts';

/**
 * Returns every path that an expression refers to. For a list, returns the paths of the element fields that it uses.
 */
export function namedPaths(expression: Expression): readonly string[] {
  switch (expression.is) {
    case 'all':
      return [];
    case 'and':
    case 'or':
      return expression.parts.flatMap(namedPaths);
    case 'not':
      return namedPaths(expression.part);
    case 'elements':
    case 'count': {
      const inner = expression.part === undefined ? [] : namedPaths(expression.part);
      return inner.length === 0 ? [expression.path] : inner.map((path) => `${expression.path}.${path}`);
    }
    case 'exists':
    case 'in':
    case 'compare':
      return [expression.path];
  }
}

/** Attributes that the controller itself maintains. Only their current values are known. */
const CURRENT_ONLY = /^(host|role|address|linked|label)(\.|$)/;

export const isHostProperty = (path: string): boolean => CURRENT_ONLY.test(path);

/** Returns the first segment of a path. */
export const groupOf = (path: string): string => path.split('.', 1).join();

/** Whether changes to a path are recorded. Usage metrics change too often to record. */
export const hasHistory = (path: string): boolean => !CURRENT_ONLY.test(path) && !/^(usage|cve)(\.|$)/.test(path);

/** @throws QueryError if the path changes constantly and therefore has no history */
export function checkHistory(path: string, query = path): void {
  if (!/^(usage|linked|cve)(\.|$)/.test(path)) return;
  throw new QueryError(query, Math.max(0, query.indexOf(path)) + 1, `"${path}" has no history`);
}
