import type { HostName, Input, RunEventOf, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import {
  type PlanDeps,
  type Prepared,
  prepare,
  prepareDestroy,
  preparePatch,
  prepareRecipe,
} from '../../plan/index.ts';
import { upstreamOf } from '../schedule/upstream.ts';
import { recipeRequestOf } from '../state/intent.ts';
import type { RunState } from '../state/state.ts';
import { restoreAttempts } from './restore-attempts.ts';
import { prepareUndo } from './undo/prepare-undo.ts';

/** The scope of a run, taken from its request or its first event. */
type RunScope = Pick<Input<'runs.start'>, 'intent' | 'bundle' | 'limit' | 'restarts' | 'tags' | 'skipTags' | 'resumes'>;

/** See `PrepareRequest` for these options. */
interface More {
  readonly recorded?: readonly RunEventOf<'decided'>[];
  /** The plan, if the run has one already. */
  readonly planned?: RunState;
  readonly asked?: boolean;
  readonly isAway?: (host: HostName) => boolean;
}

/** Prepares a run according to its intent. */
export async function prepareRun(
  deps: PlanDeps,
  { intent, bundle, limit, restarts = [], tags, skipTags, resumes }: RunScope,
  { planned, ...options }: More = {},
): Promise<Prepared> {
  switch (intent.is) {
    case 'converge': {
      const plannedHosts = planned?.instances.values().flatMap(({ job, host }) => (job === null ? host : [])) ?? [];
      const isDue = (use: UseName) => planned?.created?.mode === 'apply' && hasReached(planned, use);
      return prepare(deps, { bundle, limit, plannedHosts, isDue, restarts, tags, skipTags, ...options });
    }
    case 'destroy':
      return prepareDestroy(deps, bundle, limit);
    case 'undo':
      return prepareUndo(deps, intent, options);
    case 'recipe': {
      const isResumed = intent.former === 'passed' && resumes !== null;
      const attempts = isResumed ? await restoreAttempts(deps.services.database, resumes) : [];
      return prepareRecipe(deps, { bundle, request: recipeRequestOf(intent), attempts, ...options });
    }
    case 'patch': {
      const { is: _, ...patch } = intent;
      return preparePatch(deps, { patch, limit, ...options });
    }
    case 'ansible':
      throw new ControllerError('malformed', 'an Ansible run is started with ansible.start');
    case 'check':
      throw new ControllerError('malformed', 'a drift check is started with drift.check or sites.check');
  }
}

/** Whether everything that a use depends on has ended, and some of its hosts are still in the run. */
function hasReached(run: RunState, use: UseName): boolean {
  const member = run.instances.ofUse(use).find(({ outcome }) => outcome !== 'skipped');
  return member !== undefined && upstreamOf(run, member).every(({ phase }) => phase === 'ended');
}
