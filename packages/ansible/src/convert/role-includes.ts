import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type Dict, isDict } from '../jinja/values.ts';
import { inheritedFrom } from './keywords.ts';
import type { TaskNode } from './task-graph.ts';

const isRoleEntry = ({ task, entry, isHandler }: TaskNode): boolean =>
  task === undefined && entry.block === undefined && !isHandler;

const isDynamic = ({ task }: TaskNode): boolean => /^include_/.test(task?.module ?? '');

/** Returns the `import_role` tasks that Ansible loads before a play starts, with the `vars` of each. */
export function roleImportsIn(node: TaskNode): readonly { readonly name: string; readonly vars: Dict }[] {
  const { task, entry, children } = node;
  if (isDynamic(node)) return [];
  const own = { name: String(task?.given.name ?? task?.given.role), vars: isDict(entry.vars) ? entry.vars : {} };
  return [...children.flatMap(roleImportsIn), ...(task?.module === 'import_role' ? [own] : [])];
}

/** Returns the keywords that a node passes on. Each variable of `environment` counts as a keyword of its own. */
function passedOn(node: TaskNode): Dict {
  const apply = node.task?.given.apply;
  const { environment = {}, ...keywords } = inheritedFrom(isDynamic(node) ? (isDict(apply) ? apply : {}) : node.entry);
  const variables = Object.entries(isDict(environment) ? environment : { '': environment });
  return {
    ...keywords,
    ...Object.fromEntries(variables.map(([name, value]) => [`environment ${name}`.trim(), value])),
  };
}

/**
 * Below `include_role` and `import_role`, Ansible lets the enclosing blocks and the play override the keywords of a
 * dependency. The generated code always prefers the innermost keyword. Returns a message for each such conflict.
 */
export function overriddenDependencies(play: TaskNode): readonly string[] {
  const found = new Set<string>();
  const seen = new Map<TaskNode, Set<string>>();
  const visit = (node: TaskNode, outer: Dict, winning: Dict): void => {
    const [state, states] = [JSON.stringify([outer, winning]), seen.get(node) ?? new Set<string>()];
    if (node.isLeaf || states.has(state)) return;
    seen.set(node, states.add(state));
    const own = passedOn(node);
    const isLost = (name: string) => name in winning && !isDeepStrictEqual(winning[name], own[name]);
    for (const name of isRoleEntry(node) ? Object.keys(own).filter(isLost) : []) {
      const dependency = `the dependency on ${basename(node.source.folder)} (${node.at})`;
      found.add(
        `Ansible overrides \`${name}\` of ${dependency} where a task includes or imports its role, but Rolecall would not`,
      );
    }
    const keywords = { ...outer, ...own };
    const includesRole = /^(include|import)_role$/.test(node.task?.module ?? '');
    for (const child of node.children) visit(child, keywords, includesRole ? keywords : winning);
  };
  visit(play, {}, {});
  return [...found];
}
