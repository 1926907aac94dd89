import { readsRecorded } from '../host-task/call-builder.ts';
import type { SkippedLoop } from '../host-task/host-task.ts';
import { JinjaError } from '../jinja/error.ts';
import { namesIn } from '../jinja/names.ts';
import type { Expression } from '../jinja/nodes.ts';
import { readExpression } from '../jinja/read-template.ts';
import type { Dict } from '../jinja/values.ts';
import { type Extended, loopVariables, mapValues } from '../loop-variables.ts';
import { itemsFor, loopItems } from '../loops.ts';
import type { RoleAssets } from '../role-assets.ts';
import type { TaskRunner } from '../task-runner.ts';
import { asData, type Variables } from '../variables.ts';

interface Loop {
  /** `loop` or `with_*`, and its value. */
  readonly keyword: string;
  readonly over: unknown;
  readonly variable: string;
  readonly index?: string;
  readonly extended?: Extended;
}

/** A task that could not be converted, but that no host may reach. */
export interface UnconvertedTask {
  readonly why: string;
  readonly when: readonly string[];
  readonly loop?: Loop | undefined;
  /** Conditions that read these variables prove nothing. Only earlier releases wrote it, in place of `loop`. */
  readonly loopVariables?: readonly string[];
  readonly registers: readonly string[];
}

interface State {
  readonly runner: TaskRunner;
  readonly variables: Variables;
  readonly role: Pick<RoleAssets, 'files' | 'variables' | 'project'>;
}

function attempt<Value>(work: () => Value): Value | JinjaError {
  try {
    return work();
  } catch (error) {
    if (error instanceof JinjaError) return error;
    throw error;
  }
}

const partsOf = (node: Expression): readonly Expression[] =>
  node.is === 'and' ? [node.left, node.right].flatMap(partsOf) : [node];

/** Returns true if one of the conditions is false, whatever the host and the `unknown` variables turn out to be. */
function isFalse(when: readonly string[], { runner, variables }: State, unknown: readonly unknown[] = []): boolean {
  const isKnown = (node: Expression): boolean => {
    const names = [...variables.closure(namesIn(node))];
    return !readsRecorded(names, variables) && !names.some((name) => unknown.includes(name));
  };
  const isFalsePart = (node: Expression) => attempt(() => isKnown(node) && runner.evaluate(node) === false) === true;
  return when.flatMap((text) => partsOf(readExpression(text))).some(isFalsePart);
}

/** Returns the variables of each iteration. */
function iterationsOf({ keyword, over, variable, index, extended }: Loop, { variables, role }: State): readonly Dict[] {
  const filled = variables.fill(over);
  const items = keyword === 'loop' ? loopItems(filled, false) : itemsFor(keyword, filled, role);
  return items.map((_, i) => loopVariables({ variable, index, extended }, items, i));
}

/**
 * Returns the task's loop if Ansible would register a result for each item.
 * @throws JinjaError unless the plan can tell that the host skips the task
 */
export function assertSkipped(task: UnconvertedTask, state: State): SkippedLoop | undefined {
  const [{ why, when, loop, registers }, { runner, variables }] = [task, state];
  const loopNames = loop ? [loop.variable, loop.index, 'ansible_loop', 'ansible_loop_var'] : task.loopVariables;
  const isSkipped = runner.isSkipped || isFalse(when, state, loopNames);
  if (isSkipped && (loop === undefined || registers.length === 0 || runner.hasEnded)) return undefined;
  const iterations = loop && attempt(() => iterationsOf(loop, state));
  // Ansible ignores an undefined list if the condition is false.
  if (isSkipped && iterations instanceof JinjaError && iterations.code === 'undefined') return undefined;
  const skips = (values: Dict): boolean => {
    const restore = variables.add(mapValues(values, asData), 'scoped built in');
    const isItemSkipped = isSkipped || isFalse(when, state);
    restore();
    return isItemSkipped;
  };
  if (loop === undefined || iterations === undefined || iterations instanceof JinjaError || !iterations.every(skips))
    throw new JinjaError('unsupported', why);
  const { keyword, over, variable, index, extended } = loop;
  const control = { loop_var: variable, ...(index && { index_var: index }), ...(extended && { extended }) };
  return { iterations, task: { loop: over, ...(keyword !== 'loop' && { loop_with: keyword }), ...control } };
}
