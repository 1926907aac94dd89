import { type JobName, jobId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import { fillStepOutputs, hasReservedCharacters, PLAIN_WORD } from '@rolecall/protocol/step-output';
import type { Work } from '../../plan/jobs/completion-check.ts';
import { recipeIn } from '../state/intent.ts';
import type { RunState } from '../state/state.ts';

/** Well below the length at which agents truncate output, so a truncated value is never passed on. */
const MAX_LENGTH = 1_024;

/** Replaces each `step.output()` in a runbook's commands with what that step printed. */
export function withStepOutputs(run: RunState, work: Work): Work {
  const recipe = recipeIn(run);
  if (recipe?.recipe !== 'runbook') return work;
  const filled = fillStepOutputs(JSON.stringify(work), (step, isFreeText) => {
    const node = run.instances.get(jobId(recipe.use, `runbook-${step}` as JobName));
    const invalid = (reason: string) =>
      new ControllerError('bad_output', `cannot use the output of the step ${step}: ${reason}`);
    if (!isOkOrChanged(node?.outcome)) throw invalid('it did not succeed');
    const output = node.output ?? '';
    if (output.trim() === '') throw invalid('it printed nothing');
    if (output.length > MAX_LENGTH) throw invalid(`it is longer than ${MAX_LENGTH} characters`);
    if (hasReservedCharacters(output)) throw invalid('it contains NUL or private-use characters');
    if (!isFreeText && !PLAIN_WORD.test(output.trim()))
      throw invalid('without `freeText`, it may have only letters, digits and "_@%+=:,./-", and cannot start with "-"');
    return JSON.stringify(output.trim()).slice(1, -1);
  });
  return JSON.parse(filled);
}
