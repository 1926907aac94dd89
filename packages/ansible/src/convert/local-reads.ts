import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { syncSourceOf } from '../host-task/synchronize.ts';
import { JinjaError } from '../jinja/error.ts';
import { ansibleEngine } from '../jinja/index.ts';
import { inTexts, lookupsIn, namesIn, namesInTexts } from '../jinja/names.ts';
import { templateOf } from '../jinja/parse-cache.ts';
import { type Dict, isDict, textOf } from '../jinja/values.ts';
import { runLocalTask } from '../local-tasks.ts';
import { lookups } from '../lookups.ts';
import { PLAYBOOK, Project } from '../project.ts';
import type { RoleAssets } from '../role-assets.ts';
import { projectSource, readRoleFile } from '../sources.ts';
import { Literal, Variables } from '../variables.ts';
import { inheritedFrom } from './keywords.ts';
import type { LookupRecorder } from './lookup-recorder.ts';
import { ProjectCopy } from './project-copy.ts';
import type { Entry } from './read-task.ts';
import { filesBelow, PLAYBOOK_DIR } from './role-folder.ts';
import { addScope, attempt, forEachIteration } from './scopes.ts';
import { tryFill } from './subjects.ts';
import { syncObstacle } from './sync-archives.ts';
import { ancestorsOf, conditionsIn, descendantsOf, inTemplatesOf, type Source, type TaskNode } from './task-graph.ts';
import type { VariableFlow } from './variable-flow.ts';
import { taskData } from './write-host-task.ts';

