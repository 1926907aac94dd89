import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { JinjaError } from '../jinja/error.ts';
import { namesIn, namesInTexts } from '../jinja/names.ts';
import { templateOf } from '../jinja/parse-cache.ts';
import { type Dict, isDict, isList } from '../jinja/values.ts';
import { entryPointOf, filesIncludedBy, INCLUDES_FILE } from './included-files.ts';
import { isYes } from './keywords.ts';
import { controlOf, loopKeyword } from './loop.ts';
import { type Condition, conditionsOf, mayResolveTo } from './names.ts';
import { isForOtherSystems } from './other-systems.ts';
import { type Entry, readTask, type Task } from './read-task.ts';
import { filesBelow, PLAYBOOK_DIR, type RoleFolder } from './role-folder.ts';

/** A role, or a play's own tasks. */
export interface Source extends Pick<RoleFolder, 'folder' | 'tasks'>, Partial<Pick<RoleFolder, 'variables'>> {
  /** Returns the role that a name refers to here, or undefined if it is not part of the import. */
  readonly roleNamed: (name: string) => Source | undefined;
  /** The playbook's directory, where Ansible also looks for a role's templates. */
  readonly directory?: string;
  /** The entries of `dependencies` or `roles`. */
  readonly roles: readonly {
    readonly name: string;
    readonly keywords: Entry;
    readonly params: Entry;
    readonly at: string;
    readonly item: unknown;
  }[];
}

/** A task, block, include or role entry. Each appears once, however often it runs. */
export interface TaskNode {
  readonly entry: Entry;
  /** Undefined for a block, a role entry or a play. */
  readonly task: Task | undefined;
  /** The parameters of a role entry. */
  readonly params?: Entry;
  readonly source: Source;
  readonly at: string;
  readonly conditions: readonly Condition[];
  readonly isHandler: boolean;
  /** True unless it is a block, an include or a role entry. */
  readonly isLeaf: boolean;
  /** The nodes inside it, in order. */
  readonly children: TaskNode[];
  readonly parents: TaskNode[];
}

const INCLUDES_ROLE = /^(include|import)_role$/;

/** Returns no conditions if they are invalid. The conversion reports that. */
export function parsedConditions(when: unknown): readonly Condition[] {
  try {
    return conditionsOf(when);
  } catch (error) {
    if (error instanceof JinjaError) return [];
    throw error;
  }
}

/** Links the tasks of a project across blocks, included files and roles. */
export class TaskGraph {
  readonly #nodes = new Map<Entry, TaskNode>();
  readonly #roleEntries = new Map<unknown, TaskNode>();

