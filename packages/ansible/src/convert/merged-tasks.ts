import { isDeepStrictEqual } from 'node:util';
import { isCommand, isReadOnlyCommand } from './module-categories.ts';
import type { Claim } from './subjects.ts';
import type { TaskNode } from './task-graph.ts';

/**
 * Returns how a task behaves differently because it becomes one resource with an earlier task for the same file.
 * @param between the tasks that Ansible runs between the two
 */
export function mergeDifference(earlier: Claim, later: Claim, between: readonly TaskNode[]): string | undefined {
  const command = between.find(({ task }) => task && isCommand(task.module) && !isReadOnlyCommand(task));
  if (command && earlier.state === later.state && /^(content|directory|link)$/.test(later.state ?? ''))
    return `it is merged into the task at ${earlier.node.at}, so it does not restore ${later.subject} after the command at ${command.at}`;
  if (earlier.state !== 'lines' || later.state !== 'lines' || earlier.node === later.node) return undefined;
  const differ = (read: (node: TaskNode) => unknown) => !isDeepStrictEqual(read(earlier.node), read(later.node));
  const usesFile = ({ task }: TaskNode) =>
    task !== undefined &&
    (isCommand(task.module) || /^(service|systemd.*|meta|apt|dnf|yum|package)$/.test(task.module));
  const effects = [
    ...(between.some(usesFile) ? ['it runs before the tasks between them'] : []),
    ...(differ(({ entry }) => [entry.notify ?? []].flat()) ? ['a change by either notifies the handlers of both'] : []),
    ...(differ(({ task }) => task?.given.validate) ? ['one `validate` checks the changes of both'] : []),
  ];
  return effects.length === 0
    ? undefined
    : `it edits ${later.subject} together with the task at ${earlier.node.at}, so ${effects.join(', and ')}`;
}
