import { cpSync, existsSync, globSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { isDict, isList } from '../jinja/values.ts';
import { variableFileName } from '../variable-files.ts';
import type { LoadedPlay } from './load-project.ts';
import { type Entry, readTask } from './read-task.ts';
import { readProjectFile, readYaml, UnreadableFile, type YamlFile } from './read-yaml.ts';
import { dictIn, filesBelow, ownModulesIn, type RoleFolder } from './role-folder.ts';
import { sourceName } from './role-writer.ts';
import { entriesIn, entriesOf } from './usage.ts';

export const SECTIONS = ['pre_tasks', 'tasks', 'post_tasks'] as const;

/** A play's YAML, next to what Ansible has resolved. */
export interface ReadPlay {
  readonly loaded: LoadedPlay;
  readonly entry: Entry;
  readonly file: YamlFile;
  /** The playbook, relative to the project. */
  readonly path: string;
  readonly at: string;
  /** The play's sections as `#tasks` and so on, and the files that they include, by path relative to the project. */
  readonly tasks: ReadonlyMap<string, YamlFile>;
}

const readFile = (path: string): YamlFile => readYaml(readProjectFile(path), path);
const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

/** Returns the paths below `directory` that a name could resolve to, whatever the values of its variables are. */
function matches(name: string, directory: string): readonly string[] {
  const pattern = name.trim().replace(/^\{\{\s*playbook_dir\s*\}\}\//, '');
  if (!pattern.includes('{{')) return [resolve(directory, pattern)].filter(existsSync);
  return globSync(pattern.replace(/\{\{.*?\}\}/g, '*'), { cwd: directory }).map((path) => resolve(directory, path));
}

/** @throws UnreadableFile */
export function readPlay(loaded: LoadedPlay, project: string): ReadPlay {
  const file = readFile(loaded.file);
  // Ansible counts from an anchor or a brace, and `lineOf` from the first key.
  const entry = (isList(file.value) ? file.value : [])
    .filter(isDict)
    .find((play) => (file.lineOf(play) ?? 0) >= loaded.line);
  const path = relative(project, loaded.file);
  if (entry?.hosts === undefined)
    throw new UnreadableFile(`${path}:${loaded.line}: cannot find the play that Ansible loads from here`);
  const tasks = new Map([...SECTIONS, 'handlers'].map((part) => [`#${part}`, { ...file, value: entry[part] }]));
  // Iterating a Map also visits entries that are added during the loop.
  for (const [from, { value }] of tasks) {
    const directories = [loaded.directory, ...(from.startsWith('#') ? [] : [dirname(join(project, from))])];
    for (const { module, given } of [...entriesIn(value)].flatMap((item) => readTask(item) ?? [])) {
      if (!/^(include|include_tasks|import_tasks)$/.test(module)) continue;
      const found = directories.flatMap((directory) => matches(String(given.file ?? given._raw_params), directory));
      for (const included of found.filter(
        (other) => isFile(other) && /\.ya?ml$/.test(other) && other !== loaded.file,
      )) {
        if (!tasks.has(relative(project, included))) tasks.set(relative(project, included), readFile(included));
      }
    }
  }
  // `user` is the old name of `remote_user`.
  const { user, ...others } = entry;
  const renamed = user === undefined ? entry : { remote_user: user, ...others };
  const lineOf: YamlFile['lineOf'] = (value, key) => file.lineOf(value === renamed ? entry : value, key);
  return { loaded, entry: renamed, file: { ...file, lineOf }, path, at: `${path}:${loaded.line}`, tasks };
}

/** Copies the templates and files that a play uses to `into`, and returns that directory in the form of a role. */
export function playFolder(play: ReadPlay, project: string, into: string): RoleFolder {
  const [{ directory }, { tasks }] = [play.loaded, play];
  const used = entriesOf({ tasks }).flatMap((entry) => readTask(entry) ?? []);
  for (const [module, folder] of [
    ['template', 'templates'],
    ['copy', 'files'],
  ] as const) {
    const sources = used
      .filter((task) => task.module === module && !task.given.remote_src)
      .flatMap(({ given }) => (typeof given.src === 'string' ? [given.src] : []));
    const readsFiles = /lookup\(|query\(|with_file|with_first_found/.test(JSON.stringify(used));
    const copy = (from: string, to: string) =>
      cpSync(from, join(into, folder, to), { recursive: true, dereference: true });
    // Files next to the playbook come first, because those in `folder` take precedence.
    for (const source of sources.filter((name) => !/^(\{\{(?!\s*playbook_dir)|\/|\.\/?$)/.test(name))) {
      for (const path of matches(source, directory)) {
        const name = sourceName(folder, relative(directory, path));
        copy(path, /^(templates|files)\//.test(name) ? `../${name}` : name);
      }
    }
    if ((sources.length > 0 || readsFiles) && existsSync(join(directory, folder))) copy(join(directory, folder), '');
  }
  return {
    folder: into,
    tasks,
    includeDirectory: relative(project, directory) || '.',
    defaults: {},
    vars: {},
    variables: includedVariables(play),
    hasTemplates: filesBelow(join(into, 'templates')).length > 0,
    hasFiles: filesBelow(join(into, 'files')).length > 0,
    ownModules: ownModulesIn(directory),
  };
}

const loadedVariables = new WeakMap<ReadPlay, readonly Entry[]>();

/** Returns the variables that a play's sections load from files with fixed names, and without a condition. */
export function alwaysIncluded(play: ReadPlay): readonly Entry[] {
  const filesOf = (entry: Entry): readonly Entry[] => {
    const { module, given = {} } = readTask(entry) ?? {};
    if (module !== 'include_vars' || (entry.when ?? given.name) !== undefined) return [];
    const [files, names] = [includedVariables(play), [given.file ?? given._raw_params, entry.loop ?? entry.with_items]];
    return names
      .flat()
      .map((name) => files[variableFileName(String(name))])
      .filter(isDict);
  };
  if (!loadedVariables.has(play))
    loadedVariables.set(
      play,
      SECTIONS.flatMap((section) => play.entry[section])
        .filter(isDict)
        .flatMap(filesOf),
    );
  return loadedVariables.get(play) ?? [];
}

/** Returns the files that a play's own `include_vars` may load, by name. */
export function includedVariables({ loaded: { directory }, tasks }: ReadPlay): RoleFolder['variables'] {
  const variables = entriesOf({ tasks })
    .flatMap((entry) => readTask(entry) ?? [])
    .filter(({ module }) => module === 'include_vars')
    .flatMap(({ given }) =>
      [directory, join(directory, 'vars')].flatMap((place) => matches(String(given.file ?? given._raw_params), place)),
    )
    .filter(
      (path) => isFile(path) && /\.(ya?ml|json)$/.test(path) && !readProjectFile(path).startsWith('$ANSIBLE_VAULT'),
    )
    .map((path) => [relative(directory, path).replace(/^.*vars\//, ''), dictIn(readFile(path))]);
  return Object.fromEntries(variables);
}
