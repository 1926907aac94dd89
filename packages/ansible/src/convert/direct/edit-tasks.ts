import { basename } from 'node:path';
import { type Dict, isDict } from '../../jinja/values.ts';
import type { LoadedProject } from '../load-project.ts';
import { loopKeyword } from '../loop.ts';
import type { ProjectTasks } from '../plan-host-tasks.ts';
import type { ProjectRoles } from '../project-roles.ts';
import type { ReadPlay } from '../read-play.ts';
import { type Entry, readTask, useParsedAction } from '../read-task.ts';
import type { Finding } from '../report.ts';
import { ancestorsOf, descendantsOf, positionOf, type TaskNode } from '../task-graph.ts';

/** A playbook whose parsed tasks are being edited. The graph still describes them as they were. */
export interface Playbook extends ProjectTasks {
  readonly project: LoadedProject;
  readonly roles: ProjectRoles;
}

/** Returns a play and everything in it, in order. */
export const nodesOf = (root: TaskNode): readonly TaskNode[] => [root, ...descendantsOf(root)];

/** Returns a finding about a task. Without an `impact`, the playbook is refused. */
export const findingOn = (node: TaskNode, what: string, impact?: Finding['impact']): Finding => ({
  role: basename(node.source.folder),
  at: positionOf(node),
  what,
  impact,
});

/** Returns true if every host of the play runs the task exactly once, unless an earlier task fails. */
export const alwaysRuns = (node: TaskNode): boolean =>
  [node, ...ancestorsOf(node)].every(
    ({ entry, task, conditions, isHandler, isLeaf, parents }) =>
      conditions.length === 0 &&
      !isHandler &&
      parents.length <= 1 &&
      (loopKeyword(entry) ?? entry.rescue ?? entry.serial) === undefined &&
      (isLeaf || !/\{\{|"apply":/.test(JSON.stringify(task?.given ?? {}))),
  );

export function removeKeys(entry: Entry, ...keys: readonly string[]): void {
  for (const key of keys) Reflect.deleteProperty(entry, key);
}

/** Replaces the module and arguments of a task. */
export function setAction(entry: Entry, module: string, given: Dict): Entry {
  removeKeys(entry, readTask(entry)?.fullName ?? module, 'args', 'action', 'local_action');
  useParsedAction(entry, module, given);
  return Object.assign(entry, { [module]: given });
}

export function insertAfter({ source, entry }: TaskNode, added: Entry): void {
  const search = (list: unknown): void => {
    if (!Array.isArray(list)) return;
    if (list.includes(entry)) list.splice(list.indexOf(entry) + 1, 0, added);
    else for (const { block, rescue, always } of list.filter(isDict)) [block, rescue, always].forEach(search);
  };
  for (const { value } of source.tasks.values()) search(value);
}

export function prependTo({ entry, tasks }: ReadPlay, added: readonly Entry[]): void {
  const value = [...added, ...[entry.pre_tasks ?? []].flat()];
  Object.assign(entry, { pre_tasks: value });
  Object.assign(tasks.get('#pre_tasks') ?? {}, { value });
}