const READS_FILES =
  /\b(lookup|query|q)\(\s*\\?['"][\w.]*(file|template|first_found|password|env|dig)|"with_(fileglob|first_found)"/;
/** Per host. Includes that may include each other can be nested in very many ways. */
const MAX_REPEATED_VISITS = 10_000;
const SOURCE_FOLDERS: Readonly<Record<string, string>> = { template: 'templates', copy: 'files' };

/** A play, with the variables that its files define for each host. */
interface Play {
  readonly root: TaskNode;
  readonly directory: string;
  readonly values: readonly Dict[];
}

type Assets = Pick<RoleAssets, 'file' | 'files' | 'variables'> & { readonly project: Project };

/**
 * Finds the files of the project that plays read on the machine that runs Ansible. It evaluates the tasks with the
 * project's variables and for each item of the enclosing loops, and ignores conditions.
 * If it misses a file, the plan fails and names it.
 */
export class LocalReads {
  readonly lookups: LookupRecorder;
  readonly copy: ProjectCopy;
  readonly #folder: string;
  readonly #flow: VariableFlow;
  /** The variables whose definitions read files. */
  readonly #readers: ReadonlySet<string>;
  readonly #reasons = new Map<Entry, string>();
  readonly #resolved = new Set<Entry>();
  readonly #directories = new Map<TaskNode, string>();
  readonly #names = new Map<string, readonly string[]>();

  constructor(
    folder: string,
    into: string,
    flow: VariableFlow,
    definitions: readonly Dict[],
    recorder: LookupRecorder,
  ) {
    this.lookups = recorder;
    this.copy = new ProjectCopy(folder, into);
    this.#folder = folder;
    this.#flow = flow;
    const readers = [...definitions, ...flow.nodes.map(({ entry }) => entry.vars).filter(isDict)]
      .flatMap(Object.entries)
      .filter(([, value]) => READS_FILES.test(JSON.stringify(value) ?? ''));
    this.#readers = new Set(readers.map(([name]) => name));
  }

  /** Returns the reason why a local `stat`, `find` or `synchronize` cannot be answered from the project, if any. */
  reasonFor(entry: Entry): string | undefined {
    return this.#reasons.get(entry);
  }

  /** Returns true if the task's source or variables were found in the project. */
  isResolved(entry: Entry): boolean {
    return this.#resolved.has(entry);
  }

  /** Returns the playbook's directory in the project, or undefined if the play reads no files there. */
  directoryOf(root: TaskNode): string | undefined {
    return this.#directories.get(root);
  }

  get isUsed(): boolean {
    return this.#directories.size > 0;
  }

  add({ root, directory, values }: Play): void {
    const nodes = [root, ...descendantsOf(root)].filter(
      (node) => node.task?.module === 'set_fact' || this.#mayRead(node),
    );
    if (!nodes.some((node) => this.#mayRead(node))) return;
    const needed = new Map(nodes.map((node) => [node, true]));
    for (const outer of nodes.flatMap((node) => [...ancestorsOf(node)])) needed.set(outer, needed.get(outer) ?? false);
    const project = new Project(this.copy, relative(this.#folder, directory) || '.');
    for (const own of values) {
      let role = this.#assetsOf(root.source, project);
      const engine = ansibleEngine(
        undefined,
        lookups({ variables: () => variables, role: () => role, outside: (call) => this.lookups.record(call, root) }),
      );
      const variables: Variables = new Variables(engine);
      variables.add({ ...own, playbook_dir: PLAYBOOK, role_path: '/roles/role' }, 'inventory');
      const seen = new Set<TaskNode>();
      let repeats = 0;
      const visit = (node: TaskNode, path: readonly TaskNode[]): void => {
        if (!needed.has(node) || path.includes(node) || (seen.has(node) && repeats++ > MAX_REPEATED_VISITS)) return;
        seen.add(node);
        role = this.#assetsOf(node.source, project);
        const restore = addScope(node, variables);
        if (needed.get(node)) this.#evaluate(node, variables, role, directory);
        const visitChildren = () => {
          for (const child of node.children) visit(child, [...path, node]);
        };
        // Most tasks need no item, so they are also evaluated if the items are unknown.
        if (!node.isLeaf && forEachIteration(node.entry, variables, role, visitChildren) === 0) visitChildren();
        restore();
      };
      visit(root, []);
    }
    const needsProject = (node: TaskNode) => this.isResolved(node.entry) || node.task?.isLocal || this.#looksUp(node);
    if (nodes.some(needsProject)) this.#directories.set(root, relative(this.#folder, directory) || '.');
  }

  #readersOf(entry: Entry): readonly string[] {
    const inKeywords = this.#flow.closure([
      ...namesInTexts(inheritedFrom(entry)),
      ...(entry.hosts ? ['ansible_user'] : []),
    ]);
    return [...this.#flow.namesOf(entry), ...inKeywords].filter((name) => this.#readers.has(name));
  }

  #looksUp(node: TaskNode): boolean {
    const { entry } = node;
    return (
      READS_FILES.test(JSON.stringify(entry)) ||
      inTemplatesOf(node, namesIn).some((name) => /^(lookup|query|q)$/.test(name)) ||
      this.#readersOf(entry).length > 0
    );
  }

  #mayRead(node: TaskNode): boolean {
    const { task, isLeaf } = node;
    if (task === undefined || !isLeaf) return this.#looksUp(node);
    const hasVariableSource =
      task.module in SOURCE_FOLDERS && /\{\{/.test(String(task.given.src).replace(PLAYBOOK_DIR, ''));
    return (
      task.isLocal === true ||
      /^(include_vars|synchronize)$/.test(task.module) ||
      hasVariableSource ||
      this.#looksUp(node)
    );
  }

  #assetsOf({ folder }: Source, project: Project): Assets {
    const files = (part: string): readonly string[] => {
      const path = join(folder, part);
      if (!this.#names.has(path))
        this.#names.set(
          path,
          filesBelow(path).map((name) => `${part}/${name}`),
        );
      return this.#names.get(path) ?? [];
    };
    const file = (name: string): string => {
      if (files(name.replace(/\/.*/, '')).includes(name)) return readFileSync(join(folder, name), 'utf8');
      throw new JinjaError('value', `${name} not found`);
    };
    return { file, files, variables: {}, project };
  }

  #evaluate(node: TaskNode, variables: Variables, role: Assets, playbookDirectory: string): void {
    const { entry, task } = node;
    if (task?.isLocal) {
      // A condition that is false today may be true in a later plan, so look at the files in any case.
      const why = attempt(() => runLocalTask({ ...taskData(entry, task), when: [] }, variables, role));
      if (why !== undefined) this.#reasons.set(entry, why);
      return;
    }
    forEachIteration(entry, variables, role, () => {
      attempt(() => this.#evaluateOnce(node, variables, role));
      if (task?.module === 'synchronize') this.#pack(node, variables, playbookDirectory);
    });
  }

  #pack(node: TaskNode, variables: Variables, playbookDirectory: string): void {
    const { entry, task, source } = node;
    const obstacle = syncObstacle(node, variables);
    if (obstacle !== undefined) this.#reasons.set(entry, obstacle);
    if (this.#reasons.has(entry)) return;
    const origin = { owner: source.folder, playbookDirectory };
    const why = attempt(() => this.copy.archives.add(syncSourceOf(task?.given ?? {}, variables), origin));
    if (why === undefined) this.#resolved.add(entry);
    else this.#reasons.set(entry, why);
  }

  #evaluateOnce(node: TaskNode, variables: Variables, role: Assets): void {
    const { entry } = node;
    const { module = '', given = {} } = node.task ?? {};
    for (const name of this.#readersOf(entry)) tryFill(variables, `{{ ${name} }}`);
    // An expression that also needs a fact fails here, perhaps before it gets to its lookup.
    inTexts([given, inheritedFrom(entry), this.#readersOf(entry).map((name) => variables.raw(name))], (parsed) =>
      lookupsIn(parsed).flatMap((call) => attempt(() => variables.compute(call)) ?? []),
    );
    for (const call of lookupsIn(conditionsIn(node))) attempt(() => variables.compute(call));
    const args = Object.fromEntries(Object.entries(given).map(([name, value]) => [name, tryFill(variables, value)]));
    const folder = SOURCE_FOLDERS[module];
    if (module === 'set_fact') {
      variables.add(
        Object.fromEntries(Object.entries(args).map(([name, value]) => [name, new Literal(value)])),
        'set_fact',
      );
    } else if (module === 'include_vars') {
      const path = textOf(args.file ?? args._raw_params ?? '');
      const values = path.startsWith(`${PLAYBOOK}/`) ? role.project.variables(path) : undefined;
      if (values !== undefined) this.#resolved.add(entry);
      variables.add(values ?? {}, 'include_vars');
    } else if (folder !== undefined && !args.remote_src && args.src !== undefined) {
      const source = textOf(args.src);
      const text = readRoleFile(folder, source, role);
      if (projectSource(folder, source, role) !== undefined) this.#resolved.add(entry);
      for (const call of module === 'template' ? lookupsIn(templateOf(text)) : [])
        attempt(() => variables.compute(call));
    }
  }
}
