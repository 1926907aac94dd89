import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { filterOf, foreignFilterOf, hasFilter, missingFiltersIn } from '../jinja/index.ts';
import { inTexts, lookupsIn, nodesIn } from '../jinja/names.ts';
import { isForeignLookup } from '../lookups.ts';
import { Code } from './code.ts';
import type { PluginPlaces } from './direct/answer-calls.ts';
import { key, literal } from './expression.ts';
import type { LoadedProject } from './load-project.ts';
import { NO_OP_MODULES } from './module-categories.ts';
import type { ProjectTasks } from './plan-host-tasks.ts';
import type { ProjectRole } from './project-roles.ts';
import type { ReadPlay } from './read-play.ts';
import type { Finding } from './report.ts';
import { filesBelow } from './role-folder.ts';
import { conditionsIn, inTemplatesOf, type TaskNode } from './task-graph.ts';

type Find = (parsed: unknown) => readonly string[];

/** Applies `find` to all the Jinja that a task evaluates, directly or through a variable. */
function inTask(node: TaskNode, { plan, definitions }: ProjectTasks, find: Find): readonly string[] {
  const { name: _, ...keywords } = node.task?.keywords ?? { vars: node.entry.vars };
  const values = plan.flow.namesOf(node.entry).flatMap((name) => definitions.map((own) => own[name]));
  return [
    ...inTexts([node.task?.given, keywords, values], find),
    ...find(conditionsIn(node).map((condition) => condition.node)),
    ...inTemplatesOf(node, find),
  ];
}

/** Returns the filters that an imported site must define, each with the first task that needs it. */
export function missingFilters(tasks: ProjectTasks, roleOf: (node: TaskNode) => string): ReadonlyMap<string, Finding> {
  const found = new Map<string, Finding>();
  if (tasks.plan.isExact) return found;
  for (const node of tasks.graph.nodes.filter(({ task }) => !NO_OP_MODULES.includes(task?.module ?? ''))) {
    for (const filter of inTask(node, tasks, missingFiltersIn).filter((name) => !found.has(name)))
      found.set(filter, {
        role: roleOf(node),
        at: node.at,
        what: `the filter ${filter} is not available: write it in filters.ts`,
      });
  }
  return found;
}

/** Like `inTask`, but also covers the keywords that judge a task's result. */
function anywhereIn(node: TaskNode, tasks: ProjectTasks, find: Find): readonly string[] {
  const { name: _, block: __, ...entry } = node.entry;
  const results = ['changed_when', 'failed_when', 'until'].flatMap((keyword) => entry[keyword] ?? []);
  return [...inTexts([entry, results.map((condition) => `{{ ${condition} }}`)], find), ...inTask(node, tasks, find)];
}

/** Matches the keys of the dictionary that a plugin's `filters` method returns, as `'name': …` or `dict(name=…)`. */
const DEFINED_FILTER = /['"](\w+)['"]\s*:|[(,]\s*(\w+)\s*=/g;

function filtersDefinedIn(path: string): readonly string[] {
  const [, method = ''] = /def filters\(.*\n((?:[ \t].*\n?|\r?\n)*)/.exec(readFileSync(path, 'utf8')) ?? [];
  return [...method.matchAll(DEFINED_FILTER)].map(([, quoted, bare]) => quoted ?? bare ?? '');
}

/** Ansible prefers a project's filter to a built-in one of the same name, whereas we would run the built-in one. */
export function shadowedFilters(
  tasks: ProjectTasks,
  project: LoadedProject,
  folder: string,
  roles: readonly ProjectRole[],
): readonly Finding[] {
  const owners = [...project.plays.map(({ directory }) => directory), ...roles.map((role) => role.folder.folder)];
  const configured = project.settings.find(({ name }) => name === 'DEFAULT_FILTER_PLUGIN_PATH')?.value ?? [];
  const directories = [...owners.map((owner) => join(owner, 'filter_plugins')), ...[configured].flat().map(String)];
  const paths = [...new Set(directories.map((directory) => resolve(folder, directory)))]
    .flatMap((directory) => filesBelow(directory).map((file) => join(directory, file)))
    .filter((path) => path.endsWith('.py'));
  const applied: Find = (parsed) => nodesIn(parsed).flatMap((node) => filterOf(node)?.[0] ?? []);
  const isUsed = (name: string) => tasks.graph.nodes.some((node) => anywhereIn(node, tasks, applied).includes(name));
  return paths.flatMap((path) =>
    filtersDefinedIn(path)
      .filter((name) => hasFilter(name) && isUsed(name))
      .map((name) => ({
        role: 'site',
        at: relative(folder, path),
        what: `the filter ${name} has the name of a built-in one: rename it, or delete it to use the built-in one`,
      })),
  );
}

const foreignIn: Find = (parsed) =>
  nodesIn(parsed).flatMap((node) => {
    const [call] = 'is' in node && node.is === 'call' ? lookupsIn(node) : [];
    if (call !== node) return foreignFilterOf(node) ?? [];
    const [type] = call.args.positional;
    return type?.is === 'literal' && !isForeignLookup(type.value) ? [] : ['lookup'];
  });

/** Returns undefined unless a playbook that runs directly may use a filter or lookup that only Ansible has. */
export function pluginPlaces(
  tasks: ProjectTasks,
  project: string,
  plays: readonly { readonly name: string; readonly play: ReadPlay }[],
  roles: readonly ProjectRole[],
): PluginPlaces | undefined {
  const isNeeded = (node: TaskNode) => anywhereIn(node, tasks, foreignIn).length > 0;
  if (!tasks.plan.isExact || !tasks.graph.nodes.some(isNeeded)) return undefined;
  const owners = [
    ...plays.map(({ name, play }) => [name, { playbook: resolve(project, play.loaded.directory) }]),
    ...roles.flatMap(({ name, ansibleName, folder, directory }) =>
      [ansibleName, name].map((key) => [key, { playbook: resolve(project, directory), role: resolve(folder.folder) }]),
    ),
  ];
  return { project: resolve(project), owners: Object.fromEntries(owners) };
}

export function writeFilters(into: string, filters: ReadonlyMap<string, Finding>): void {
  const code = new Code();
  code.line("import { type Filters, todo } from '@rolecall/ansible';");
  code.line('');
  code.line('/** Each is a function of the value, the positional arguments and the named arguments. */');
  const entries = () => {
    for (const [name, { role, at }] of filters)
      code.line(`${key(name)}: todo(${literal(`${role} ${at}: the filter ${name}`)}),`);
  };
  code.block('export const filters: Filters = {', entries, '};');
  writeFileSync(join(into, 'filters.ts'), code.text());
}
