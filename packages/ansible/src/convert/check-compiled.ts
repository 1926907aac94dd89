import { isDeepStrictEqual } from 'node:util';
import type { Dict } from '../jinja/values.ts';
import { isNo, isYes, tagsOf } from './keywords.ts';
import type { CompiledTask, LoadedPlay } from './load-project.ts';
import { isForOtherSystems } from './other-systems.ts';
import { plainName } from './read-task.ts';
import { parsedConditions, type TaskNode } from './task-graph.ts';

/** The inherited keywords that load-project.py reports, apart from `when` and `tags`. */
const FLAGS = ['become', 'check_mode', 'ignore_errors', 'no_log', 'run_once'];
const VALUES = ['become_user', 'delegate_to', 'remote_user', 'throttle'];

const isStatic = ({ task }: TaskNode): boolean =>
  task === undefined || /^(import_tasks|import_role|include)$/.test(task.module);

/** Reduces a task to what both sides can be compared by. */
function summaryOf(name: unknown, module: string, keywords: Dict): Dict {
  const conditions = parsedConditions(keywords.when);
  const flag = (value: unknown) => (isYes(value) ? true : isNo(value ?? false) ? false : value);
  return {
    name: String(name ?? ''),
    module: plainName(module),
    when: [
      ...new Set(conditions.map(({ text }) => text.replace(/^(True|False)$/, (word) => word.toLowerCase()))),
    ].sort(),
    tags: [...new Set(tagsOf(keywords.tags))].sort(),
    ...Object.fromEntries(FLAGS.map((keyword) => [keyword, flag(keywords[keyword])])),
    ...Object.fromEntries(VALUES.map((keyword) => [keyword, String(keywords[keyword] || '')])),
  };
}

/** Lists the tasks that Ansible knows before the play starts, each with the keywords that we let it inherit. */
function ourTasks(
  node: TaskNode,
  outer: Dict,
  path: readonly TaskNode[] = [],
): readonly { node: TaskNode; summary: Dict }[] {
  const own = Object.entries({ ...node.entry, ...node.task?.keywords }).filter(([, value]) => value !== null);
  const join = (keyword: string) => [outer[keyword] ?? [], node.entry[keyword] ?? []].flat();
  const keywords = { ...outer, ...Object.fromEntries(own), when: join('when'), tags: join('tags') };
  if (path.includes(node)) return [];
  if (isStatic(node)) return node.children.flatMap((child) => ourTasks(child, keywords, [...path, node]));
  return [{ node, summary: summaryOf(node.entry.name, node.task?.module ?? '', keywords) }];
}

const isForTargets = ({ keywords }: CompiledTask): boolean =>
  !parsedConditions(keywords.when).some(({ node }) => isForOtherSystems(node));

function difference(ours: Dict | undefined, theirs: Dict | undefined): string {
  const title = (task: Dict | undefined) => (task === undefined ? 'nothing' : `"${task.name || task.module}"`);
  if (ours === undefined || theirs === undefined || ours.name !== theirs.name || ours.module !== theirs.module)
    return `Ansible runs ${title(theirs)} where Rolecall would run ${title(ours)}`;
  const keyword = Object.keys(ours).find((name) => !isDeepStrictEqual(ours[name], theirs[name])) ?? '';
  return `Ansible gives ${title(ours)} \`${keyword}: ${JSON.stringify(theirs[keyword])}\`, but Rolecall would give it ${JSON.stringify(ours[keyword])}`;
}

/**
 * Compares our view of a play with the tasks that Ansible has compiled: their order across sections, roles,
 * dependencies and imports, and their inherited keywords. Returns the first difference.
 */
export function differenceFromCompiled(
  root: TaskNode,
  { compiled, tags }: LoadedPlay,
  defaults: Dict,
): string | undefined {
  const isForUs = ({ summary }: { summary: Dict }) =>
    !parsedConditions(summary.when).some(({ node }) => isForOtherSystems(node));
  const ours = ourTasks(root, { ...defaults, tags })
    .filter(({ node }) => !node.isHandler)
    .filter(isForUs);
  const imports = (node: TaskNode): readonly TaskNode[] =>
    isStatic(node) ? [node, ...node.children.flatMap(imports)] : [];
  // The conversion leaves these, or lets the plan choose the file. The old `include` may be static or dynamic.
  const isOpen = ({ task, children }: TaskNode) =>
    task !== undefined &&
    (children.length === 0 || task.module === 'include' || JSON.stringify(task.given).includes('{{'));
  const open = imports(root).filter(isOpen);
  const names = open.map(({ task }) => String(task?.given.file ?? task?.given._raw_params ?? task?.given.name));
  const isInside = (node: TaskNode): boolean =>
    node.parents.some((parent) => open.includes(parent) || (isStatic(parent) && isInside(parent)));
  const expected = compiled.filter(
    (task) =>
      isForTargets(task) && plainName(task.module) !== 'include' && !task.imports.some((name) => names.includes(name)),
  );
  const theirs = expected.map(({ name, module, keywords }) => summaryOf(name, module, keywords));
  const own = ours.filter(({ node }) => !isInside(node)).map(({ summary }) => summary);
  const index = [...theirs, undefined].findIndex((summary, i) => !isDeepStrictEqual(summary, own[i]));
  return index === -1 ? undefined : difference(own[index], theirs[index]);
}
