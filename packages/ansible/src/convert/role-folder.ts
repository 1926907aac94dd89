import { readdirSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { isDict } from '../jinja/values.ts';
import { modules } from '../modules/index.ts';
import { type Comments, commentsByKey, commentsOfFiles } from './comments.ts';
import { readProjectFile, readYaml, UnreadableFile, type YamlFile } from './read-yaml.ts';

/** An Ansible role on disk. */
export interface RoleFolder {
  readonly folder: string;
  /** Task and handler files, by path relative to the role. */
  readonly tasks: ReadonlyMap<string, YamlFile>;
  /** The task files that `tasks_from` selects anywhere in the project, without their extension. */
  readonly entryPoints?: Set<string>;
  /** The directory that included files are looked up in. Default: `tasks`. */
  readonly includeDirectory?: string;
  /** The directory that holds `templates/` and `files/`. Default: `folder`. */
  readonly assets?: string;
  /** The keys of `tasks` that are relative to the playbook's directory, and the `src` values that were found there. */
  readonly playbookTasks?: ReadonlySet<string>;
  readonly playbookSources?: ReadonlySet<string>;
  readonly defaults: Readonly<Record<string, unknown>>;
  /** `vars/main.yml` */
  readonly vars: Readonly<Record<string, unknown>>;
  /** The other files in `vars/` by relative path, and those in `defaults/` with that prefix. */
  readonly variables: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  readonly comments?: Readonly<Record<'defaults' | 'vars' | 'variables', Comments>>;
  readonly hasTemplates: boolean;
  readonly hasFiles: boolean;
  /** The action plugins that the role or project brings, and its modules that replace built-in ones. */
  readonly ownModules: readonly string[];
  /** `meta/main.yml` */
  readonly meta?: YamlFile | undefined;
}

export const PLAYBOOK_DIR = /^\{\{\s*playbook_dir\s*\}\}\//;

const isYaml = (name: string): boolean => /\.ya?ml$/.test(name);

/** Lists the files in a directory recursively. Returns an empty array if the directory doesn't exist. */
export const filesBelow = (folder: string): readonly string[] =>
  statSync(folder, { throwIfNoEntry: false })?.isDirectory() === true
    ? readdirSync(folder, { recursive: true, encoding: 'utf8' })
        .filter((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.isFile() === true)
        .sort()
    : [];

const isYamlOrExtensionless = (name: string): boolean =>
  isYaml(name) || name.endsWith('.json') || !/\.|(^|\/)(README|LICENSE)$/.test(name);

export function filesIn(role: string, part: string, filter = isYamlOrExtensionless): ReadonlyMap<string, YamlFile> {
  const names = filesBelow(join(role, part)).filter(filter);
  return new Map(
    names.map((name) => {
      const path = posix.join(part, name);
      const text = readProjectFile(join(role, path));
      if (/^(defaults|vars)$/.test(part) && text.startsWith('$ANSIBLE_VAULT'))
        return [path, { ...readYaml('{}', path), isEncrypted: true }];
      return [path, readYaml(text, join(role, path))];
    }),
  );
}

export const dictIn = (file: YamlFile | undefined): Readonly<Record<string, unknown>> =>
  isDict(file?.value) ? file.value : {};

/** Returns `main.yml`, or the files in a `main` directory. */
function mainParts(files: ReadonlyMap<string, YamlFile>, part: string): readonly YamlFile[] {
  const isMain = (name: string) => new RegExp(`^${part}/main(\\.ya?ml|\\.json|/.*)?$`).test(name);
  return [...files].filter(([name]) => isMain(name)).map(([, file]) => file);
}

const mainOf = (files: ReadonlyMap<string, YamlFile>, part: string): Readonly<Record<string, unknown>> =>
  Object.assign({}, ...mainParts(files, part).map(dictIn));

const commentsOnVariables = (files: ReadonlyMap<string, YamlFile>) => ({
  defaults: commentsOfFiles(mainParts(files, 'defaults')),
  vars: commentsOfFiles(mainParts(files, 'vars')),
  variables: commentsByKey([...files].map(([name, file]) => [name.replace(/^vars\//, ''), commentsOfFiles([file])])),
});

export const variableFilesIn = (role: string): ReadonlyMap<string, YamlFile> =>
  new Map([...filesIn(role, 'defaults'), ...filesIn(role, 'vars')]);

export function variablesIn(files: ReadonlyMap<string, YamlFile>): Pick<RoleFolder, 'defaults' | 'vars' | 'variables'> {
  const others = [...files].filter(([name]) => /^(vars|defaults)\/(?!main(\.ya?ml|\/.*)?$)/.test(name));
  return {
    defaults: mainOf(files, 'defaults'),
    vars: mainOf(files, 'vars'),
    variables: Object.fromEntries(others.map(([name, file]) => [name.replace(/^vars\//, ''), dictIn(file)])),
  };
}

const namesBelow = (folder: string): readonly string[] => filesBelow(folder).map((file) => posix.parse(file).name);

/** A module in `library/` is packed like any other, unless we would mistake it for the built-in one of its name. */
export const ownModulesIn = (folder: string): readonly string[] => [
  ...namesBelow(join(folder, 'action_plugins')),
  ...namesBelow(join(folder, 'library')).filter((name) => Object.hasOwn(modules, name)),
];

/** Returns true if a file name leads through `playbook_dir` to a file that the role has not been given. */
export const lacksPlaybookFile = (role: RoleFolder, name: string): boolean =>
  /playbook_dir/.test(name) &&
  !role.playbookTasks?.has(posix.normalize(name.trim().replace(PLAYBOOK_DIR, ''))) &&
  !role.playbookSources?.has(name);

/**
 * @param decryptsLater omits encrypted files of variables, instead of rejecting them
 * @throws UnreadableFile
 */
export function readRole(folder: string, decryptsLater = false): RoleFolder {
  const files = variableFilesIn(folder);
  const [encrypted] = [...files].find(([, file]) => file.isEncrypted) ?? [];
  if (encrypted !== undefined && !decryptsLater)
    throw new UnreadableFile(
      `${join(folder, encrypted)} is encrypted: import the role with its playbook and vault password`,
    );
  const [meta] = filesIn(folder, 'meta', (name) => /^main(\.ya?ml)?$/.test(name)).values();
  return {
    folder,
    tasks: new Map([...filesIn(folder, 'tasks'), ...filesIn(folder, 'handlers')]),
    ...variablesIn(files),
    comments: commentsOnVariables(files),
    hasTemplates: filesBelow(join(folder, 'templates')).length > 0,
    hasFiles: filesBelow(join(folder, 'files')).length > 0,
    ownModules: ownModulesIn(folder),
    meta,
  };
}

/** Returns the relative path of an empty directory below `path`, if there is one. */
export function emptyDirectoryIn(path: string): string | undefined {
  const isDirectory = (other: string) => statSync(other, { throwIfNoEntry: false })?.isDirectory() === true;
  const names = isDirectory(path) ? readdirSync(path, { recursive: true, encoding: 'utf8' }) : [];
  return names.find((name) => isDirectory(join(path, name)) && readdirSync(join(path, name)).length === 0);
}
