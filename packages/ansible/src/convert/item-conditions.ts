import { namesIn } from '../jinja/names.ts';
import { isDict, isList } from '../jinja/values.ts';
import { loopKeyword } from './loop.ts';
import type { Entry } from './read-task.ts';
import { descendantsOf, type TaskNode } from './task-graph.ts';
import type { VariableFlow } from './variable-flow.ts';

export const READS_INNER_ITEM =
  'its `when` reads the loop variable of a task inside: move the condition to those tasks';

/** Returns true if a condition that tasks inherit reads the variable of their own loop, as Ansible allows. */
export function readsInnerItem(node: TaskNode, flow: VariableFlow): boolean {
  if (node.isLeaf || node.conditions.length === 0 || /^include_/.test(node.task?.module ?? '')) return false;
  const names = flow.closure(namesIn(node.conditions.map((condition) => condition.node)));
  const variableOf = ({ loop_control: control }: Entry) => String((isDict(control) && control.loop_var) || 'item');
  return [...descendantsOf(node)].some(
    ({ entry }) => loopKeyword(entry) !== undefined && names.includes(variableOf(entry)),
  );
}

function moveDown(block: Record<string, unknown>): void {
  for (const child of [block.block, block.rescue, block.always].filter(isList).flat().filter(isDict)) {
    Object.assign(child, { when: [block.when, child.when ?? []].flat() });
    if (child.block !== undefined) moveDown(child);
  }
  delete block.when;
}

/** Moves such conditions from blocks to their tasks, which changes the parsed files. Returns true if there were any. */
export function moveItemConditions(flow: VariableFlow): boolean {
  const blocks = flow.nodes.filter((node) => node.entry.block !== undefined && readsInnerItem(node, flow));
  for (const { entry } of blocks) if (entry.when !== undefined) moveDown(entry);
  return blocks.length > 0;
}
