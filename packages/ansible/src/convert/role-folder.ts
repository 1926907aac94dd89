import { readdirSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { isDict } from '../jinja/values.ts';
import { readProjectFile, readYaml, type YamlFile } from './read-yaml.ts';

/** A role of Ansible's on disk. */
export interface RoleFolder {
  readonly folder: string;
  /** Files of tasks and handlers, by their paths from the role. */
  readonly tasks: ReadonlyMap<string, YamlFile>;
  readonly defaults: Readonly<Record<string, unknown>>;
  /** `vars/main.yml` */
  readonly vars: Readonly<Record<string, unknown>>;
  /** Other files in `vars/`, by their paths from there. */
  readonly variables: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  readonly hasTemplates: boolean;
  readonly hasFiles: boolean;
  /** Names of roles that `meta/main.yml` wants before this one. */
  readonly dependencies: readonly string[];
}

const isYaml = (name: string): boolean => /\.ya?ml$/.test(name);

/** Paths of all files in a folder; none where there is no such folder. */
export const filesBelow = (folder: string): readonly string[] =>
  statSync(folder, { throwIfNoEntry: false })?.isDirectory() === true
    ? readdirSync(folder, { recursive: true, encoding: 'utf8' })
        .filter((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.isFile() === true)
        .sort()
    : [];

const isRead = (name: string): boolean => isYaml(name) || !name.includes('.');

function filesIn(role: string, part: string, isWanted = isRead): ReadonlyMap<string, YamlFile> {
  const names = filesBelow(join(role, part)).filter(isWanted);
  return new Map(
    names.map((name) => {
      const path = posix.join(part, name);
      const text = readProjectFile(join(role, path));
      return [path, readYaml(text, join(role, path))];
    }),
  );
}

const dictIn = (file: YamlFile | undefined): Readonly<Record<string, unknown>> =>
  isDict(file?.value) ? file.value : {};

/** All variables of `main.yml`, or of the files in a folder `main`. */
function mainOf(files: ReadonlyMap<string, YamlFile>, part: string): Readonly<Record<string, unknown>> {
  const isMain = (name: string) => new RegExp(`^${part}/main(\\.ya?ml|/.*)?$`).test(name);
  return Object.assign({}, ...[...files].filter(([name]) => isMain(name)).map(([, file]) => dictIn(file)));
}

/** @throws UnreadableFile */
export function readRole(folder: string): RoleFolder {
  const [defaults, vars] = [filesIn(folder, 'defaults'), filesIn(folder, 'vars')];
  const others = [...vars].filter(([name]) => !/^vars\/main(\.ya?ml|\/.*)?$/.test(name));
  const meta = [...filesIn(folder, 'meta', (name) => /^main\.ya?ml$/.test(name)).values()].map(dictIn)[0]?.dependencies;
  const named = (Array.isArray(meta) ? meta : []).map((one) => (isDict(one) ? (one.role ?? one.name) : one));
  return {
    folder,
    tasks: new Map([...filesIn(folder, 'tasks'), ...filesIn(folder, 'handlers')]),
    defaults: mainOf(defaults, 'defaults'),
    vars: mainOf(vars, 'vars'),
    variables: Object.fromEntries(others.map(([name, file]) => [name.slice('vars/'.length), dictIn(file)])),
    hasTemplates: filesBelow(join(folder, 'templates')).length > 0,
    hasFiles: filesBelow(join(folder, 'files')).length > 0,
    dependencies: named.filter((name) => typeof name === 'string'),
  };
}