  get nodes(): readonly TaskNode[] {
    return [...this.#nodes.values()];
  }

  nodeOf(entry: Entry): TaskNode | undefined {
    return this.#nodes.get(entry) ?? this.#roleEntries.get(entry);
  }

  /** Adds a play or a single role, with everything that it may run. Handlers come last. */
  addRoot(source: Source, entry: Entry, at: string, isPlay: boolean): TaskNode {
    const root = this.#create({ entry, task: undefined, source, at, isHandler: false, isLeaf: false });
    const own = isPlay
      ? [
          ...this.#file(source, '#pre_tasks'),
          ...this.#roles(source),
          ...this.#file(source, '#tasks'),
          ...this.#file(source, '#post_tasks'),
        ]
      : this.#role(source, 'main');
    link(root, own);
    const sources = new Set([source, ...[...descendantsOf(root)].map((node) => node.source)]);
    for (const each of sources) {
      const paths = [...each.tasks.keys()].filter((path) => /^(#handlers|handlers\/main(\.ya?ml)?)$/.test(path));
      const handlers = paths.flatMap((path) => this.#file(each, path, true));
      // A role's handlers inherit `no_log` from its entry, but not conditions.
      const entries = [...descendantsOf(root)].filter((node) => node.source === each && each !== source);
      const isHidden = entries.some(
        (node) =>
          node.parents.some((parent) => parent.source !== each) &&
          [node, ...ancestorsOf(node)].some(({ entry: own }) => isYes(own.no_log)),
      );
      const keywords = { entry: isHidden ? { no_log: true } : {}, task: undefined, isHandler: true, isLeaf: false };
      const list = this.#create({ ...keywords, source: each, at });
      link(list, handlers);
      link(root, [list]);
    }
    return root;
  }

  #create(node: Omit<TaskNode, 'children' | 'parents' | 'conditions'>): TaskNode {
    const created = { ...node, conditions: parsedConditions(node.entry.when), children: [], parents: [] };
    this.#nodes.set(node.entry, created);
    return created;
  }

  #roles(source: Source): readonly TaskNode[] {
    return source.roles.map(({ name, keywords: entry, params, at, item }) => {
      const known = this.#nodes.get(entry);
      if (known !== undefined) return known;
      const role = source.roleNamed(name);
      const node = this.#create({
        entry,
        task: undefined,
        params,
        source: role ?? source,
        at,
        isHandler: false,
        isLeaf: false,
      });
      this.#roleEntries.set(item, node);
      if (role !== undefined) link(node, this.#role(role, 'main'));
      return node;
    });
  }

  #role(role: Source, file: string): readonly TaskNode[] {
    const path = [...role.tasks.keys()].find((other) => entryPointOf(other) === `tasks/${file}`);
    return [...this.#roles(role), ...(path === undefined ? [] : this.#file(role, path))];
  }

  #file(source: Source, path: string, isHandler = false): readonly TaskNode[] {
    return this.#list(source, path, source.tasks.get(path)?.value, isHandler);
  }

  #list(source: Source, path: string, list: unknown, isHandler: boolean): readonly TaskNode[] {
    return (isList(list) ? list : []).filter(isDict).flatMap((entry) => {
      if (parsedConditions(entry.when).some(({ node }) => isForOtherSystems(node))) return [];
      const known = this.#nodes.get(entry);
      if (known !== undefined) return known;
      const task = entry.block === undefined ? readTask(entry) : undefined;
      const isLeaf = task !== undefined && !INCLUDES_FILE.test(task.module) && !INCLUDES_ROLE.test(task.module);
      const at = `${path}:${source.tasks.get(path)?.lineOf(entry) ?? 1}`;
      const node = this.#create({ entry, task, source, at, isHandler, isLeaf });
      if (!isLeaf) link(node, this.#inside(node, path));
      return node;
    });
  }

