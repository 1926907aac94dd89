import { JinjaError } from './jinja/error.ts';
import { HostCondition } from './registered.ts';
import type { TaskRunner } from './task-runner.ts';
import type { Variables } from './variables.ts';

/** Evaluates a value of `set_fact`. A host-dependent expression becomes a condition that is evaluated on use. */
export function resolveFact(value: unknown, variables: Variables, runner: TaskRunner): unknown {
  try {
    return variables.fill(value);
  } catch (error) {
    const code = error instanceof JinjaError && error.code === 'on_host' && typeof value === 'string';
    const condition = code ? /^\s*\{\{([\s\S]*)\}\}\s*$/.exec(value)?.[1] : undefined;
    if (condition === undefined) throw error;
    const judged = runner.evaluate(condition);
    return typeof judged === 'boolean' ? judged : new HostCondition('it', judged);
  }
}
