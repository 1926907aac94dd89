import { namesInTexts } from '../jinja/names.ts';
import { isDict, isList } from '../jinja/values.ts';
import type { Usage } from './context.ts';
import { entryPointOf, reachableFiles, type TaskFiles } from './included-files.ts';
import { isNo, type Level, tagsOf } from './keywords.ts';
import { loopKeyword } from './loop.ts';
import { isReadOnlyCommand } from './module-categories.ts';
import { type Entry, readTask, type Task } from './read-task.ts';

/** Yields every task and block in a list, including those nested in blocks. */
export function* entriesIn(items: unknown): Generator<Entry> {
  for (const item of isList(items) ? items : []) {
    if (!isDict(item)) continue;
    yield item;
    for (const part of [item.block, item.rescue, item.always]) yield* entriesIn(part);
  }
}

/** Returns the tasks, blocks and handlers of a role, without the files that the target systems cannot reach. */
export const entriesOf = (role: TaskFiles): readonly Entry[] =>
  reachableFiles(role).flatMap((path) => [...entriesIn(role.tasks.get(path)?.value)]);

export const isRoleInclude = (task: Task | undefined): task is Task =>
  /^(include|import)_role$/.test(task?.module ?? '');
const isInclude = (entry: Entry): boolean => /^(include|import)(_role|_tasks)?$/.test(readTask(entry)?.module ?? '');

/**
 * @param entries all tasks, blocks and handlers
 * @param containers all plays and role entries
 */
export function usageOf(entries: readonly Entry[], containers: readonly Entry[] = []): Usage {
  const all = entries.flatMap((entry) => readTask(entry) ?? []);
  const tasks = all.filter(({ isLocal }) => !isLocal);
  const reads = readsIn(entries);
  const registered = registeredIn(tasks, reads);
  const facts = new Set(tasks.flatMap(({ module, given }) => (module === 'set_fact' ? Object.keys(given) : [])));
  for (const { isLocal, keywords } of all) if (isLocal) facts.add(String(keywords.register));
  const entryPoints = new Map<string, Set<string>>();
  for (const { given } of tasks.filter(isRoleInclude)) {
    const [role, file] = [String(given.name ?? given.role), given.tasks_from];
    if (file !== undefined) entryPoints.set(role, new Set([...(entryPoints.get(role) ?? []), entryPointOf(file)]));
  }
  return {
    registered,
    reads,
    registeredBy: (name) => tasks.filter(({ keywords }) => keywords.register === name),
    isAssigned: (name) => facts.has(name),
    isSetInside: (name, entry, level) =>
      entriesInside(entry, level, [...entries, ...containers]).some(
        (other) => other !== entry && isDict(other.vars) && Object.hasOwn(other.vars, name),
      ),
    entryPoints,
    surroundingsOf: surroundingsIn([...entries, ...containers], containers),
  };
}

/** If an entry reaches into other files, anything in the project may be inside it. */
function entriesInside(entry: Entry, level: Level, all: readonly Entry[]): readonly Entry[] {
  if (level === 'task') return [];
  const nested = [...entriesIn([{ block: entry.block, always: entry.always }])];
  return level === 'block' && !nested.some(isInclude) ? nested : all;
}

/** The difference to report if `Usage.isSetInside` is true for a variable of an inherited condition. */
export const SET_INSIDE = 'if this condition is false here, the variables of the tasks inside cannot make it true';

function surroundingsIn(all: readonly Entry[], containers: readonly Entry[]): Usage['surroundingsOf'] {
  const isAlways = (entry: Entry) => tagsOf(entry.tags).includes('always');
  const inside = (entry: Entry, level: Level) => entriesInside(entry, level, all);
  const around = (entry: Entry): readonly Entry[] =>
    all.filter((other) => containers.includes(other) || isInclude(other) || [...entriesIn([other])].includes(entry));
  return (entry, level) => ({
    entry,
    level,
    // An include that is skipped never loads its tasks, whatever their tags are.
    mayRunAlways: () => [...(level === 'include' ? [] : inside(entry, level)), ...around(entry)].some(isAlways),
    mayLeaveCheckMode: () =>
      inside(entry, level).some((other) => other.check_mode !== undefined && isNo(other.check_mode)) ||
      inside(entry, level).some((other) => readTask(other)?.module === 'set_fact'),
  });
}

/** Variables that modules set without `register`. */
const LISTS: Readonly<Record<string, string>> = { service_facts: 'services', package_facts: 'packages' };

function registeredIn(tasks: readonly Task[], reads: ReadonlySet<string>): ReadonlySet<string> {
  const names = new Set<string>();
  for (const { module, keywords } of tasks) {
    for (const name of [keywords.register, LISTS[module]]) if (typeof name === 'string') names.add(name);
  }
  for (const { given } of tasks.filter(({ module }) => module === 'set_fact')) {
    for (const [name, value] of Object.entries(given)) {
      if (namesInTexts(value).some((variable) => names.has(variable) && !reads.has(variable))) names.add(name);
    }
  }
  return names;
}

function readsIn(entries: readonly Entry[]): ReadonlySet<string> {
  const values = entries
    .filter((entry) => readTask(entry)?.module !== 'debug')
    .map(({ when, block, rescue, always, ...rest }) => rest);
  const used = new Set(values.flatMap(namesInTexts));
  const serialized = JSON.stringify(values);
  // The host can test for a file's existence in a guard, but attributes such as its size may be used in a value.
  const usesStatAttributes = ({ module, keywords }: Task): boolean =>
    module === 'stat' && new RegExp(`\\b${keywords.register}\\.stat\\.(size|mode|pw_name|gr_name)\\b`).test(serialized);
  const probes = entries.filter((entry) => {
    const task = readTask(entry);
    return (
      task !== undefined &&
      !task.isLocal &&
      loopKeyword(entry) === undefined &&
      (isReadOnlyCommand(task) || usesStatAttributes(task))
    );
  });
  // Each name has one answer, so tasks that share a name would get each other's output.
  const isUnique = (name: string) => entries.filter(({ register }) => register === name).length === 1;
  return new Set(probes.map(({ register }) => String(register)).filter((name) => used.has(name) && isUnique(name)));
}
