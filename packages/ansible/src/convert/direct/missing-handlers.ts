import { isOn } from '../host-task-reasons.ts';
import { loopKeyword } from '../loop.ts';
import { mayResolveTo } from '../names.ts';
import type { Finding } from '../report.ts';
import { entriesOf } from '../usage.ts';
import { findingOn, type Playbook, removeKeys } from './edit-tasks.ts';

/** Ansible only notices that a handler does not exist when a task has changed something, and then fails. */
export function failOnMissingHandlers({ graph, roots, roles }: Playbook): readonly Finding[] {
  // The graph lacks the handlers for other operating systems.
  const topics = [...roots.keys(), ...roles.all.map(({ folder }) => folder)]
    .flatMap(entriesOf)
    .filter((entry) => graph.nodeOf(entry)?.isHandler !== false)
    .flatMap(({ name, listen }) => [name ?? [], listen ?? []].flat().map(String));
  const isMissing = (topic: string) => !/\{\{| : /.test(topic) && !topics.some((known) => mayResolveTo(known, topic));
  return graph.nodes.flatMap((node) => {
    const { entry, isLeaf } = node;
    const topic = [entry.notify ?? []].flat().map(String).find(isMissing);
    if (topic === undefined || !isLeaf || (entry.failed_when ?? entry.until ?? loopKeyword(entry)) !== undefined)
      return [];
    if (['ignore_errors', 'rescue', 'always'].some((keyword) => isOn(node, keyword))) return [];
    const { register = 'rolecall_notifier' } = entry;
    removeKeys(entry, 'notify');
    Object.assign(entry, { register, failed_when: `${register} is failed or ${register} is changed` });
    return findingOn(
      node,
      `the handler "${topic}" does not exist, so the task fails if it changes something, as in Ansible`,
      'handler_missing',
    );
  });
}
