import type { Json } from '@rolecall/protocol';
import { namedPaths } from './named-paths.ts';
import { checkedQuery, type HostView, isIncomplete, selected } from './select.ts';

/** Returns every fact that a query mentions. The limit on a query's length bounds their number. */
export const mentionedPaths = (query: string): readonly string[] =>
  [...new Set(namedPaths(checkedQuery(query)))].filter((path) => path !== 'host');

/** Returns values for display. The paths must be loaded. */
export const mentionedValues = (view: HostView, paths: readonly string[]): Record<string, Json> =>
  Object.fromEntries(
    paths.map((path) => [path, selected(view, path) ?? (isIncomplete(view, path) ? 'unknown' : null)]),
  );
