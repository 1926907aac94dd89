import { leavesIn } from './leaves-in.ts';
import type { Reach } from './reach.ts';
import { untypedQuery } from './select.ts';

export const isNameOrLabel = (path: string): boolean => path === 'host' || path.startsWith('label.');

/**
 * Returns the hosts among which to select the targets of an action. A refusal names the selected hosts that are out of
 * scope, which would reveal their facts. So a query about facts only considers the `visible` hosts.
 */
export const candidatesFor = (query: string, visible: Reach | undefined): Reach | undefined =>
  visible === undefined || leavesIn(untypedQuery(query)).every(({ path }) => isNameOrLabel(path)) ? undefined : visible;
