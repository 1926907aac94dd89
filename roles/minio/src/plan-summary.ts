import { valuesByHost } from '@rolecall/roles';
import type { Decision, Observed } from './topology.ts';

type Found = Pick<Decision, 'deployment' | 'adopts' | 'retires'> & Pick<Observed, 'deployments'>;

function firstApply({ deployment, adopts = [], retires = {}, deployments }: Found, members: number): string {
  if (Object.keys(retires).length > 0)
    return 'takes over the existing cluster; all its servers stop together, so it is down until the new ones are up';
  if (deployment !== null || adopts.length > 0)
    return `takes over the existing data${members > 1 ? '; all servers start together' : ''}`;
  if (valuesByHost(deployments).some(([, drives]) => drives.includes('unreadable')))
    return 'uses drives that could not all be read, and may have data';
  return members === 1 ? 'new server' : `new cluster of ${members}`;
}

/** Returns what plans say about the cluster. Members that restart together are not drained. */
export const planSummary = (
  found: Found,
  members: number,
  isFormed: boolean,
): { readonly first: string; readonly restart?: string } => ({
  first: firstApply(found, members),
  ...(isFormed && members > 1 && { restart: 'a member that restarts alone first waits until the others can serve' }),
});
