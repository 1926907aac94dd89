import { type Fault, type RecipeRequest, type RunEventOf, recipeHolder } from '@rolecall/protocol';
import { realSiteName } from '../../plan/index.ts';
import { isCleanupOnly } from '../../plan/recipe/drill.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { recordDrill } from '../../store/content/drills.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import { dropLocks } from '../../store/runs/locks.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isUp } from '../state/instance-status.ts';
import type { Written } from '../state/run-log.ts';

/** Maximum length of a drill's result line. */
const MAX_RESULT_LENGTH = 300;

/**
 * Returns what to record when a drill ends. The drill keeps its locks while anything may remain on a host, so that
 * rerunning the command cleans up. A successful restore is recorded even if the cleanup failed.
 */
export function endOfDrill(
  { site: drill, run, operator }: RunEventOf<'created'>,
  instances: readonly InstanceState[],
  request: RecipeRequest,
): Written {
  const steps = instances.filter(({ step }) => step?.always === false);
  const cleanup = instances.filter(({ step }) => step?.always === true);
  const isCleared = cleanup.every((node) => isUp(node) || node.outcome === 'skipped');
  const freed: readonly StoreWrite[] = isCleared ? [dropLocks(run, recipeHolder(request))] : [];
  const proof = steps.at(-1);
  if (proof === undefined || !steps.every(isUp)) return { events: [], changes: freed };
  const [site, found] = [realSiteName(drill), resultOf(proof)];
  const { use, given } = request;
  const subject = `${site}: ${use} from ${given.from ?? 'a backup'}: ${found} (run ${run})`;
  return {
    events: [{ event: 'noted', about: use, note: `restore verified: ${found.replace(/^restore verified: /, '')}` }],
    changes: [
      ...freed,
      recordDrill({ site, use, backup: given.from ?? '', run, at: Date.now(), found }),
      recordAuditEntry({ operator, verb: 'drill.passed', subject }),
    ],
  };
}

/** A drill that only cleans up after an earlier one must not pass for a tested backup. */
export const whyNothingTested = (request: RecipeRequest | undefined): Fault | null =>
  request !== undefined && isCleanupOnly(request)
    ? {
        code: 'not_checked',
        message: 'this run only cleaned up after an earlier drill, and tested no backup',
        hint: 'run the drill again',
      }
    : null;

/** Returns the last line that a step printed, or its title if it printed nothing. */
function resultOf({ output, step }: InstanceState): string {
  const printed = (output ?? '').trim().split('\n').at(-1)?.trim() ?? '';
  return (printed === '' ? (step?.title ?? '') : printed).slice(0, MAX_RESULT_LENGTH);
}
