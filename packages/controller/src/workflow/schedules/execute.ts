import type { Input, RunId, Schedule, ScheduledTask } from '@rolecall/protocol';
import { withBackup } from '@rolecall/protocol/backups/choose-backup';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { formatDiagnostic } from '@rolecall/protocol/diagnostic';
import { needsAttention } from '@rolecall/protocol/diagnostic-list';
import { driftVerdict } from '@rolecall/protocol/drift-summary';
import { NO_BUNDLE } from '@rolecall/protocol/id-parts';
import { diagnosticsOf } from '@rolecall/protocol/run-diagnostics';
import { emptyRun, follow } from '@rolecall/protocol/run-view';
import { appliedRecipe } from '../../api/runs/applied-recipe.ts';
import type { Caller } from '../../contract/handler.ts';
import { roleWithRecipe } from '../../plan/recipe/refusals.ts';
import { driftOf } from '../../run/drift/drift.ts';
import { checkAndRepair } from '../../run/drift/watch.ts';
import { refuseEmptyPatch } from '../../run/prepare/empty-limit.ts';
import { cutShort } from '../../run/unattended/calendars.ts';
import { applyRequest, finished, PLAN_DEFAULTS, runToEnd } from '../../run/unattended/runs.ts';
import { decideWrites, type StoreWrite } from '../../store/core/commit.ts';
import { schedules } from '../../store/records.ts';
import { eventsOf } from '../../store/runs/runs.ts';
import { desiredVersion, latestVersion, liveInstances, planAgain } from '../applied-version.ts';
import type { WorkflowDeps } from '../deps.ts';
import { makePlan, siteIsIdle, whenNotBusy } from '../runs.ts';

type Task<Is extends ScheduledTask['is']> = Extract<ScheduledTask, { readonly is: Is }>;

const recipeRequest = ({ planning }: WorkflowDeps, task: Task<'backup' | 'drill' | 'runbook'>, operator: string) =>
  appliedRecipe(
    planning,
    { recipe: task.is, use: task.use, given: task.given, ...(task.is === 'drill' && { on: task.on }) },
    task.site,
    operator,
  );

/** Catches a wrong name, parameter or expression when the schedule is set, instead of at night. Returns any warnings. */
export async function checkTask(deps: WorkflowDeps, task: ScheduledTask, caller: Caller): Promise<readonly string[]> {
  if (task.is === 'apply') await latestVersion(deps, task.site, await liveInstances(deps, task.site));
  if (task.is === 'patch') {
    await deps.planning.services.selectHosts(task.where);
    await refuseEmptyPatch(deps.planning, task.where);
  }
  if (!('use' in task)) return [];
  try {
    const { bundle, intent } = await recipeRequest(deps, task, caller.operator);
    if (intent.is === 'recipe') roleWithRecipe(await deps.planning.evaluatorOf(bundle).ask({ call: 'site' }), intent);
  } catch (error) {
    // The site may be fully applied when the task is due.
    if (!(error instanceof ControllerError) || error.code !== 'mixed_versions') throw error;
  }
  return task.is === 'runbook' || Object.keys(task.given).length > 0 ? checkParameters(deps, task, caller) : [];
}

/** Placeholder checksum for a drill that is scheduled before the first backup. */
const FUTURE_BACKUP = '0'.repeat(64);

/** Plans the task, because only its recipe knows which parameters it takes. Returns the plan's warnings. */
async function checkParameters(
  deps: WorkflowDeps,
  task: Task<'backup' | 'drill' | 'runbook'>,
  caller: Caller,
): Promise<readonly string[]> {
  let fatalCodes = ['unused_option', 'bad_params'];
  try {
    const request = await requestOf(deps, task, caller).catch((error: unknown) => {
      if (!(error instanceof ControllerError) || error.code !== 'no_backup') throw error;
      // The recipe may reject the placeholder.
      fatalCodes = ['unused_option'];
      return recipeRequest(deps, { ...task, given: { ...task.given, from: FUTURE_BACKUP } }, caller.operator);
    });
    const { run } = await runToEnd(deps, request, caller);
    const view = (await eventsOf(deps.database, run)).reduce(follow, emptyRun());
    return diagnosticsOf(view).filter(needsAttention).map(formatDiagnostic);
  } catch (error) {
    // Other obstacles, such as an offline host, may be gone when the task is due.
    if (!(error instanceof ControllerError) || fatalCodes.includes(error.code)) throw error;
    return [];
  }
}

