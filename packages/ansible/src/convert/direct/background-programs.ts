import { isCommand } from '../module-categories.ts';
import type { Task } from '../read-task.ts';
import type { Finding } from '../report.ts';
import { refuseIfReached } from './defer-task.ts';
import type { Playbook } from './edit-tasks.ts';

function endsInBackground({ module, given }: Task): boolean {
  const script = String(given._raw_params ?? given.cmd ?? '');
  return isCommand(module) && /(?<![&\\])&\s*($|disown\b|echo \$!)/m.test(script) && !/\b(wait|kill)\b/.test(script);
}

/** Refuses commands that end with `&`. The agent stops background programs, so a restart would be an outage. */
export const backgroundPrograms = ({ graph }: Playbook): readonly Finding[] =>
  graph.nodes
    .filter(({ task }) => task !== undefined && endsInBackground(task))
    .flatMap((node) =>
      refuseIfReached(node, 'it starts a program in the background, which would be stopped when the task ends'),
    );
