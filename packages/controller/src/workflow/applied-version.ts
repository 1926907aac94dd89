import { type Input, partsOfInstance } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { PLAN_DEFAULTS } from '../api/runs/applied-recipe.ts';
import type { Caller } from '../contract/handler.ts';
import { reachOfVersion, type SiteVersion } from '../plan/site-version.ts';
import { scopesOfVersion } from '../plan/version-scopes.ts';
import { refuseUnmanagedRemovals, whyPlanMustWait } from '../run/drift/repair.ts';
import { type AppliedState, appliedStates } from '../store/applied-state.ts';
import { listHosts } from '../store/hosts.ts';
import { partialWrites } from '../store/partial-writes.ts';
import { createdOf } from '../store/runs.ts';
import type { WorkflowDeps } from './deps.ts';
import { type FinishedRun, makePlan } from './runs.ts';

/** Returns a site's applied instances, except on revoked hosts. */
export async function liveInstances({ database }: WorkflowDeps, site: string): Promise<readonly AppliedState[]> {
  const live = new Set(
    listHosts(database)
      .filter(({ revoked }) => !revoked)
      .map(({ name }) => name),
  );
  return (await appliedStates(database, site)).filter(({ instance }) => live.has(partsOfInstance(instance).host));
}

/** Returns the version of the site that was last applied to these instances. */
export async function latestVersion(
  { database }: WorkflowDeps,
  site: string,
  instances: readonly AppliedState[],
): Promise<SiteVersion> {
  const run = instances.toSorted((a, b) => b.at - a.at)[0]?.sourceRun;
  const version = run == null ? undefined : await createdOf(database, run);
  if (version === undefined)
    throw new ControllerError('no_site', `No applied version of the site ${site} is known. Apply it first`);
  return version;
}

/** A run that waited for its window would block every other apply of its site until then. */
export async function refuseClosedWindow({ database }: WorkflowDeps, plan: FinishedRun): Promise<void> {
  const reason = await whyPlanMustWait(database, plan.run);
  if (reason !== undefined)
    throw new ControllerError('window_closed', `Plan ${plan.run} was not applied, because ${reason}`);
}

/** A newer version that failed may have migrated data already, so only an operator may go back from it. */
async function refuseDowngrade(
  { database }: WorkflowDeps,
  { site, bundle }: SiteVersion,
  plan: FinishedRun,
): Promise<void> {
  const refusal = (reason: string) =>
    new ControllerError('mixed_versions', `${reason}. Apply the site ${site} by hand first`);
  const writes = (await partialWrites(database, site)).filter(({ instance }) => plan.instances.has(instance));
  for (const run of new Set(writes.map((write) => write.run))) {
    if ((await createdOf(database, run))?.bundle !== bundle)
      throw refusal(`Run ${run} applied only part of another version`);
  }
  for (const { job, planned } of plan.instances.values()) {
    if (job?.key == null) continue;
    const differences = planned?.changes.flatMap((change) => change.differences) ?? [];
    if (differences.some((difference) => difference.how === 'value' && difference.from !== null))
      throw refusal(`The job ${job.use}.${job.name} last ran with another key, and would run again`);
  }
}

/**
 * Plans an applied version again, with the limits of the operator who applied it. Returns the caller for its apply too.
 * @throws ControllerError if the plan would bring that version to an instance that does not have it
 */
export async function planAgain(
  deps: WorkflowDeps,
  version: SiteVersion,
  part: Pick<Input<'runs.start'>, 'limit' | 'tags' | 'restarts'>,
  { operator, signal, checksRotation }: Pick<Caller, 'operator' | 'signal' | 'checksRotation'>,
): Promise<{ readonly plan: FinishedRun; readonly caller: Caller }> {
  const { site, bundle, parameters, git, skips } = version;
  const limits = { reach: reachOfVersion(deps.database, version), scopes: scopesOfVersion(version) };
  const caller: Caller = { operator, access: 'operate', signal, repeats: version.run, ...limits };
  const plan = await makePlan(
    deps,
    { ...PLAN_DEFAULTS, intent: { is: 'converge' }, bundle, parameters, git, skips, ...part },
    { ...caller, checksRotation },
  );
  const bundles = new Map((await appliedStates(deps.database, site)).map((state) => [state.instance, state.bundle]));
  const other = plan.instances
    .values()
    .find(({ instance, job, gone }) => job === null && (gone || bundles.get(instance) !== bundle));
  if (other !== undefined)
    throw new ControllerError(
      'mixed_versions',
      `${other.instance} does not have the version of ${site} from run ${version.run}. Apply the whole site first`,
    );
  await refuseDowngrade(deps, version, plan);
  await refuseClosedWindow(deps, plan);
  await refuseUnmanagedRemovals(deps.database, plan.run);
  return { plan, caller };
}
