import type { Fault, Input, RunEvent, RunEventOf, RunId, UseName } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import { isDiskFullError } from '../../disk-full.ts';
import { faultOf } from '../../fault.ts';
import { approvalFreeOf, reachOfVersion } from '../../plan/history/site-version.ts';
import { createApply } from '../prepare/start.ts';
import type { Limits } from '../prepare/within.ts';
import type { Stop } from '../rollout/progress.ts';
import { finishedWith } from '../state/plan-run.ts';
import type { RunLog } from '../state/run-log.ts';
import type { RunState } from '../state/state.ts';

/** Starts the runs of an automatic rollback. */
export interface RunStarter {
  /** Resolves when the plan has finished. */
  plan(request: Input<'runs.start'>, operator: string, limits: Limits): Promise<RunState>;
  /** Starts an apply that has just been created. */
  begin(run: RunId, planned: RunState): Promise<void>;
}

/**
 * Ends a stopped run by starting its rollback. The run stays open, and keeps the site's lease, while the rollback is
 * planned. One commit then ends it and creates the rollback, so that a restarted controller finds one of them open.
 */
export async function rollBack(
  { services, log, starter }: { readonly services: Services; readonly log: RunLog; readonly starter: RunStarter },
  { fault, rollsBack }: Stop,
  abort: AbortSignal,
): Promise<void> {
  const { created } = log.state;
  if (created === null) return;
  if (!log.state.rollingBack) await log.append({ event: 'rollingBack', uses: [...rollsBack] });
  const { operator, within, scopes } = created;
  try {
    const limits = { reach: reachOfVersion(services.database, created), scopes };
    const planned = await starter.plan(requestFor(log.state, created, rollsBack), operator, limits);
    if (abort.aborted) return;
    if (log.state.cancelling > 0) return await log.append(finishedWith(fault));
    const refusal = refusalIn(planned);
    if (refusal !== undefined) return await log.append(notRolledBack(fault, refusal));
    const isCancelled = (): boolean => log.expectedState.cancelling > 0;
    const follows = { run: log.run, isCancelled, finished: { event: 'finished', outcome: 'failed', fault } } as const;
    const needsApproval = approvalFreeOf(created) !== undefined;
    const run = await createApply(services, planned, { operator, within, scopes, needsApproval, follows });
    await log.catchUp();
    await starter.begin(run, planned);
  } catch (error) {
    if (isDiskFullError(error) || log.state.finished !== null) throw error;
    if (!abort.aborted) await log.append(notRolledBack(fault, faultOf(error)));
  }
}

function requestFor(
  { instances }: RunState,
  { run, bundle, skips, allowDowntime }: RunEventOf<'created'>,
  uses: readonly UseName[],
): Input<'runs.start'> {
  const isWholeRun = instances.values().every(({ use, wrote }) => !wrote || uses.includes(use));
  return {
    mode: 'plan',
    intent: { is: 'undo', run, ...(isWholeRun ? {} : { uses: [...uses] }) },
    ...{ bundle, limit: null, plan: null, resumes: null, expects: null, simulate: false },
    ...(skips && { skips }),
    ...(allowDowntime && { allowDowntime }),
  };
}

function refusalIn({ finished, instances }: RunState): Fault | undefined {
  if (finished !== null && finished.outcome !== 'failed') return undefined;
  const failed = instances.values().find(({ planned }) => planned?.outcome === 'failed');
  return finished?.fault ?? failed?.planned?.fault ?? { code: 'no_plan', message: 'its plan failed' };
}

const notRolledBack = (stop: Fault, { message, hint }: Fault): RunEvent =>
  finishedWith({
    code: stop.code,
    message: `${stop.message}. The automatic rollback could not start: ${message}`.slice(0, 4_096),
    ...(hint !== undefined && { hint }),
  });
