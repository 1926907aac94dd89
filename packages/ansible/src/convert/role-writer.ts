import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { Code, withoutComments } from './code.ts';
import type { Context, Difference, Outcome, Usage } from './context.ts';
import { type Locals, literal, writeData } from './expression.ts';
import { reachableFiles } from './included-files.ts';
import { mayResolveTo } from './names.ts';
import { type Entry, readTask } from './read-task.ts';
import { hasVault, type YamlFile } from './read-yaml.ts';
import { emptyDirectoryIn, filesBelow, lacksPlaybookFile, type RoleFolder } from './role-folder.ts';
import { functionName, uniqueName, variableOf } from './role-names.ts';
import { entriesOf, usageOf } from './usage.ts';
import { TaskWriter } from './write-tasks.ts';

/** A role or play converted to one TypeScript file, with the outcome of each task. */
export interface ConvertedRole {
  readonly name: string;
  /** The exported identifier. */
  readonly variable: string;
  readonly code: string;
  readonly outcomes: readonly Outcome[];
  readonly differences: readonly Difference[];
  /** The topics that its tasks notify, and those that its handlers respond to. */
  readonly notifications: readonly { readonly at: string; readonly topic: string }[];
  readonly topics: readonly string[];
}

export interface RoleOptions {
  /** Returns the reason why the original Ansible module can't be packed for a task with no equivalent resource. */
  readonly packingError?: (name: string) => string | undefined;
  /** Returns the Rolecall name of another role, or undefined if it is not part of the same conversion. */
  readonly roleNamed?: (name: string) => string | undefined;
  /** The reason why each unusable template can't be used, by name. */
  readonly differing?: ReadonlyMap<string, string>;
  /** Default: that of the role's own tasks. */
  readonly usage?: Usage;
  readonly entryVars?: Context['entryVars'];
}

/** Generates the parts that the code of a role and of a play have in common. */
export class RoleWriter {
  readonly context: Context;
  readonly locals: Locals;
  readonly #role: RoleFolder;
  readonly #outcomes: Outcome[] = [];
  readonly #differences: Difference[] = [];
  readonly #notifications: ConvertedRole['notifications'][number][] = [];
  /** The Rolecall names of the roles that the code refers to. */
  readonly #others = new Set<string>();
  /** The functions for the task files that the code refers to, by path. */
  readonly #functions = new Map<string, string>();
  #usesModules = false;

