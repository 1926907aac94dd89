import type { Input } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { flatMapAsync } from '../async-arrays.ts';
import type { Caller } from '../contract/handler.ts';
import { type SourceApply, withinOf } from '../plan/history/site-version.ts';
import { type FinishedRun, limitedLike, planRequest } from '../run/unattended/runs.ts';
import { type AppliedState, appliedStates, newestFirst } from '../store/applied/applied-state.ts';
import { createdOf } from '../store/runs/runs.ts';
import { onLiveHosts } from '../store/versions/instance-versions.ts';
import { desiredOf } from '../store/versions/site-versions.ts';
import type { WorkflowDeps } from './deps.ts';
import { makePlan } from './runs.ts';

/** Returns a site's applied instances, except on revoked hosts. */
export const liveInstances = async ({ database }: WorkflowDeps, site: string): Promise<readonly AppliedState[]> =>
  onLiveHosts(database, await appliedStates(database, site));

/** Returns the apply of the bundle that these instances got last. If several operators applied it, one without limits counts. */
export async function latestVersion(
  { database }: WorkflowDeps,
  site: string,
  instances: readonly AppliedState[],
): Promise<SourceApply> {
  const states = newestFirst(instances);
  const runs = new Set(
    states.flatMap(({ bundle, sourceRun }) => (bundle === states[0]?.bundle ? (sourceRun ?? []) : [])),
  );
  const sources = await flatMapAsync([...runs], async (run) => (await createdOf(database, run)) ?? []);
  const source = sources.find((other) => withinOf(other) === undefined) ?? sources[0];
  if (source === undefined)
    throw new ControllerError('no_site', `no applied version of the site ${site} is known. Apply it first`);
  return source;
}

/** Returns an apply of the site's desired version. @throws ControllerError `no_site`, `mixed_versions` */
export async function desiredVersion(deps: WorkflowDeps, site: string): Promise<SourceApply> {
  const { version, run } = await desiredOf(deps.database, site);
  const instances = await liveInstances(deps, site);
  const current = instances.filter((state) => state.version === version);
  if (current.length === 0 && instances.length > 0)
    throw new ControllerError(
      'mixed_versions',
      `no host has the desired version of ${site}, because run ${run} did not complete. Apply the site by hand first, or roll it back`,
    );
  return latestVersion(deps, site, current);
}

/** Plans an applied version again, with the limits of the operator who applied it. Returns the caller for its apply too. */
export async function planAgain(
  deps: WorkflowDeps,
  source: SourceApply,
  part: Pick<Input<'runs.start'>, 'limit' | 'tags' | 'restarts'>,
  { checksRotation, ...own }: Pick<Caller, 'operator' | 'signal' | 'checksRotation' | 'unattended'>,
): Promise<{ readonly plan: FinishedRun; readonly caller: Caller }> {
  const caller = limitedLike(deps.database, source, { ...own, access: 'operate', repeats: source.run });
  return { plan: await makePlan(deps, { ...planRequest(source), ...part }, { ...caller, checksRotation }), caller };
}
