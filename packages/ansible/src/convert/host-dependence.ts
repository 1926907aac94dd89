import { isDeepStrictEqual } from 'node:util';
import { HOST_VALUE } from '../jinja/host-filters.ts';
import { namesIn, namesInTexts } from '../jinja/names.ts';
import { type Dict, isDict } from '../jinja/values.ts';
import { isNo } from './keywords.ts';
import { controlOf, loopKeyword } from './loop.ts';
import { isAlwaysTrueOnTargets } from './other-systems.ts';
import type { Entry } from './read-task.ts';
import { targetFamilies } from './target-families.ts';
import { ancestorsOf, descendantsOf, type TaskNode } from './task-graph.ts';
import { setBy, type VariableFlow } from './variable-flow.ts';

/** The variables that Ansible itself gives a value for each host. */
export const OF_HOST =
  /^(ansible_(?!(version|check_mode|play_\w+|loop\w*)$)|inventory_)|^(group_names|hostvars|vars|lookup|query|q)$/;

export const isInclude = ({ task }: TaskNode): boolean => /^include_(tasks|role)$/.test(task?.module ?? '');

/** Returns the keywords that a node passes on to the tasks inside it. An include only passes on its `apply`. */
export function passedOnBy(node: TaskNode): Entry {
  if (!isInclude(node)) return node.entry;
  return isDict(node.task?.given.apply) ? node.task.given.apply : {};
}

export const mayRunOnce = (node: TaskNode): boolean =>
  [node, ...ancestorsOf(node)].some((each) => !isNo(passedOnBy(each).run_once ?? false));

/** Returns the variables that a `run_once` task sets, and that tasks on other hosts read. */
export function sharedResultsOf(node: TaskNode, flow: VariableFlow): readonly string[] {
  if (!node.isLeaf || !mayRunOnce(node)) return [];
  const isLocal = (reader: TaskNode) => mayRunOnce(reader) && rootsOf(reader).every((root) => isOnlyRoot(root, node));
  return setBy(node).filter((name) =>
    flow.nodes.some((reader) => reader !== node && flow.namesOf(reader.entry).includes(name) && !isLocal(reader)),
  );
}

const rootsOf = (node: TaskNode): readonly TaskNode[] =>
  [node, ...ancestorsOf(node)].filter(({ parents }) => parents.length === 0);

/** Another play may have another first host. */
const isOnlyRoot = (root: TaskNode, node: TaskNode): boolean => rootsOf(node).every((other) => other === root);

/**
 * Returns a function that checks whether a task, block or include may run on only some of a play's hosts.
 * @param variables the variables of each host, and of each file that `vars_files` chooses by host
 */
export function hostDependence(root: TaskNode, variables: readonly (readonly Dict[])[], flow: VariableFlow) {
  const differing = new Set([HOST_VALUE]);
  for (const [first = {}, ...others] of variables) {
    for (const values of others)
      for (const name of Object.keys({ ...first, ...values }))
        if (!differing.has(name) && !isDeepStrictEqual(first[name], values[name])) differing.add(name);
  }
  const isOfHost = (name: string) =>
    OF_HOST.test(name) && (name !== 'ansible_os_family' || targetFamilies().length > 1);
  const differs = (names: readonly string[]) =>
    flow.closure(names).some((name) => differing.has(name) || isOfHost(name));
  const isSelective = (node: TaskNode): boolean =>
    differs([
      ...namesIn(node.conditions.map((condition) => condition.node).filter((each) => !isAlwaysTrueOnTargets(each))),
      ...namesInTexts([node.entry[loopKeyword(node.entry) ?? ''], isInclude(node) ? node.task?.given : []]),
    ]);
  const inPlay = descendantsOf(root);
  const setsOwnValues = (node: TaskNode): boolean => {
    if (!inPlay.has(node)) return true;
    if (!node.isLeaf) return isSelective(node);
    if (mayRunOnce(node)) return false;
    const isPlain = /^(set_fact|include_vars)$/.test(node.task?.module ?? '');
    const mayBeMissed =
      node.isHandler || [...ancestorsOf(node)].some((outer) => isSelective(outer) || outer.entry.rescue);
    return !isPlain || mayBeMissed || differs(flow.namesOf(node.entry));
  };
  const namesSetBy = (node: TaskNode): readonly string[] =>
    isInclude(node) && inPlay.has(node) && loopKeyword(node.entry) !== undefined
      ? [String(controlOf(node.entry).loop_var ?? 'item')]
      : [...setBy(node), ...flow.mayAlsoSet(node)];
  for (let size = 0; size !== differing.size;) {
    size = differing.size;
    for (const node of flow.nodes) {
      const names = namesSetBy(node).filter((name) => !differing.has(name));
      if (names.length > 0 && setsOwnValues(node)) for (const name of names) differing.add(name);
    }
  }
  return isSelective;
}
