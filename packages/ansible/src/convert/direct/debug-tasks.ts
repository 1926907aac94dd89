import { namesInTexts } from '../../jinja/names.ts';
import type { Finding } from '../report.ts';
import { findingOn, type Playbook } from './edit-tasks.ts';

/** Returns one note for all the omitted `debug` tasks on which Ansible might fail. */
export function omittedMessages({ graph, plan }: Playbook): readonly Finding[] {
  const [first, ...others] = graph.nodes.filter(
    ({ task, entry }) => task?.module === 'debug' && namesInTexts(task.given.msg).length > 0 && !plan.reasonFor(entry),
  );
  if (first === undefined) return [];
  const more = others.length === 0 ? '' : ` in ${others.length + 1} tasks`;
  return [
    findingOn(
      first,
      `\`debug\` is skipped${more}, so an undefined value in its message does not stop the host`,
      'playbook_detail',
    ),
  ];
}
