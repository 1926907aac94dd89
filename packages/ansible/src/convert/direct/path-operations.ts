import { LOCAL_PATHS } from '../../direct/direct-play.ts';
import { namesOutsideLookups } from '../../direct/local-paths.ts';
import { inTexts, lookupsIn } from '../../jinja/names.ts';
import type { Expression } from '../../jinja/nodes.ts';
import { type Dict, isDict } from '../../jinja/values.ts';
import type { Finding } from '../report.ts';
import { conditionsIn, inTemplatesOf } from '../task-graph.ts';
import { refuseIfReached } from './defer-task.ts';
import type { Playbook } from './edit-tasks.ts';

/** These filters keep a placeholder whole, or drop it. */
const HARMLESS = /^(basename|d|default|dict2items|flatten|list|mandatory|quote|string|ternary)$/;

/** Returns the variables whose text an expression takes apart or compares. */
function inspectedIn(parsed: unknown): readonly string[] {
  if (typeof parsed !== 'object' || parsed === null) return [];
  const node = parsed as Expression;
  if (node.is === 'filter' && node.of.is === 'filter' && node.of.name === 'basename') return inspectedIn(node.of);
  const inspects =
    (node.is === 'filter' && !HARMLESS.test(node.name)) ||
    (node.is === 'test' && !/defined$|^(none|string)$/.test(node.name)) ||
    (/^(call|compare|slice)$/.test(node.is) && lookupsIn(node)[0] !== node);
  return inspects ? namesOutsideLookups(node) : Object.values(node).flatMap(inspectedIn);
}

/** Finds the tasks that compute something from a placeholder, which `rejectLocalPaths` would no longer recognize. */
export function pathOperations({ definitions, plan: { flow } }: Playbook): readonly Finding[] {
  const ofTasks = flow.nodes.flatMap(({ entry, task }) => [entry.vars, task?.module === 'set_fact' && task.given]);
  const all = [...definitions, ...ofTasks.filter(isDict)];
  const references = all
    .flatMap(Object.entries)
    .map(([name, value]) => [name, inTexts(value, namesOutsideLookups)] as const);
  const paths = new Set(LOCAL_PATHS);
  // Iterating a Set also visits entries that are added during the loop.
  for (const path of paths) for (const [name, read] of references) if (read.includes(path)) paths.add(name);
  return flow.nodes.flatMap((node) => {
    const { entry, task } = node;
    const [names, loop] = [flow.namesOf(entry), entry.loop ?? entry.with_items];
    if (!names.some((name) => paths.has(name))) return [];
    const item =
      inTexts(loop, namesOutsideLookups).some((name) => paths.has(name)) &&
      ((entry.loop_control as Dict | undefined)?.loop_var ?? 'item');
    const found = [
      ...inTexts([task?.given, loop, names.map((name) => all.map((values) => values[name]))], inspectedIn),
      ...inspectedIn(conditionsIn(node)),
      ...inTemplatesOf(node, inspectedIn),
    ].find((name) => paths.has(name) || name === item);
    return found === undefined
      ? []
      : refuseIfReached(node, `${found} holds a path in the project, which can only name a file to read`);
  });
}
