import { namesIn } from '../jinja/names.ts';
import { loopKeyword } from './loop.ts';
import { isReadOnlyCommand, NO_OP_MODULES, READ_ONLY_MODULES } from './module-categories.ts';
import { isPlanned } from './read-task.ts';
import { membersRead } from './results.ts';
import { descendantsOf, type TaskNode } from './task-graph.ts';

const isCheck = ({ task }: TaskNode): boolean =>
  task !== undefined && !task.isLocal && (task.module === 'stat' || isReadOnlyCommand(task));

function mayChangeHost(node: TaskNode): boolean {
  const { task, isLeaf } = node;
  if (task === undefined || !isLeaf || task.isLocal || isPlanned(task) || isCheck(node)) return false;
  return ![...NO_OP_MODULES, 'fail', 'assert'].includes(task.module) && !READ_ONLY_MODULES.test(task.module);
}

/**
 * Returns the results of checks that a guard must not repeat. Ansible keeps a result as it was, but a guard would see
 * the changes of the tasks since then, including the earlier tasks and loop items under the same condition.
 */
export function staleResults(play: TaskNode): readonly string[] {
  const order = [...descendantsOf(play)];
  return order.flatMap((reader, index) => {
    const names = reader.conditions.flatMap(({ text, node }) =>
      namesIn(node).filter((name) => membersRead(text, name).some((member) => !/^((un)?defined|skip.*)$/.test(member))),
    );
    if (names.length === 0) return [];
    const guarded = [reader, ...descendantsOf(reader)].filter(mayChangeHost);
    const isRepeated = [reader, ...guarded].some(({ entry }) => loopKeyword(entry) !== undefined);
    const changesItself = new Set(guarded).size > (isRepeated ? 0 : 1);
    return names.filter((name) => {
      const from = order.slice(0, index).findLastIndex(({ entry }) => entry.register === name);
      const check = order[from];
      if (check === undefined || !isCheck(check)) return false;
      return changesItself || order.slice(from + 1, index).some(mayChangeHost);
    });
  });
}