  constructor(role: RoleFolder, name: string, options: RoleOptions) {
    const { packingError = () => 'modules are not packed', roleNamed, usage = usageOf(entriesOf(role)) } = options;
    const { includeDirectory = 'tasks' } = role;
    const [paths, reachable] = [[...role.tasks.keys()], reachableFiles(role)];
    const functionOf: Context['functionOf'] = (file, from) => {
      const found = [posix.join(posix.dirname(from), file), posix.join(includeDirectory, file), posix.normalize(file)]
        .flatMap((path) => [path, `${path}.yml`, `${path}.yaml`])
        .find((path) => paths.includes(path));
      return found && this.#functionFor(found);
    };
    this.#role = role;
    this.context = {
      usage,
      isPlay: role.includeDirectory !== undefined,
      lacksPlaybookFile: (file) => role.includeDirectory === undefined && lacksPlaybookFile(role, file),
      hasDefault: (variable) => Object.hasOwn(role.defaults, variable) || Object.hasOwn(role.vars, variable),
      packingError: (module) => {
        const error = packingError(module);
        this.#usesModules ||= error === undefined;
        return error;
      },
      sourceError: (module, source) => sourceError(role, options.differing ?? new Map(), module, source),
      roleOf: (other) => {
        const found = other === name ? undefined : roleNamed?.(other);
        if (found !== undefined) this.#others.add(found);
        return found && variableOf(found);
      },
      ownFunction: (other, file) => (other === name ? functionOf(file, 'tasks/main.yml') : undefined),
      entryVars: options.entryVars ?? ((_, vars) => vars),
      functionOf,
      choices: (template, from) => {
        // Later entries win, and Ansible first looks next to the including file.
        const named = [includeDirectory, posix.dirname(from)].flatMap((directory) =>
          paths.map((path) => [posix.relative(directory, path), path] as const),
        );
        const matching = named.filter(
          ([file]) => !/^(\.\.\/|main\.ya?ml$)|#/.test(file) && mayResolveTo(template, file),
        );
        if (matching.length === 0) return undefined;
        const possible = matching.filter(([, path]) => reachable.includes(path));
        return Object.fromEntries(possible.map(([file, path]) => [file, this.#functionFor(path)]));
      },
      told: (outcome) => this.#outcomes.push(outcome),
      differs: (at, what, impact) => this.#differences.push({ at, what, impact }),
      notifies: (at, topic) => this.#notifications.push({ at, topic }),
    };
    const onHost = new Set([...usage.registered].filter((variable) => !usage.reads.has(variable)));
    this.locals = { loops: [], onHost, results: usage.registered };
  }

  #functionFor(path: string): string {
    const taken = [...this.#functions.values()];
    const name =
      this.#functions.get(path) ??
      variableOf(uniqueName(functionName(path), (other) => taken.includes(variableOf(other))));
    this.#functions.set(path, name);
    return name;
  }

  /** Writes a method that runs a list of tasks. */
  section(code: Code, method: string, path: string, file: YamlFile): void {
    const place = { file, name: path, locals: this.locals };
    code.block(`${method}(t, vars) {`, () => new TaskWriter(code, this.context).all(file.value, place), '},');
  }

  /** Generates a function for each task file that is included. Call it after everything else has been written. */
  functions(): readonly string[] {
    const written: string[] = [];
    // Iterating a Map also visits entries that are added during the loop.
    for (const [path, name] of this.#functions) {
      const [code, file] = [new Code(), this.#role.tasks.get(path)];
      if (file === undefined) continue;
      code.line(`/** ${path} */`);
      code.block(`function ${name}(t: Play, vars: Vars): void {`, () =>
        new TaskWriter(code, this.context).all(file.value, { file, name: path, locals: this.locals }),
      );
      written.push(code.text());
    }
    return written;
  }

  /** Writes the properties that give access to variable files, templates, files, modules and other roles. */
  assets(code: Code, steps: string): void {
    const [role, body] = [this.#role, withoutComments(steps)];
    const entries = entriesOf(role);
    const variables = Object.entries(role.variables);
    if (variables.length > 0)
      writeData(code, 'variables: ', Object.fromEntries(variables), ',', role.comments?.variables);
    for (const [file, values] of variables) this.reportVault(`vars/${file}`, values);
    const reads = [...this.context.usage.reads].filter((name) => entries.some(({ register }) => register === name));
    if (reads.length > 0) writeData(code, 'reads: ', reads, ',');
    const included = [...this.#others]
      .map(variableOf)
      .filter((role) => new RegExp(`(include|import)_role\\(${role}\\b`).test(body));
    if (included.length > 0) code.line(`includes: [${included.join(', ')}],`);
    const folders = [role.hasTemplates && 'templates', role.hasFiles && 'files'].filter((dir) => dir !== false);
    for (const folder of folders) code.line(reader(folder));
    if (folders.length > 0)
      code.line(`names: () => [${folders.map((dir) => `...fileNames('${dir}/**')`).join(', ')}],`);
    if (this.#usesModules) code.line(reader('modules'));
    if (/\bt\.(onHost|whenOnHost|recover)\(/.test(body)) code.line('hostTasks: true,');
    if (/\brun_once: (?!false)|ansible_play_hosts\[0\]/.test(body)) code.line('runsOnce: true,');
    const isFirstFound = (entry: Entry) =>
      /include|import_tasks/.test(readTask(entry)?.module ?? '') && /first_found/.test(JSON.stringify(entry));
    const taskFiles = [...role.tasks.keys()].filter((path) => path.startsWith('tasks/'));
    if (entries.some(isFirstFound)) writeData(code, 'taskFiles: ', taskFiles, ',');
  }

  /** Reports the encrypted variables of a file. Their values are written as `todo` calls. */
  reportVault(path: string, values: Entry): void {
    const file = join(this.#role.folder, path);
    const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
    for (const name of Object.keys(values).filter((variable) => hasVault(values[variable]))) {
      const at = `${path}:${Math.max(1, lines.findIndex((line) => line.startsWith(`${name}:`)) + 1)}`;
      this.context.told({
        at,
        name,
        is: 'left',
        why: 'it is encrypted with ansible-vault: move it to group_vars, or give the playbook its vault password',
      });
    }
  }

  /** Adds the imports to a file's code. `rolesPath` leads from the file to the directory of all roles. */
  finish(
    converted: Pick<ConvertedRole, 'name' | 'variable' | 'topics'>,
    body: string,
    rolesPath: string,
    moreImports: readonly string[] = [],
  ): ConvertedRole {
    const uses = (pattern: string) => new RegExp(`(?<![.\\w'])${pattern}`).test(withoutComments(body));
    const ours = [
      ...['ansiblePlay', 'ansibleRole', 'todo'].filter((name) => uses(`${name}\\(`)),
      ...(uses("omit\\b(?!')") ? ['omit'] : []),
      ...(uses('text`') ? ['text'] : []),
      ...(this.#functions.size > 0 ? ['type Play', 'type Vars'] : []),
    ];
    const readers = ['fileNames', 'fileText'].filter((name) => withoutComments(body).includes(`${name}(`));
    const imports = [
      `import { ${ours.join(', ')} } from '@rolecall/ansible';`,
      ...(readers.length > 0 ? [`import { ${readers.join(', ')} } from '@rolecall/roles';`] : []),
      ...[...this.#others]
        .sort()
        .map((name) => `import { ${variableOf(name)} } from ${literal(`${rolesPath}/${name}/role.ts`)};`),
      ...moreImports,
    ];
    const code = `${imports.join('\n')}\n\n${body}`;
    return {
      ...converted,
      code,
      outcomes: this.#outcomes,
      differences: this.#differences,
      notifications: this.#notifications,
    };
  }
}

/** The bundler includes the directory that the template literal starts with. */
const reader = (folder: string): string => `${folder}: (name) => fileText(\`${folder}/\${name}\`),`;

const withoutRoot = (source: string): string =>
  source.replace(/^(\{\{\s*(role_path|playbook_dir)\s*\}\}\/)?(\.\.?\/)*/, '');

/** Returns the path of a task's `src` below `templates/` or `files/`. */
export const sourceName = (folder: string, source: string): string =>
  withoutRoot(source).replace(new RegExp(`^${folder}/`), '');

/** Rejects a source that renders differently from Ansible, or that Ansible would decrypt. */
function sourceError(
  role: RoleFolder,
  differing: ReadonlyMap<string, string>,
  module: string,
  source: string,
): string | undefined {
  if (role.ownModules.includes(module)) return `the project has its own module or action plugin named ${module}`;
  if ((module !== 'template' && module !== 'copy') || source === '') return undefined;
  // A path such as ../files/a.j2 leads into the other directory.
  const folder =
    /^(templates|files)\//.exec(withoutRoot(source))?.[1] ?? (module === 'template' ? 'templates' : 'files');
  const name = sourceName(folder, source);
  const found =
    module === 'template' && folder === 'templates'
      ? [...differing].find(([file]) => mayResolveTo(name, file))
      : undefined;
  if (found !== undefined) return `template ${found[0]} would render differently: ${found[1]}`;
  const files = filesBelow(join(role.assets ?? role.folder, folder)).filter(
    (file) => mayResolveTo(name, file) || file.startsWith(`${name.replace(/\/$/, '')}/`),
  );
  if (files.length === 0 && !name.includes('{{')) return `${source} not found in ${folder}/`;
  const empty = module === 'copy' ? emptyDirectoryIn(join(role.assets ?? role.folder, folder, name)) : undefined;
  if (empty !== undefined) return `Rolecall cannot copy the empty directory ${empty}: create it with a \`file\` task`;
  const encrypted = files.find(
    (file) =>
      readFileSync(join(role.assets ?? role.folder, folder, file))
        .subarray(0, 14)
        .toString() === '$ANSIBLE_VAULT',
  );
  return encrypted && `${folder}/${encrypted} is encrypted with ansible-vault: store its content as a secret`;
}
