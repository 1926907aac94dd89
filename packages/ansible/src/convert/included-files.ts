import { posix } from 'node:path';
import { JinjaError } from '../jinja/error.ts';
import { type Dict, isDict, isList } from '../jinja/values.ts';
import { controlOf, loopKeyword } from './loop.ts';
import { conditionsOf, mayResolveTo } from './names.ts';
import { isForOtherSystems, textsOnTargets } from './other-systems.ts';
import { type Entry, readTask } from './read-task.ts';
import type { RoleFolder } from './role-folder.ts';

export const INCLUDES_FILE = /^(include|include_tasks|import_tasks)$/;

/** Stands for any text in a pattern of `mayResolveTo`. */
const ANY = '{{ }}';
const FIRST_FOUND = /^(?:lookup|query|q)\(\s*['"](?:ansible\.builtin\.)?first_found['"],\s*(\w+)\s*(?:,[^()]*)?\)$/;

/** Returns the name of a task file without its extension, as `tasks_from` may give it either way. */
export const entryPointOf = (file: unknown): string => String(file).replace(/\.ya?ml$/, '');

/** Returns patterns for the file names that a value may yield on the target systems. `own` has the task's variables. */
function patternsOf(value: unknown, own: Dict): readonly string[] {
  if (isList(value)) return value.flatMap((item) => patternsOf(item, own));
  if (isDict(value)) return patternsOf(value.files, own);
  if (typeof value !== 'string' || value.includes('{%')) return [ANY];
  const evaluate = (code: string): readonly string[] => {
    const name = FIRST_FOUND.exec(code)?.[1] ?? code;
    const { [name]: definition, ...others } = own;
    return Object.hasOwn(own, name) ? patternsOf(definition, others) : (textsOnTargets(code) ?? [ANY]);
  };
  return value
    .trim()
    .split(/\{\{(.*?)\}\}/s)
    .map((part, index) => (index % 2 === 0 ? [part] : evaluate(part.trim())))
    .reduce((starts, ends) => [...new Set(starts.flatMap((start) => ends.map((end) => start + end)))]);
}

const fileOf = (entry: Entry): string => {
  const { file, _raw_params: name = file } = readTask(entry)?.given ?? {};
  return String(name).trim();
};

/** Returns those `paths` that the file name of an include, or of `include_vars`, may resolve to. */
export function filesNamedBy(entry: Entry, paths: readonly string[]): readonly string[] {
  const keyword = loopKeyword(entry) ?? '';
  const isListed = /^(loop|with_(items|list|first_found))$/.test(keyword);
  const item = isListed && { [String(controlOf(entry).loop_var ?? 'item')]: entry[keyword] };
  const patterns = patternsOf(fileOf(entry), { ...(isDict(entry.vars) && entry.vars), ...item })
    .map((pattern) => entryPointOf(pattern.replace(/^(\.\.?\/|\{\{ \}\}\/((tasks|vars)\/)?)+/, '')))
    .flatMap((pattern) => [pattern, `${ANY}/${pattern}`]);
  return paths.filter((path) => patterns.some((pattern) => mayResolveTo(pattern, entryPointOf(path))));
}

/** Returns the task files that an include in the file `from` may load. */
export function filesIncludedBy(
  entry: Entry,
  from: string,
  { tasks, includeDirectory = 'tasks' }: Pick<RoleFolder, 'tasks' | 'includeDirectory'>,
): readonly string[] {
  const name = fileOf(entry).replace(/^\{\{\s*(role_path\s*\}\}\/tasks|playbook_dir\s*\}\})\//, '');
  const paths = [...tasks.keys()].filter((path) => !path.startsWith('#') && path !== from);
  const places = [posix.dirname(from), includeDirectory, '.'];
  const exact = places.map((place) => posix.join(place, name)).find((path) => paths.includes(path));
  return exact ? [exact] : filesNamedBy(entry, paths).filter((path) => !/^(tasks|handlers)\/main\./.test(path));
}

function isSkippedOnTargets({ when }: Entry): boolean {
  try {
    return conditionsOf(when).some(({ node }) => isForOtherSystems(node));
  } catch (error) {
    if (error instanceof JinjaError) return false;
    throw error;
  }
}

/** Returns the tasks and blocks of a list, including nested ones, unless their condition is false on all targets. */
export const entriesForTargets = (list: unknown): readonly Entry[] =>
  (isList(list) ? list : [])
    .filter(isDict)
    .filter((entry) => !isSkippedOnTargets(entry))
    .flatMap((entry) => [entry, ...[entry.block, entry.rescue, entry.always].flatMap(entriesForTargets)]);

export type TaskFiles = Pick<RoleFolder, 'tasks' | 'includeDirectory' | 'entryPoints'>;

/** Returns the task files that the target systems may run. A plan fails if it reaches another one. */
export function reachableFiles(role: TaskFiles): readonly string[] {
  const all = [...role.tasks.keys()];
  const starts = ['handlers/main', ...['main', ...(role.entryPoints ?? [])].map((name) => `tasks/${name}`)];
  const found = new Set(all.filter((path) => path.startsWith('#') || starts.includes(entryPointOf(path))));
  // Iterating a Set also visits entries that are added during the loop.
  for (const path of found) {
    for (const entry of entriesForTargets(role.tasks.get(path)?.value)) {
      const { module = '', given = {} } = readTask(entry) ?? {};
      // A role can also include its own files through its name.
      const own = all.filter((other) => entryPointOf(other) === `tasks/${entryPointOf(given.tasks_from)}`);
      for (const file of INCLUDES_FILE.test(module) ? filesIncludedBy(entry, path, role) : own) found.add(file);
    }
  }
  return all.filter((path) => found.has(path));
}
