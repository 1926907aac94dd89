import type { Input, InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { isAllUses, type PreparedInstance } from '../../plan/index.ts';
import type { Database } from '../../store/core/database.ts';
import { rollbackOf } from '../../store/versions/deployments.ts';
import { firstStarts } from './first-start.ts';
import { isUp } from './instance-status.ts';
import { stateOf } from './plan-run.ts';
import type { RunState } from './state.ts';

/** Maximum length of a chain of resumed runs. */
const MAX_CHAIN_LENGTH = 100;

/**
 * Returns the run being resumed, preceded by the runs that it resumed in turn.
 * @throws ControllerError `no_run`, `not_resumable`
 */
export async function resumedRuns(database: Database, run: RunId): Promise<readonly RunState[]> {
  const state = await stateOf(database, run);
  const refused = (why: string, hint?: string) =>
    new ControllerError('not_resumable', `run ${run} ${why}`, hint === undefined ? {} : { hint });
  if (state.created === null) {
    throw new ControllerError('no_run', `run ${run} not found`, { hint: 'list runs with: controller runs' });
  }
  if (state.created.mode === 'plan') throw refused('is a plan, so there is nothing to resume');
  if (state.finished === null) {
    throw refused('has not finished yet', `follow it with: controller runs show ${run} --follow`);
  }
  const { site, returnsTo } = state.created;
  if (returnsTo !== undefined)
    throw refused('is a rollback', `run it again: controller rollback ${site} --to ${returnsTo}`);
  // Resuming would skip the hosts that had succeeded, although they no longer have the change.
  const undo = await rollbackOf(database, site, run);
  if (undo !== undefined) throw refused(`was rolled back by run ${undo}`, 'apply the site again, without --resume');
  const chain = [state];
  for (let before = state.created.resumes; before !== null && chain.length < MAX_CHAIN_LENGTH;) {
    const earlier = await stateOf(database, before);
    chain.unshift(earlier);
    before = earlier.created?.resumes ?? null;
  }
  return chain;
}

/**
 * Fills in a request's hosts, uses, restarts and rollout options from the run that it resumes, unless it sets its own.
 * Parameters are part of the bundle, so the client must already have added them.
 * @throws ControllerError `not_resumable` if a parameter is missing
 */
export function asResumed(request: Input<'runs.start'>, resumed: RunState['created'] | undefined): Input<'runs.start'> {
  if (resumed == null) return request;
  const { limit, tags, skipTags, restarts, rollout } = resumed;
  return {
    ...(restarts && { restarts }),
    ...inheritedParameters(request, resumed),
    ...request,
    ...(isAllUses(request) && { ...(tags && { tags }), ...(skipTags && { skipTags }) }),
    ...(rollout && { rollout: { ...rollout, ...request.rollout } }),
    limit: request.limit ?? limit,
  };
}

/**
 * Returns the resumed run's parameters if the request has the same bundle but omits them.
 * @throws ControllerError `not_resumable` if the request has another bundle, which lacks one of them
 */
export function inheritedParameters(
  request: Input<'runs.start'>,
  { run, bundle, parameters = {} }: NonNullable<RunState['created']>,
): Pick<Input<'runs.start'>, 'parameters'> {
  const missing = Object.keys(parameters).filter((name) => !Object.hasOwn(request.parameters ?? {}, name));
  if (missing.length > 0 && request.bundle !== bundle) {
    throw new ControllerError(
      'not_resumable',
      `run ${run} used parameters that are now missing: ${missing.join(', ')}`,
      {
        hint: 'pass them again with --set or --env',
      },
    );
  }
  return missing.length > 0 ? { parameters } : {};
}

/**
 * Returns the instances that the resumed runs did not bring up, or whose declared or applied catalog has changed since.
 * @throws ControllerError `not_resumable` if the runs belong to another site or left nothing to do
 */
export function unfinishedInstances(
  resumed: readonly RunState[],
  site: string,
  instances: readonly PreparedInstance[],
  applied: ReadonlyMap<InstanceId, Sha256>,
): readonly PreparedInstance[] {
  const last = resumed.at(-1)?.created;
  if (last === undefined || last === null) return instances;
  if (last.site !== site) {
    throw new ControllerError('not_resumable', `run ${last.run} belongs to site ${last.site}, not ${site}`);
  }
  const done = doneBy(resumed);
  const left = instances.filter(
    ({ instance, catalog, becomes }) =>
      done.get(instance) !== catalog || catalog === null || (applied.get(instance) ?? null) !== becomes,
  );
  if (left.length > 0) return left;
  throw new ControllerError('not_resumable', `nothing to resume: run ${last.run} completed all of its work`);
}

function doneBy(resumed: readonly RunState[]): ReadonlyMap<InstanceId, string | null> {
  const done = new Map<InstanceId, string | null>();
  for (const run of resumed) {
    // Their dependents must still wait for the roles that they have overtaken.
    const early = firstStarts(run, 'startsWithout');
    for (const node of run.instances.values()) {
      if (isUp(node) && (node.job !== null || !early.has(node.use))) done.set(node.instance, node.catalog);
      else done.delete(node.instance);
    }
  }
  return done;
}
