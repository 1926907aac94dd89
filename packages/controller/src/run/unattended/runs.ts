import type { Input, RunId } from '@rolecall/protocol';
import type { Caller, Handlers } from '../../contract/handler.ts';
import { reachOfVersion, type SourceApply } from '../../plan/history/site-version.ts';
import { scopesOfVersion } from '../../plan/scope/version-scopes.ts';
import type { Database } from '../../store/core/database.ts';
import { readState } from '../state/plan-run.ts';
import type { RunState } from '../state/state.ts';

export interface RunDeps {
  readonly database: Database;
  readonly methods: Handlers<'runs.start' | 'runs.events'>;
}

export type FinishedRun = RunState & { readonly run: RunId };

export const PLAN_DEFAULTS = {
  mode: 'plan',
  limit: null,
  plan: null,
  resumes: null,
  expects: null,
  simulate: false,
} as const;

/** Resolves when the run has finished. */
export async function waitForRun({ methods }: Pick<RunDeps, 'methods'>, run: RunId, caller: Caller): Promise<void> {
  for await (const _ of methods['runs.events']({ run, after: 0, follow: true }, caller)) {
    if (caller.signal.aborted) return;
  }
}

export async function finished(deps: RunDeps, run: RunId, signal: AbortSignal): Promise<FinishedRun> {
  await waitForRun(deps, run, { operator: 'schedule', access: 'view', signal });
  signal.throwIfAborted();
  return { ...(await readState(deps.database, run)), run };
}

/** Starts a run, and waits for it. */
export const runToEnd = async (deps: RunDeps, request: Input<'runs.start'>, caller: Caller): Promise<FinishedRun> =>
  finished(deps, (await deps.methods['runs.start'](request, caller)).run, caller.signal);

export function applyRequest({ run, created }: FinishedRun): Input<'runs.start'> {
  if (created === null) throw new Error(`plan ${run} has no events`);
  return { ...PLAN_DEFAULTS, mode: 'apply', plan: run, intent: created.intent, bundle: created.bundle };
}

/** Returns the request that plans an applied version again. */
export const planRequest = ({ bundle, parameters, git, skips }: SourceApply): Input<'runs.start'> => ({
  ...PLAN_DEFAULTS,
  intent: { is: 'converge' },
  bundle,
  parameters,
  git,
  skips,
});

/** Gives a caller the limits of the operator who applied a version. */
export const limitedLike = (database: Database, source: SourceApply, caller: Caller): Caller => ({
  ...caller,
  reach: reachOfVersion(database, source),
  scopes: scopesOfVersion(source),
});
