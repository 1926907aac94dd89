import { loopKeyword } from './loop.ts';
import { isCommand } from './module-categories.ts';
import type { Claim } from './subjects.ts';
import { ancestorsOf, descendantsOf, type TaskNode } from './task-graph.ts';

type Subject = Pick<Claim, 'node' | 'subject' | 'state'>;

/** These can change any file, or depend on its state at that moment. */
const isOpaque = ({ task }: TaskNode): boolean =>
  task !== undefined && (isCommand(task.module) || /^(script|unarchive|replace|git|synchronize)$/.test(task.module));

const accountOf = (node: TaskNode): readonly Subject[] =>
  /^(user|group)$/.test(node.task?.module ?? '')
    ? [{ node, subject: `${node.task?.module} ${node.task?.given.name}`, state: undefined }]
    : [];

/** Returns true if an include runs a task several times, with commands in between. */
function repeatsAroundCommands(node: TaskNode): boolean {
  const includes = [...ancestorsOf(node)].filter(({ task }) => task !== undefined);
  const isShared = ({ children: [first] }: TaskNode) => (first?.parents.length ?? 0) > 1;
  return includes.some(
    (include) => isShared(include) || (loopKeyword(include.entry) && [...descendantsOf(include)].some(isOpaque)),
  );
}

/** Returns the tasks of a play that must each run in their place, whereas resources would be merged into the first. */
export function orderedTasks(root: TaskNode, claims: readonly Claim[]): readonly TaskNode[] {
  const order = [...descendantsOf(root)];
  const paths = claims.filter(({ subject }) => !/^(service|package) /.test(subject));
  const groups = [
    ...Map.groupBy<string, Subject>([...paths, ...order.flatMap(accountOf)], ({ subject }) => subject).values(),
  ];
  const interrupted = groups.filter((group) => {
    const positions = group.map(({ node }) => order.indexOf(node));
    return order.slice(positions[0], positions.at(-1)).some(isOpaque);
  });
  const nested = paths
    .filter(({ state }) => state === 'absent')
    .map((removal) => [removal, ...paths.filter(({ subject }) => subject.startsWith(`${removal.subject}/`))])
    .filter((group) => group.length > 1);
  const repeated = paths.filter(({ node }) => repeatsAroundCommands(node));
  return [...interrupted, ...nested, repeated].flat().map(({ node }) => node);
}
