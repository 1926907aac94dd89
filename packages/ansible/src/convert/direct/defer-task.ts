import type { UnconvertedTask } from '../../direct/unconverted.ts';
import { isDict } from '../../jinja/values.ts';
import { controlOf, extendedOf, loopKeyword } from '../loop.ts';
import type { ProjectTasks } from '../plan-host-tasks.ts';
import { type Entry, obstacles } from '../read-task.ts';
import type { Finding } from '../report.ts';
import { ancestorsOf, descendantsOf, type TaskNode } from '../task-graph.ts';
import { findingOn } from './edit-tasks.ts';

const hasJinja = (value: unknown): boolean => JSON.stringify(value ?? '').includes('{{');

const mayNotRun = (node: TaskNode): boolean =>
  node.isHandler ||
  node.conditions.length > 0 ||
  hasJinja(node.entry[loopKeyword(node.entry) ?? '']) ||
  [...ancestorsOf(node)].some(
    ({ conditions, entry, task }) => conditions.length > 0 || loopKeyword(entry) || hasJinja(task?.given),
  );

function loopOf(entry: Entry): UnconvertedTask['loop'] {
  const [keyword, { loop_var = 'item', index_var }] = [loopKeyword(entry), controlOf(entry)];
  if (keyword === undefined) return undefined;
  const extended = extendedOf(entry);
  const names = { variable: String(loop_var), ...(typeof index_var === 'string' && { index: index_var }) };
  return { keyword, over: entry[keyword], ...names, ...(extended && { extended }) };
}

/** Returns the variables that the tasks of a block or import may give other values than it has. */
const namesSetInside = (node: TaskNode): readonly unknown[] =>
  [...descendantsOf(node)].flatMap(({ entry }) => [
    ...Object.keys(isDict(entry.vars) ? entry.vars : {}),
    ...(loopKeyword(entry) ? ['item', 'ansible_loop', ...Object.values(controlOf(entry))] : []),
    entry.register,
  ]);

/** Describes an unconvertible task that the plan may find to be skipped. Returns undefined if it must be refused now. */
export function deferTask(entry: Entry, { graph, plan }: ProjectTasks): Omit<UnconvertedTask, 'why'> | undefined {
  const node = graph.nodeOf(entry);
  // No play is expected to reach it.
  if (node === undefined) return { when: [], registers: [] };
  const isInclude = /^include_(tasks|role)$/.test(node.task?.module ?? '');
  // An imported role provides its variables and handlers even if it is skipped.
  const importsRole = !isInclude && [node, ...descendantsOf(node)].some(({ task }) => task?.module === 'import_role');
  if (importsRole || !mayNotRun(node)) return undefined;
  // Ansible evaluates an inherited condition again for each task.
  const mayChange = !isInclude && namesSetInside(node).some((name) => plan.flow.namesOf(entry).includes(String(name)));
  const loop = loopOf(entry);
  return {
    when: mayChange ? [] : node.conditions.map(({ text }) => text),
    ...(loop && { loop }),
    registers: plan.registeredInside(entry),
  };
}

/** Refuses a task now if it always runs. Otherwise, the plan of a host that runs it fails. */
export function refuseIfReached(node: TaskNode, why: string): readonly Finding[] {
  if (!node.isLeaf || !mayNotRun(node)) return [findingOn(node, why)];
  obstacles.set(node.entry, why);
  return [];
}
