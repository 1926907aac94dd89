import { inTexts, namesIn } from '../../jinja/names.ts';
import type { Expression } from '../../jinja/nodes.ts';
import { isOn } from '../host-task-reasons.ts';
import type { ProjectTasks } from '../plan-host-tasks.ts';
import type { Entry } from '../read-task.ts';
import type { Finding } from '../report.ts';
import { conditionsIn, inTemplatesOf, type TaskNode } from '../task-graph.ts';
import { alwaysRuns, insertAfter, nodesOf, type Playbook, setAction, warningAt } from './edit-tasks.ts';

function wordsAfterHostvars(node: unknown): readonly string[] {
  if (typeof node !== 'object' || node === null) return [];
  if (!/^(attribute|item|filter|call)$/.test((node as Expression).is))
    return Object.values(node).flatMap(wordsAfterHostvars);
  const words = namesIn(node).includes('hostvars') ? (JSON.stringify(node).match(/\w+/g) ?? []) : [];
  return words.flatMap((word) => [word, `ansible_${word}`]);
}

/** Returns the variables that a task seems to read from `hostvars`. One that is missed here fails the plan. */
export function sharedNamesOf(node: TaskNode, { plan, definitions }: ProjectTasks): readonly string[] {
  const names = plan.flow.namesOf(node.entry);
  if (!names.includes('hostvars')) return [];
  return [
    ...inTexts([node.entry, names.map((name) => definitions.map((values) => values[name]))], wordsAfterHostvars),
    ...wordsAfterHostvars(conditionsIn(node)),
    ...inTemplatesOf(node, wordsAfterHostvars),
  ];
}

/** Returns a task that fails if a value is no longer the one that the plan has used. */
export const checkOfReading = (value: string, other = 'hostvars[inventory_hostname]'): Entry =>
  setAction({ name: `Check that ${value} is as planned`, ignore_errors: false }, 'assert', {
    that: [`${value} == ${other}.${value}`],
    fail_msg: `${value} has changed, but the plan has used its old value. Apply again.`,
  });

/** Returns the `slurp` tasks whose files the plan can read ahead, for later tasks on other hosts. */
export function sharedFiles(tasks: ProjectTasks) {
  const order = [...tasks.roots].flatMap(([play, root]) =>
    nodesOf(root).map((node) => ({ node, hosts: play.loaded.hosts })),
  );
  return order.flatMap(({ node, hosts }, index) => {
    const { task, entry } = node;
    const [name, path] = [String(entry.register), String(task?.given.src ?? task?.given.path)];
    if (task?.module !== 'slurp' || !/^\/[^{$]*$/.test(path) || tasks.plan.flow.producersOf(name).length !== 1)
      return [];
    if (!alwaysRuns(node) || ['no_log', 'run_once', 'delegate_to'].some((keyword) => isOn(node, keyword))) return [];
    const firstReader = order.findIndex((other) => sharedNamesOf(other.node, tasks).includes(name));
    return firstReader > index ? [{ node, name, path, hosts }] : [];
  });
}

export function checkSharedFiles(playbook: Playbook): readonly Finding[] {
  return sharedFiles(playbook).map(({ node, name, path }) => {
    insertAfter(node, checkOfReading(`${name}.content`));
    return warningAt(node, `other hosts need ${path}, so the plan reads it, and stores it in plain text`);
  });
}
