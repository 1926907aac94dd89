import type { FollowedSite } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import type { Database } from '../../store/core/database.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { findDeployment } from '../../store/versions/deployments.ts';
import { desiredOf, findVersion } from '../../store/versions/site-versions.ts';
import { versionsPresent } from '../../store/versions/versions-present.ts';

export type Head = NonNullable<FollowedSite['head']>;
export type Built = NonNullable<Head['built']>;

const FINISHED: ReadonlySet<Head['state']> = new Set(['applied', 'unchanged', 'rolled-back', 'overridden']);

/** Whether the commit is the desired version, and no host has another one. */
async function isDeployed(
  database: Database,
  { parameters }: FollowedSite,
  { site, code, commit }: Built,
): Promise<boolean> {
  const desired = await desiredOf(database, site);
  if (desired.action === 'destroy') return false;
  for (const number of new Set([desired.version, ...(await versionsPresent(database, site))])) {
    const version = await findVersion(database, site, number);
    if (version?.code === code) continue;
    // The same files give another bundle if an operator builds them with another release, or from another directory.
    const origin = version && (await createdOf(database, version.run));
    const isSameCommit = origin?.git?.commit === commit && !origin.git.dirty;
    if (!isSameCommit || canonical(origin.parameters ?? {}) !== canonical(parameters)) return false;
  }
  return true;
}

/** Returns the state of the last built commit after later deployments, or undefined if there were none. */
export async function laterState(
  database: Database,
  site: FollowedSite,
): Promise<'applied' | 'rolled-back' | 'overridden' | undefined> {
  const { head } = site;
  if (head?.built === undefined || head.state === 'applying') return undefined;
  const { term, action } = await desiredOf(database, head.built.site);
  const own = await findDeployment(database, head.built.run);
  if (term <= Math.max(head.built.term, own?.term ?? 0) && (head.state === 'applied' || !FINISHED.has(head.state)))
    return undefined;
  if (await isDeployed(database, site, head.built)) return 'applied';
  return action === 'rollback' ? 'rolled-back' : 'overridden';
}

/** Returns a followed site with the state that its commit has in the record of versions. */
export async function withCurrentState(database: Database, site: FollowedSite): Promise<FollowedSite> {
  const { head } = site;
  const state = await laterState(database, site);
  if (head === undefined || state === undefined || (state === 'applied' && head.state === 'unchanged')) return site;
  // A failure stays visible until the commit itself is deployed.
  if (head.state === 'failed' && (state !== 'applied' || head.built?.commit !== head.commit)) return site;
  return { ...site, head: { ...head, state, error: undefined, why: undefined } };
}
