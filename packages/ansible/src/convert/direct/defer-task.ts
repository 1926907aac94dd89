import type { UnconvertedTask } from '../../direct/unconverted.ts';
import type { Dict } from '../../jinja/values.ts';
import { loopKeyword } from '../loop.ts';
import type { ProjectTasks } from '../plan-host-tasks.ts';
import type { Entry } from '../read-task.ts';
import { ancestorsOf, descendantsOf } from '../task-graph.ts';

/** Describes an unconvertible task that the plan may find to be skipped. Returns undefined if it must be refused now. */
export function deferTask(entry: Entry, { graph, plan }: ProjectTasks): Omit<UnconvertedTask, 'why'> | undefined {
  const node = graph.nodeOf(entry);
  if (node === undefined) return undefined;
  const { conditions, task, isHandler } = node;
  const isInclude = /^include_(tasks|role)$/.test(task?.module ?? '');
  // An import has effects even if it is skipped, and inner variables can change the condition of a block.
  const inside = isInclude ? [] : [node, ...descendantsOf(node)];
  if (
    inside.some(
      (each) => (!each.isLeaf && each.task) || (each !== node && (each.entry.vars ?? loopKeyword(each.entry))),
    )
  )
    return undefined;
  const mayNotBeReached = [...ancestorsOf(node)].some(
    (outer) =>
      outer.conditions.length > 0 || loopKeyword(outer.entry) || JSON.stringify(outer.task?.given ?? {}).includes('{{'),
  );
  if (conditions.length === 0 && !isHandler && !mayNotBeReached) return undefined;
  const registers = plan.registeredInside(entry);
  const hasLoop = loopKeyword(entry) !== undefined;
  // A skipped loop has a result for each item, and a skipped result can change the condition of its block.
  if (registers.some((name) => hasLoop || plan.flow.namesOf(entry).includes(name)))
    return { when: [], loopVariables: [], registers };
  const { loop_var = 'item', index_var = [] } = (entry.loop_control ?? {}) as Dict;
  return {
    when: conditions.map(({ text }) => text),
    loopVariables: hasLoop ? [loop_var, index_var].flat().map(String) : [],
    registers,
  };
}
