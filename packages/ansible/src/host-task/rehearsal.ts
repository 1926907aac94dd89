import { RoleError } from '@rolecall/roles';
import type { Item } from '../items.ts';
import { JinjaError } from '../jinja/error.ts';
import type { Dict } from '../jinja/values.ts';
import { attemptTask } from '../task-errors.ts';
import { hasSecrets, needsOf } from './check-specs.ts';
import { Execution } from './execution.ts';
import { failureReason } from './failure.ts';
import type { TaskSpec } from './spec.ts';

interface Rehearsed extends Pick<Item, 'key' | 'at' | 'guard'> {
  readonly spec: TaskSpec;
  readonly sets: readonly string[];
  /** True if it needs neither a clock nor random numbers. */
  readonly mayCheck: boolean;
  /** The variables that no task has set before it, in any play. */
  readonly introduces?: readonly string[];
}

const refusal = ({ key, at }: Rehearsed, reason: string): RoleError =>
  new RoleError('bad_params', `${key} would fail: ${reason}`, { at });

const isSelfContained = ({ spec, guard, mayCheck }: Rehearsed): boolean =>
  mayCheck &&
  (guard.shell ?? guard.changed) === undefined &&
  spec.calls.every(({ watches, variables }) => Object.keys(watches).length === 0 && !variables.ansible_facts) &&
  !hasSecrets(spec);

/** Returns the facts after a task, or undefined if it needs the host. */
function factsAfter(task: Rehearsed, facts: Dict): Dict | undefined {
  const execution = new Execution(task.spec, facts);
  try {
    const step = execution.steps().next();
    if (!step.done) return undefined;
    if (step.value.failed === true && !task.spec.ignoreErrors) {
      if (task.spec.catches === undefined) throw refusal(task, failureReason(step.value));
      execution.catch(step.value, failureReason(step.value));
    }
    return execution.facts;
  } catch (error) {
    throw error instanceof JinjaError ? refusal(task, error.message) : error;
  }
}

/**
 * Evaluates the tasks of a playbook as far as they do not depend on the host, so that it does not stop halfway.
 * @throws RoleError if a task is certain to fail when the host reaches it
 */
export function rehearse(tasks: readonly Rehearsed[]): void {
  if (!tasks.some(({ spec }) => spec.isExact)) return;
  let facts: Dict = {};
  /** The variables for which `facts` is right, whether or not they are set. */
  const known = new Set<string>();
  for (const task of tasks) {
    const { spec, sets, introduces = [] } = task;
    for (const name of introduces) known.add(name);
    const flags = Object.entries(spec.flags);
    if (flags.some(([flag, isSet]) => known.has(flag) && Object.hasOwn(facts, flag) !== isSet)) continue;
    const hasInputs = [...needsOf(spec), ...Object.keys(spec.flags)].every((name) => known.has(name));
    const after: Dict | undefined =
      hasInputs && isSelfContained(task) ? attemptTask(() => factsAfter(task, facts)) : undefined;
    const caught = spec.catches === undefined ? [] : [spec.catches, 'ansible_failed_result', 'ansible_failed_task'];
    for (const name of [...sets, ...caught]) {
      if (after === undefined) known.delete(name);
      else if (after[name] !== facts[name]) known.add(name);
    }
    facts = after ?? facts;
  }
}
