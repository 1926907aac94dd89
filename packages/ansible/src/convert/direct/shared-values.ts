import { inTexts, namesIn } from '../../jinja/names.ts';
import type { Expression } from '../../jinja/nodes.ts';
import { isOn, keywordsAround } from '../host-task-reasons.ts';
import type { ProjectTasks } from '../plan-host-tasks.ts';
import type { ReadPlay } from '../read-play.ts';
import type { Entry } from '../read-task.ts';
import type { Finding } from '../report.ts';
import { ancestorsOf, conditionsIn, inTemplatesOf, type TaskNode } from '../task-graph.ts';
import { alwaysRuns, findingOn, insertAfter, nodesOf, type Playbook, setAction } from './edit-tasks.ts';

const DELEGATED = 'rolecall_delegated_';

function wordsAfterHostvars(node: unknown): readonly string[] {
  if (typeof node !== 'object' || node === null) return [];
  if (!/^(attribute|item|filter|call)$/.test((node as Expression).is))
    return Object.values(node).flatMap(wordsAfterHostvars);
  const words = namesIn(node).includes('hostvars') ? (JSON.stringify(node).match(/\w+/g) ?? []) : [];
  return words.flatMap((word) => [word, `ansible_${word}`]);
}

/** Returns the variables that a task seems to read from `hostvars`. Reading any other fails the plan. */
export function sharedNamesOf(node: TaskNode, { plan, definitions }: ProjectTasks): readonly string[] {
  const names = plan.flow.namesOf(node.entry);
  if (!names.includes('hostvars')) return [];
  return [
    ...inTexts([node.entry, names.map((name) => definitions.map((values) => values[name]))], wordsAfterHostvars),
    ...wordsAfterHostvars(conditionsIn(node)),
    ...inTemplatesOf(node, wordsAfterHostvars),
  ];
}

/** Returns a task that fails if a value has changed since the plan. */
export const checkOfReading = (value: string, other = 'hostvars[inventory_hostname]'): Entry =>
  setAction({ name: `Check that ${value} is as planned`, ignore_errors: false }, 'assert', {
    that: [`${value} == ${other}.${value}`],
    fail_msg: `${value} has changed, but the plan has used its old value. Apply again.`,
  });

/** Returns a task that keeps the hosts of a play from using a shared value before all of them have checked theirs. */
export function waitForChecks(name: string, play: ReadPlay, playbook: Playbook): readonly Entry[] {
  const [first, ...others] = play.loaded.hosts;
  const isRead = nodesOf(playbook.roots.get(play) as TaskNode).some((node) =>
    sharedNamesOf(node, playbook).includes(name),
  );
  const keywords = { name: 'Wait for all hosts', run_once: true, delegate_to: first };
  return isRead && others.length > 0 ? [setAction(keywords, 'stat', { path: '/' })] : [];
}

/** Returns the `slurp` tasks whose files the plan can read ahead. */
function readableFiles({ roots, plan: { flow } }: Playbook) {
  const order = [...roots].flatMap(([play, root]) => nodesOf(root).map((node) => ({ node, play })));
  return order.flatMap(({ node, play }, index) => {
    const { task, entry } = node;
    const [name, path] = [String(entry.register), String(task?.given.src ?? task?.given.path)];
    if (task?.module !== 'slurp' || !/^\/[^{$]*$/.test(path) || flow.producersOf(name).length !== 1) return [];
    if (!alwaysRuns(node) || isOn(node, 'no_log')) return [];
    const delegate = keywordsAround(node).find(({ delegate_to: host }) => host !== undefined)?.delegate_to;
    if (delegate === undefined ? isOn(node, 'run_once') : !play.loaded.hosts.includes(String(delegate))) return [];
    const hosts = delegate === undefined ? play.loaded.hosts : [String(delegate)];
    const [before, after] = [order.slice(0, index + 1), order.slice(index + 1)];
    const mayWrite = ({ node: { task: other } }: { node: TaskNode }) =>
      other !== undefined &&
      !/^(fetch|file|stat|slurp|wait_for)$/.test(other.module) &&
      !other.given.creates &&
      JSON.stringify(other.given).includes(path);
    const hides = ({ node: other }: { node: TaskNode }) =>
      isOn(other, 'no_log') && flow.namesOf(other.entry).some((read) => read === name || read === 'hostvars');
    if (before.some(mayWrite) || after.some(hides)) return [];
    return [{ node, play, name, path, hosts, isDelegated: delegate !== undefined, before, after }];
  });
}

/** Returns the files that later tasks read through `hostvars`. */
export const sharedFiles = (playbook: Playbook) =>
  readableFiles(playbook).filter(({ name, isDelegated, before, after }) => {
    const reads = ({ node }: { node: TaskNode }) => sharedNamesOf(node, playbook).includes(name);
    return isDelegated === name.startsWith(DELEGATED) && !before.some(reads) && after.some(reads);
  });

const storedWarning = (node: TaskNode, path: string): Finding =>
  findingOn(node, `other hosts need ${path}, so the plan reads it, and stores it in plain text`, 'value_in_plain_text');

export function checkSharedFiles(playbook: Playbook): readonly Finding[] {
  return sharedFiles(playbook).map(({ node, play, name, path }) => {
    for (const task of waitForChecks(name, play, playbook)) insertAfter(node, task);
    insertAfter(node, checkOfReading(`${name}.content`));
    return storedWarning(node, path);
  });
}

/** Turns the result of a `slurp` in a delegated block into a variable of its play, which reads it from `hostvars`. */
export function shareDelegatedFiles(playbook: Playbook): readonly Finding[] {
  const { plan, definitions } = playbook;
  return readableFiles(playbook).flatMap(({ node, play, name, path, hosts, before, after }) => {
    const reads = (other: { node: TaskNode }) => plan.flow.namesOf(other.node.entry).includes(name);
    const block = [...ancestorsOf(node)].find(({ entry }) => entry.delegate_to !== undefined);
    const outside = after.filter(reads).filter((other) => block && !ancestorsOf(other.node).has(block));
    if (outside.length === 0 || outside.some((other) => other.play !== play) || before.some(reads)) return [];
    const isShared = after.some((other) => sharedNamesOf(other.node, playbook).includes(name));
    if (isShared || definitions.some((values) => Object.hasOwn(values, name))) return [];
    const [register, owner] = [`${DELEGATED}${name}`, `hostvars['${hosts[0]}']`];
    Object.assign(node.entry, { register });
    Object.assign(play.loaded.vars, { [name]: `{{ ${owner}.${register} }}` });
    insertAfter(node, checkOfReading(`${register}.content`, owner));
    return storedWarning(node, path);
  });
}
