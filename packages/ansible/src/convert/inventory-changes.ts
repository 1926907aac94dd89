import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { LoadedPlay, LoadedProject } from './load-project.ts';
import { mayResolveTo } from './names.ts';
import { descendantsOf, type TaskNode } from './task-graph.ts';
import type { VariableFlow } from './variable-flow.ts';

const INVENTORY_VARIABLES = ['groups', 'group_names', 'hostvars', 'vars'];

/** Returns the names of hosts and groups, including groups that only have a file of variables. */
function takenNames({ hosts, groups, inventories, plays }: LoadedProject): readonly string[] {
  const files = [
    ...inventories,
    ...inventories.map((path) => dirname(path)),
    ...plays.map(({ directory }) => directory),
  ]
    .map((directory) => join(directory, 'group_vars'))
    .flatMap((directory) => (existsSync(directory) ? readdirSync(directory) : []));
  return [
    ...[...hosts, ...groups].map(({ name }) => name),
    ...files.map((name) => name.replace(/\.(ya?ml|json)$/, '')),
  ];
}

/**
 * Returns true for an `add_host` or `group_by` of which only the result matters: it adds a new name in the last play,
 * and no task looks at the inventory.
 */
export function isUnobserved(
  node: TaskNode,
  project: LoadedProject,
  roots: readonly { readonly node: TaskNode; readonly play: { readonly loaded: LoadedPlay } }[],
  flow: VariableFlow,
): boolean {
  const { module, given = {} } = node.task ?? {};
  const name = module === 'add_host' ? given.name : given.key;
  if (typeof name !== 'string' || /:/.test(name) || (given.parents ?? given.group ?? given.groupname)) return false;
  // Ansible runs `add_host` once, and gives its result to all hosts.
  const isLast = ({ play: { loaded } }: (typeof roots)[number]) =>
    loaded === project.plays.at(-1) && (module === 'group_by' || loaded.hosts.length === 1);
  const normal = (text: string) => text.replace(/[ .-]/g, '_');
  return (
    roots.filter((root) => descendantsOf(root.node).has(node)).every(isLast) &&
    !INVENTORY_VARIABLES.some((variable) => flow.isRead(variable)) &&
    !flow.nodes.some(({ entry }) => /inventory_hostnames|"delegate_to"/.test(JSON.stringify(entry))) &&
    !takenNames(project).some((taken) => mayResolveTo(normal(name), normal(taken)))
  );
}
