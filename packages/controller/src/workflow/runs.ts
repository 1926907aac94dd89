import { setTimeout as sleep } from 'node:timers/promises';
import type { Input, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import type { Caller } from '../contract/handler.ts';
import { faultOf } from '../fault.ts';
import { type FinishedRun, finished } from '../run/unattended/runs.ts';
import { openRuns } from '../store/runs/runs.ts';
import type { WorkflowDeps } from './deps.ts';

const MAX_ERROR_LENGTH = 2_000;
const BUSY_RETRY_MS = 5_000;
const BUSY_TIMEOUT_MS = 6 * 3_600_000;

export function errorText(error: unknown): string {
  const { message, hint } = faultOf(error);
  return `${message}${hint === undefined ? '' : ` (${hint})`}`.slice(0, MAX_ERROR_LENGTH);
}

/** Returns why a run did not succeed. A host's error may quote its files, so it is left to `runs show`. */
export function failureOf({ run, finished: end }: FinishedRun): string | undefined {
  if (isOkOrChanged(end?.outcome)) return undefined;
  return `run ${run} ended with the outcome ${end?.outcome}${end?.fault ? `: ${end.fault.message}` : ''} (see controller runs show ${run})`;
}

export class FailedPlan extends ControllerError {
  readonly plan: FinishedRun;

  constructor(plan: FinishedRun) {
    super('no_plan', failureOf(plan) ?? '');
    this.plan = plan;
  }
}

/** Waits for a plan. @throws FailedPlan if it has failed */
export async function usablePlan(deps: WorkflowDeps, run: RunId, signal: AbortSignal): Promise<FinishedRun> {
  const plan = await finished(deps, run, signal);
  if (plan.finished?.outcome === 'failed') throw new FailedPlan(plan);
  return plan;
}

export const makePlan = async (
  deps: WorkflowDeps,
  request: Input<'runs.start'>,
  caller: Caller,
): Promise<FinishedRun> => usablePlan(deps, (await deps.methods['runs.start'](request, caller)).run, caller.signal);

export const openApplies = async ({ database }: WorkflowDeps) =>
  (await openRuns(database)).filter(({ mode }) => mode === 'apply');

/** Waits for the apply that is changing a site, because a plan made now would be stale afterwards. */
export async function siteIsIdle(deps: WorkflowDeps, site: string, signal: AbortSignal): Promise<void> {
  for (const open of await openApplies(deps)) if (open.site === site) await finished(deps, open.run, signal);
}

/** Repeats `attempt` whenever an apply has ended, for as long as other runs occupy its site or its hosts. */
export async function whenNotBusy<T>(deps: WorkflowDeps, signal: AbortSignal, attempt: () => Promise<T>): Promise<T> {
  const deadline = performance.now() + BUSY_TIMEOUT_MS;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (!['site_busy', 'host_busy', 'superseded'].includes(faultOf(error).code)) throw error;
      const blocking = new Set(
        (faultOf(error).code === 'superseded' ? [] : await openApplies(deps)).map(({ run }) => run),
      );
      const allStillRun = async () =>
        (await openApplies(deps)).filter(({ run }) => blocking.has(run)).length === blocking.size;
      do {
        if (performance.now() > deadline) throw error;
        await sleep(BUSY_RETRY_MS, undefined, { signal });
      } while (blocking.size > 0 && (await allStillRun()));
    }
  }
}