  #inside({ entry, task, source, isHandler }: TaskNode, path: string): readonly TaskNode[] {
    if (task === undefined)
      return [entry.block, entry.rescue, entry.always].flatMap((part) => this.#list(source, path, part, isHandler));
    const { given } = task;
    if (INCLUDES_ROLE.test(task.module)) {
      const role = source.roleNamed(String(given.name ?? given.role));
      return role === undefined ? [] : this.#role(role, entryPointOf(given.tasks_from ?? 'main'));
    }
    return filesIncludedBy(entry, path, source).flatMap((other) => this.#file(source, other, isHandler));
  }
}

function link(parent: TaskNode, children: readonly TaskNode[]): void {
  parent.children.push(...children);
  for (const child of children) child.parents.push(parent);
}

function reachable(node: TaskNode, next: (node: TaskNode) => readonly TaskNode[], found = new Set<TaskNode>()) {
  for (const other of next(node)) {
    if (found.has(other)) continue;
    found.add(other);
    reachable(other, next, found);
  }
  return found;
}

/** Returns everything inside a node, in the order in which it first runs. */
export const descendantsOf = (node: TaskNode): ReadonlySet<TaskNode> => reachable(node, ({ children }) => children);
export const ancestorsOf = (node: TaskNode): ReadonlySet<TaskNode> => reachable(node, ({ parents }) => parents);

/** Returns `FILE:LINE`. For a play's own tasks, `at` names their section instead of the playbook. */
export function positionOf(node: TaskNode): string {
  const playbook = [...ancestorsOf(node)].find(({ parents }) => parents.length === 0)?.at.replace(/:\d+$/, '') ?? '';
  return node.at.replace(/^#\w+/, playbook);
}

/** Returns the nodes that first run after this one, in the plays that run it. */
export const nodesAfter = (node: TaskNode): readonly TaskNode[] =>
  [...ancestorsOf(node)]
    .filter(({ parents }) => parents.length === 0)
    .map((root) => [...descendantsOf(root)])
    .flatMap((all) => all.slice(all.indexOf(node) + 1));

const stringsIn = (value: unknown): readonly string[] =>
  typeof value === 'string' ? [value] : isList(value) || isDict(value) ? Object.values(value).flatMap(stringsIn) : [];

/** Applies `find` to the templates that a task may render. */
export function inTemplatesOf(
  { entry, task, source }: TaskNode,
  find: (parts: unknown) => readonly string[],
): readonly string[] {
  if (task?.module !== 'template') return [];
  const [name, folder] = [String(task.given.src), join(source.folder, 'templates')];
  const places = [source.folder, source.directory ?? []].flat().flatMap((place) => [place, join(place, 'templates')]);
  // With `src: "{{ item.src }}"`, the loop may name files anywhere in the project.
  const inLoop = name.includes('{{') ? stringsIn(entry[loopKeyword(entry) ?? '']) : [];
  const files = [
    ...filesBelow(folder).map((file) => join(folder, file)),
    ...places.flatMap((place) => [name, ...inLoop].map((path) => resolve(place, path.replace(PLAYBOOK_DIR, '')))),
  ];
  const possible = files.filter(
    (file) =>
      existsSync(file) &&
      statSync(file).isFile() &&
      mayResolveTo(`{{ }}${name.replace(/^.*\//, '').replace(/^[^{]*\}\}/, '')}`, file),
  );
  // With `src: "{{ item }}"`, the loop usually names the files.
  const named = possible.filter((file) => JSON.stringify(entry).includes(posix.basename(file)));
  return [...new Set(named.length > 0 ? named : possible)].flatMap((file) => {
    try {
      return find(templateOf(readFileSync(file, 'utf8')));
    } catch (error) {
      if (error instanceof JinjaError) return [];
      throw error;
    }
  });
}

/** Returns the variables that a node reads in values, as opposed to conditions. */
export function namesInValuesOf(node: TaskNode): readonly string[] {
  const { entry, task, isLeaf } = node;
  const { that: _, ...given }: Dict = isLeaf ? (task?.given ?? {}) : {};
  const keyword = loopKeyword(entry);
  const names = task?.module === 'set_fact' ? Object.keys(given) : [];
  const shown = task?.module === 'debug' && given.var ? `{{ ${given.var} }}` : '';
  return [
    ...namesInTexts([given, names, shown, keyword && entry[keyword], entry.environment, entry.check_mode]),
    ...inTemplatesOf(node, namesIn),
  ];
}

/** Returns a node's conditions, including the `that` of `assert`. */
export const conditionsIn = ({ conditions, task }: TaskNode): readonly Condition[] => [
  ...conditions,
  ...parsedConditions(task?.module === 'assert' ? task.given.that : []),
];

/** Returns the variables that a task reads to judge its outcome, other than its own result. */
export const namesInOutcomeOf = ({ entry }: TaskNode): readonly string[] =>
  [entry.failed_when, entry.changed_when, entry.until, controlOf(entry).break_when]
    .flatMap((conditions) => namesIn(parsedConditions(conditions).map(({ node }) => node)))
    .filter((name) => name !== entry.register);

/** Ansible runs a `run_once` task on the first host that reaches it. Includes and repeated roles can differ by host. */
export function mayMissFirstHost(node: TaskNode | undefined): boolean {
  const around = node === undefined || !node.isLeaf ? [] : [node, ...ancestorsOf(node)];
  const isRepeated = around.some(({ parents }) => parents.length > 1);
  const isIncluded = around.some(({ task }) => /^include_(tasks|role)$/.test(task?.module ?? ''));
  const isConditional = around.slice(1).some(({ conditions }) => conditions.length > 0);
  return around.some(({ entry }) => isYes(entry.run_once)) && (isRepeated || (isIncluded && isConditional));
}
