import { isDeepStrictEqual } from 'node:util';
import { type Dict, isDict } from '../../jinja/values.ts';
import { plainName, type Task } from '../read-task.ts';
import { targetFamilies } from '../target-families.ts';
import { descendantsOf, type TaskNode } from '../task-graph.ts';
import { type Playbook, removeKeys, setAction } from './edit-tasks.ts';

/** Modules with the same result may be redirects to each other, or run each other with their defaults. */
const familyOf = (module: string): string =>
  module
    .replace(/.*\./, '')
    .replace(/^(systemd.*|sysvinit)$/, 'service')
    .replace(/^(apt|dnf5?|yum)$/, 'package');

/** Returns the arguments that a task gets, or undefined if only Ansible can tell. */
function defaultsFor({ module, given }: Task, defaults: Dict): Dict | undefined {
  const names = module === 'package' && !given.use && !targetFamilies().includes('rhel') ? ['apt', module] : [module];
  const related = Object.keys(defaults).filter((name) => familyOf(name) === familyOf(module));
  if (related.some((name) => !names.includes(name) || '_variable_params' in given)) return undefined;
  return Object.assign({}, ...names.map((name) => defaults[name]));
}

function isSupported(node: TaskNode): boolean {
  const isPlain = ([name, args]: [string, unknown]) =>
    isDict(args) && !/\/|\{\{|(^|\.)(setup|gather_facts|set_fact|include_\w+)$/.test(name);
  // The graph does not link the handlers of a role to the block that includes it.
  const hasRoles =
    node.parents.length > 0 &&
    [node, ...descendantsOf(node)].some(({ task }) => /^(include|import)_role$/.test(task?.module ?? ''));
  return (
    !hasRoles &&
    [node.entry.module_defaults].flat().every((each) => isDict(each) && Object.entries(each).every(isPlain))
  );
}

/** Moves `module_defaults` into the arguments of tasks. If any is unclear, all stay, which refuses the playbook. */
export function applyModuleDefaults({ graph, roots }: Playbook): void {
  const owners = graph.nodes.filter(({ entry }) => entry.module_defaults !== undefined);
  if (owners.length === 0 || !owners.every(isSupported)) return;
  const found = new Map<TaskNode, Dict | undefined>();
  const visit = (node: TaskNode, outer: Dict, path: readonly TaskNode[]): void => {
    const own = ([node.entry.module_defaults ?? []].flat() as Dict[]).flatMap(Object.entries);
    const defaults = { ...outer, ...Object.fromEntries(own.map(([name, args]) => [plainName(name), args])) };
    for (const child of path.includes(node) ? [] : node.children) visit(child, defaults, [...path, node]);
    if (node.task === undefined) return;
    const args = defaultsFor(node.task, defaults);
    // A role is converted once for all of its plays.
    found.set(node, !found.has(node) || isDeepStrictEqual(found.get(node), args) ? args : undefined);
  };
  for (const [{ loaded }, root] of roots) if (loaded.hosts.length > 0) visit(root, {}, []);
  if ([...found.values()].includes(undefined)) return;
  for (const [{ entry, task }, args = {}] of found)
    if (task && Object.keys(args).length > 0)
      setAction(entry, task.fullName, Object.assign(task.given, { ...args, ...task.given }));
  for (const { entry } of [...owners, ...roots.keys()]) removeKeys(entry, 'module_defaults');
}