const patchRequest = ({ where, ...options }: Task<'patch'>): Input<'runs.start'> => ({
  ...PLAN_DEFAULTS,
  intent: { ...options, refresh: true, maxFailed: 1, ticket: null },
  bundle: NO_BUNDLE,
  limit: where,
});

async function requestOf(
  deps: WorkflowDeps,
  task: Task<'patch' | 'backup' | 'drill' | 'runbook'>,
  caller: Caller,
): Promise<Input<'runs.start'>> {
  if (task.is === 'patch') return patchRequest(task);
  if (task.is !== 'drill') return recipeRequest(deps, task, caller.operator);
  const { site, use, from } = task;
  const { artifacts } = await deps.methods['artifacts.list']({}, caller);
  const list = () => deps.methods['backups.list']({ site, use }, caller);
  const given = await withBackup({ artifacts, list }, use, from, task.given);
  return recipeRequest(deps, { ...task, given }, caller.operator);
}

async function planTask(
  deps: WorkflowDeps,
  task: Exclude<ScheduledTask, Task<'drift'>>,
  caller: Caller,
): ReturnType<typeof planAgain> {
  if (task.is === 'apply') {
    await siteIsIdle(deps, task.site, caller.signal);
    return planAgain(deps, await desiredVersion(deps, task.site), { limit: null }, caller);
  }
  const plan = await makePlan(deps, await requestOf(deps, task, caller), caller);
  return { plan, caller };
}

async function checkDrift(deps: WorkflowDeps, caller: Caller): Promise<string> {
  if (!(await checkAndRepair(deps, caller))) return 'unknown';
  const { changed, failed, unreachable } = driftVerdict(await driftOf(deps.database));
  if (changed) return 'drifted';
  return failed || unreachable ? 'unknown' : 'ok';
}

/** Stores the run of an occurrence. It throws, and so prevents that run, if the schedule no longer asks for it. */
const recordStart = ({ name, task, active }: Schedule, plan: RunId, run: RunId): StoreWrite =>
  decideWrites(async (reader) => {
    const stored = await schedules.get(reader, name);
    if (stored?.active === undefined || stored.active.due !== active?.due || canonical(stored.task) !== canonical(task))
      throw new ControllerError('not_found', `the schedule ${name} was removed or changed before its run started`);
    return [schedules.put({ ...stored, active: { ...stored.active, plan, run } })];
  });

/** Runs the active occurrence of a schedule, or waits for the run that an earlier controller started for it. */
export async function executeTask(
  deps: WorkflowDeps,
  schedule: Schedule,
  signal: AbortSignal,
): Promise<Omit<NonNullable<Schedule['last']>, 'due'>> {
  const { name, task, active } = schedule;
  const own: Caller = { operator: `schedule:${name}`, access: 'operate', signal };
  if (task.is === 'drift') return { outcome: await checkDrift(deps, own) };
  const start = async (): Promise<RunId> => {
    const { plan, caller } = await planTask(deps, task, { ...own, unattended: { cause: 'schedule' } });
    const claim = (run: RunId) => [recordStart(schedule, plan.run, run)];
    return (
      await deps.methods['runs.start'](applyRequest(plan), { ...caller, unattended: { cause: 'schedule', claim } })
    ).run;
  };
  const run = active?.run ?? (await whenNotBusy(deps, signal, start));
  const state = await finished(deps, run, signal);
  const end = state.finished;
  const closed = await cutShort(deps.database, state);
  if (closed !== undefined)
    return { run, outcome: end?.outcome ?? 'unknown', error: `Run ${run} stopped early: ${closed.message}` };
  return { run, outcome: end?.outcome ?? 'unknown' };
}
