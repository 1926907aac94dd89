import type { Json } from '@rolecall/protocol';
import { namedPaths } from './named-paths.ts';
import { checkedQuery, type HostView, isIncomplete, selected } from './select.ts';

/** More columns would not fit on a terminal. */
const MAX_PATHS = 6;

const allPaths = (query: string): readonly string[] =>
  [...new Set(namedPaths(checkedQuery(query)))].filter((path) => path !== 'host');

export const mentionedPaths = (query: string): readonly string[] => allPaths(query).slice(0, MAX_PATHS);

export const omittedPaths = (query: string): readonly string[] => allPaths(query).slice(MAX_PATHS);

/** Returns values for display. The paths must be loaded. */
export const mentionedValues = (view: HostView, paths: readonly string[]): Record<string, Json> =>
  Object.fromEntries(
    paths.map((path) => [path, selected(view, path) ?? (isIncomplete(view, path) ? 'unknown' : null)]),
  );
