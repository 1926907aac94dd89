import { isKnownPath, nearestPath } from '../store/fact-values/paths.ts';
import type { Expression } from './expression.ts';
import { QueryError } from './query-error.ts';

/** @throws QueryError with a suggestion if the expression uses an unknown fact path */
export function checkPaths(query: string, expression: Expression): void {
  switch (expression.is) {
    case 'all':
      return;
    case 'and':
    case 'or':
      for (const part of expression.parts) checkPaths(query, part);
      return;
    case 'not':
      checkPaths(query, expression.part);
      return;
    case 'exists':
    case 'in':
    case 'compare':
      checkPath(expression.path, query, expression.column);
  }
}

/** Throws a `QueryError` if the fact path is unknown. `query` defaults to the path itself. */
export function checkPath(path: string, query = path, column = 1): void {
  if (/[*?]/.test(path))
    throw new QueryError(
      query,
      column,
      `the name of a fact cannot be a pattern: "${path}"`,
      'name each one, and join the conditions with `or`',
    );
  if (isKnownPath(path)) return;
  throw new QueryError(query, column, `unknown fact "${path}"`, `did you mean ${nearestPath(path)}?`);
}
