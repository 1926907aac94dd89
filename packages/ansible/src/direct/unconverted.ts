import { readsRecorded } from '../host-task/call-builder.ts';
import { JinjaError } from '../jinja/error.ts';
import { namesInCondition } from '../jinja/names.ts';
import type { TaskRunner } from '../task-runner.ts';
import type { Variables } from '../variables.ts';

/** A task that could not be converted, but that no host may reach. */
export interface UnconvertedTask {
  readonly why: string;
  readonly when: readonly string[];
  /** The variables of its loop. Conditions that read them prove nothing. */
  readonly loopVariables: readonly string[];
  readonly registers: readonly string[];
}

/** @throws JinjaError unless the plan can tell that the host skips the task */
export function assertSkipped(
  { why, when, loopVariables }: UnconvertedTask,
  runner: TaskRunner,
  variables: Variables,
): void {
  const isFalse = (condition: string): boolean => {
    try {
      const names = [...variables.closure(namesInCondition(condition))];
      const isKnown = !readsRecorded(names, variables) && !names.some((name) => loopVariables.includes(name));
      return isKnown && runner.evaluate(condition) === false;
    } catch (error) {
      if (error instanceof JinjaError) return false;
      throw error;
    }
  };
  if (!runner.isSkipped && !when.some(isFalse)) throw new JinjaError('unsupported', why);
}
