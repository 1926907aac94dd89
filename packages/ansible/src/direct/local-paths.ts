import { RoleError } from '@rolecall/roles';
import type { TaskSpec } from '../host-task/spec.ts';
import type { Item } from '../items.ts';
import { inTexts, lookupsIn, namesIn } from '../jinja/names.ts';
import type { Dict } from '../jinja/values.ts';

export function namesOutsideLookups(parsed: unknown): readonly string[] {
  const names = [...namesIn(parsed)];
  for (const name of namesIn(lookupsIn(parsed))) names.splice(names.indexOf(name), 1);
  return names;
}

/** Returns the values of an item that take effect on the host. The name of a source that the plan has read does not. */
function effectOf({ kind, key, params }: Item): unknown {
  if (kind !== 'ansible.task') return [kind === 'command' ? '' : key, params];
  const { calls = [], module } = (params.task ?? {}) as Partial<TaskSpec>;
  return calls.map(({ args, variables, environment, file, directory }) => {
    const { src: _, ...others } = args as Dict;
    const own = module === 'script' ? String(others._raw_params ?? others.cmd).replace(/^\S+/, '') : others;
    const effects: unknown[] = [(file ?? directory) === undefined ? args : own, environment, file];
    const names = new Set(inTexts(effects, namesOutsideLookups));
    // Iterating a Set also visits entries that are added during the loop.
    for (const name of names) for (const other of inTexts(variables[name], namesOutsideLookups)) names.add(other);
    return [effects, [...names].map((name) => variables[name])];
  });
}

/**
 * `playbook_dir`, `inventory_dir` and `role_path` are placeholders, which only serve to find the project's files.
 * @throws RoleError if one would reach a host
 */
export function rejectLocalPaths(items: readonly Item[], roles: readonly string[], readsPaths: boolean): void {
  const names = roles.map((name) => `|roles/${name.replace(/\W/g, '\\$&')}`).join('');
  const start = readsPaths ? '' : '(?:[^\\w.}]|\\\\[nt]|\\s-\\w)';
  const placeholder = new RegExp(`${start}/(playbook${names})(?![\\w.-])`);
  const item = items.find((each) => placeholder.test(JSON.stringify(effectOf(each))));
  if (item === undefined) return;
  const message = '`playbook_dir`, `inventory_dir` and `role_path` can only name files that are read from the project';
  throw new RoleError('bad_params', message, { at: item.at });
}
