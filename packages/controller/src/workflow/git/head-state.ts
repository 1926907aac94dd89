import type { FollowedSite } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { succeeded } from '@rolecall/protocol/run-result';
import type { Database } from '../../store/core/database.ts';
import { createdOf, finishOf } from '../../store/runs/runs.ts';
import { findDeployment } from '../../store/versions/deployments.ts';
import { desiredOf, findVersion } from '../../store/versions/site-versions.ts';
import { versionsPresent } from '../../store/versions/versions-present.ts';

export type Head = NonNullable<FollowedSite['head']>;
export type Built = NonNullable<Head['built']>;

/** The states of a commit that an operator's run has set out to replace. */
export const OVERRULED: readonly Head['state'][] = ['rolled-back', 'overridden', 'partial'];
const FINISHED: readonly Head['state'][] = ['applied', 'unchanged', ...OVERRULED];

async function isVersionOf(
  database: Database,
  { parameters }: FollowedSite,
  { site, code, commit }: Built,
  number: number | null,
): Promise<boolean> {
  const version = await findVersion(database, site, number);
  if (version?.code === code) return true;
  // The same files give another bundle if an operator builds them with another release, or from another directory.
  const origin = version && (await createdOf(database, version.run));
  const isSameCommit = origin?.git?.commit === commit && !origin.git.dirty;
  return isSameCommit && canonical(origin.parameters ?? {}) === canonical(parameters);
}

/** Returns the state of the last built commit after later deployments, or undefined if there were none. */
export async function laterState(database: Database, site: FollowedSite): Promise<Head['state'] | undefined> {
  const { head } = site;
  if (head?.built === undefined || head.state === 'applying') return undefined;
  const { built } = head;
  const { term, action, run, version } = await desiredOf(database, built.site);
  const own = await findDeployment(database, built.run);
  if (term <= Math.max(built.term, own?.term ?? 0) && (head.state === 'applied' || !FINISHED.includes(head.state)))
    return undefined;
  const isCommit = (number: number | null) => isVersionOf(database, site, built, number);
  const present = await Promise.all([...(await versionsPresent(database, built.site))].map(isCommit));
  if (action !== 'destroy' && (await isCommit(version)) && !present.includes(false)) return 'applied';
  const hasSucceeded = run !== null && succeeded((await finishOf(database, run))?.outcome);
  if (present.includes(true)) return hasSucceeded && action !== 'rollback' ? 'overridden' : 'partial';
  if (action !== 'rollback' || !hasSucceeded) return 'overridden';
  return present.length <= 1 || (await createdOf(database, run))?.limit === null ? 'rolled-back' : 'overridden';
}

/** Returns a followed site with the state that its commit has in the record of versions. */
export async function withCurrentState(database: Database, site: FollowedSite): Promise<FollowedSite> {
  const { head } = site;
  const state = await laterState(database, site);
  if (head === undefined || state === undefined || (state === 'applied' && head.state === 'unchanged')) return site;
  // A failure stays visible until the commit itself is deployed.
  if (head.state === 'failed' && (state !== 'applied' || head.built?.commit !== head.commit)) return site;
  const why = `some hosts still have this commit. Finish replacing it, or deploy it again with: controller sites sync ${site.name}`;
  return { ...site, head: { ...head, state, error: undefined, why: state === 'partial' ? why : undefined } };
}
