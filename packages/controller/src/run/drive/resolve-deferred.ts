import type { InstanceId, RunEvent } from '@rolecall/protocol';
import { faultOf } from '../../fault.ts';
import {
  mapWithConcurrency,
  type PlanDeps,
  type Prepared,
  type PreparedInstance,
  readInstance,
} from '../../plan/index.ts';
import { checkPlan } from '../prepare/checks/checks.ts';
import type { Move } from '../schedule/move.ts';
import { founderChanges } from '../state/founder-changes.ts';
import { graphOf } from '../state/plan-run.ts';
import type { RunLog } from '../state/run-log.ts';
import { type RunState, reduce } from '../state/state.ts';

export interface ResolveDeferredOptions {
  readonly planning: PlanDeps;
  readonly log: RunLog;
  /** Prepares the site again, using the decisions made in this run. */
  readonly again: () => Promise<Prepared>;
}

/**
 * Plans the instances that were deferred at plan time, now that their dependencies are up, and adds their uses' jobs to
 * the run. Each plan is recorded before it is applied. An instance that is still unknown ends with the reason. One
 * evaluation of the site covers all of a round's moves.
 *
 * Returns the resolved instances and their jobs.
 */
export async function resolveDeferred(
  options: ResolveDeferredOptions,
  moves: readonly Move[],
): Promise<readonly PreparedInstance[]> {
  const deferred = moves.flatMap((move) => (move.do === 'work out' ? [move.instance] : []));
  if (deferred.length === 0) return [];
  try {
    return await resolve(options, new Set(deferred));
  } catch (error) {
    const fault = faultOf(error);
    await options.log.appendAll(deferred.map((instance) => ({ event: 'ended', instance, outcome: 'failed', fault })));
    return [];
  }
}

async function resolve(
  { planning, log, again }: ResolveDeferredOptions,
  deferred: ReadonlySet<InstanceId>,
): Promise<readonly PreparedInstance[]> {
  const prepared = await again();
  const found = prepared.instances.filter(({ instance }) => deferred.has(instance));
  const known = found.filter(({ catalog }) => catalog !== null);
  const uses = new Set(known.flatMap(({ context }) => context?.use ?? []));
  const jobs = prepared.instances.filter(
    ({ instance, job }) => job !== null && uses.has(job.use) && !log.state.instances.has(instance),
  );
  const planned = await mapWithConcurrency([...known, ...jobs], (node) => readInstance(planning, prepared, node));
  const before = new Set(log.state.decided.map(({ use }) => use));
  const decided = prepared.decisions.filter(({ use }) => uses.has(use) && !before.has(use));
  const byId = new Map(found.map((node) => [node.instance, node]));
  const jobGraph = jobs.length === 0 ? [] : [graphOf(jobs, new Map())];
  const failed = planned.flatMap(({ instance, outcome, fault }): RunEvent[] =>
    outcome === 'failed' ? [{ event: 'ended', instance, outcome, fault }] : [],
  );
  const unknown = [...deferred].flatMap((instance): RunEvent[] => {
    const node = byId.get(instance);
    if (node?.catalog != null) return [];
    return [{ event: 'ended', instance, outcome: node?.outcome ?? 'skipped', fault: node?.why ?? null }];
  });
  const events = [...decided, ...jobGraph, ...known.map(asKnown), ...planned, ...failed, ...unknown];
  const state = events.reduce<RunState>((run, body) => reduce(run, { body }), log.state);
  const resolved = planned.flatMap(({ instance }) => state.instances.get(instance) ?? []);
  const checked = await checkPlan(planning, prepared, state, resolved);
  const firstFaults = new Map(checked.refusals.toReversed().map(({ instance, fault }) => [instance, fault]));
  const refused = resolved.flatMap(({ instance }): RunEvent[] => {
    const fault = firstFaults.get(instance) ?? firstFaults.get(undefined);
    return fault === undefined ? [] : [{ event: 'ended', instance, outcome: 'failed', fault }];
  });
  await log.appendAll([...events, ...checked.events, ...refused], ...founderChanges(prepared.site.name, decided));
  return [...known, ...jobs];
}

const asKnown = ({
  instance,
  catalog,
  secrets,
  becomes,
  formed,
}: PreparedInstance): Extract<RunEvent, { readonly event: 'known' }> => ({
  event: 'known',
  instance,
  catalog: catalog as NonNullable<typeof catalog>,
  secrets: [...secrets] as Extract<RunEvent, { readonly event: 'known' }>['secrets'],
  becomes,
  formed,
});
