import { basename } from 'node:path';
import { isDict } from '../jinja/values.ts';
import { tagsOf } from './keywords.ts';
import type { Entry } from './read-task.ts';
import type { Finding } from './report.ts';
import type { TaskNode } from './task-graph.ts';

/** The values of `--tags` and `--skip-tags`. */
export interface TagFilter {
  readonly tags: readonly string[];
  readonly skipTags: readonly string[];
}

/** Marks a role that runs no task. It stays in its play, which still sees its variables and handlers. */
export const UNSELECTED_TAG = 'rolecall-unselected';

/** Returns true if Ansible runs a task with these tags, including the inherited ones. */
export function isSelected(given: readonly string[], { tags, skipTags }: TagFilter): boolean {
  const own = given.length === 0 ? ['untagged'] : given;
  const isTagged = own.some((tag) => tag !== 'untagged');
  const matches = (names: readonly string[]) => names.some((name) => own.includes(name));
  const isImplied = !own.includes('never') && (tags.includes('all') || (isTagged && tags.includes('tagged')));
  if (!own.includes('always') && !isImplied && !matches(tags)) return false;
  if (skipTags.includes('all')) return own.includes('always') && !skipTags.includes('always');
  return !matches(skipTags) && !(isTagged && skipTags.includes('tagged'));
}

/** One way in which a play reaches a node. The tags of a shared role depend on it. */
interface Visit {
  readonly node: TaskNode;
  readonly runs: boolean;
  readonly isUnknown: boolean;
  readonly children: readonly Visit[];
}

function visit(node: TaskNode, outer: readonly string[], filter: TagFilter, path: readonly TaskNode[] = []): Visit {
  const { entry, task, isLeaf } = node;
  const tags = [...outer, ...tagsOf(entry.tags)];
  const isDynamic = /^include_(tasks|role)$/.test(task?.module ?? '');
  const isUnknown = tags.some((tag) => tag.includes('{{'));
  if (isLeaf || path.includes(node) || (isDynamic && !isSelected(tags, filter)))
    return { node, runs: isSelected(tags, filter), isUnknown, children: [] };
  // The tags of an include only select the include itself.
  const inner = isDynamic ? [...outer, ...tagsOf(isDict(task?.given.apply) ? task.given.apply.tags : [])] : tags;
  const children = node.children
    .filter(({ isHandler }) => !isHandler)
    .map((child) => visit(child, inner, filter, [...path, node]));
  const isEmpty = children.length === 0;
  // An import of a role provides its handlers, even if none of its tasks run.
  const stays =
    isDynamic || task?.module === 'import_role' || (isEmpty && (task !== undefined || isSelected(tags, filter)));
  const isUnresolved = isEmpty && JSON.stringify(task?.given ?? {}).includes('{{');
  return { node, runs: stays || children.some(({ runs }) => runs), isUnknown: isUnknown || isUnresolved, children };
}

const flatten = (from: Visit): readonly Visit[] => [from, ...from.children.flatMap(flatten)];
const isRoleEntry = ({ entry, task }: TaskNode): boolean => task === undefined && entry.block === undefined;

function removeFrom(list: unknown, entries: ReadonlySet<Entry>): void {
  if (!Array.isArray(list)) return;
  list.splice(0, list.length, ...list.filter((entry) => !entries.has(entry)));
  for (const { block, rescue, always } of list.filter(isDict))
    for (const part of [block, rescue, always]) removeFrom(part, entries);
}

/** Marks the roles of a play that run nothing, and returns its other children. */
function markIdleRoles({ node: play, children }: Visit): readonly Visit[] {
  return children.filter(({ node, runs }) => {
    const index = play.source.roles.findIndex(({ keywords }) => keywords === node.entry);
    if (runs || index === -1) return true;
    const roles = play.entry.roles as unknown[];
    const item = roles[index];
    roles[index] = { ...(isDict(item) ? item : { role: item }), tags: [UNSELECTED_TAG] };
    return false;
  });
}

/**
 * Removes the tasks that the tags do not select from the parsed files, so that they need not be convertible.
 * @param plays the root of each play, with its tags
 */
export function selectByTags(plays: ReadonlyMap<TaskNode, readonly string[]>, filter: TagFilter) {
  const roots = [...plays].map(([root, tags]) => visit(root, tags, filter));
  const all = roots.flatMap(flatten);
  const running = new Set(all.filter(({ runs }) => runs).map(({ node }) => node));
  const unused = all.map(({ node }) => node).filter((node) => !running.has(node));
  // Handlers ignore tags, also in a file that they share with tasks.
  const isShared = (node: TaskNode) => node.parents.some(({ isHandler }) => isHandler);
  const conflictsIn = ({ node, runs, children }: Visit): readonly TaskNode[] => {
    if (!running.has(node) && !isShared(node) && !isRoleEntry(node)) return [];
    return !runs && children.length === 0 && !isRoleEntry(node) ? [node] : children.flatMap(conflictsIn);
  };
  const conflicts = roots
    .filter(({ runs }) => runs)
    .flatMap(markIdleRoles)
    .flatMap(conflictsIn);
  const entries = new Set(unused.map(({ entry }) => entry));
  for (const source of new Set(unused.map((node) => node.source)))
    for (const { value } of source.tasks.values()) removeFrom(value, entries);
  const isFiltered = filter.tags.join() !== 'all' || filter.skipTags.length > 0;
  const unknown = all.filter(({ isUnknown }) => isUnknown && isFiltered).map(({ node }) => node);
  return {
    hasChanged: all.some(({ runs }) => !runs),
    idlePlays: roots.filter(({ runs }) => !runs).map(({ node }) => node),
    problems: [
      ...findings(conflicts, 'the task is reached in several ways, and the tags select only some of them'),
      ...findings(unknown, 'its tags depend on a variable'),
    ],
  };
}

const findings = (nodes: readonly TaskNode[], what: string): readonly Finding[] =>
  [...new Set(nodes)].map(({ source, at }) => ({ role: basename(source.folder), at, what }));
