import { namesIn, namesInTexts } from '../jinja/names.ts';
import { type Dict, isDict } from '../jinja/values.ts';
import { variableFileName } from '../variable-files.ts';
import { returnsFacts } from './library-modules.ts';
import { controlOf } from './loop.ts';
import { NO_OP_MODULES, outcomeReason } from './module-categories.ts';
import { mayResolveTo } from './names.ts';
import { type Entry, isPlanned, type Task } from './read-task.ts';
import { hasVault } from './read-yaml.ts';
import { PLAY_SECRETS } from './secrets.ts';
import {
  ancestorsOf,
  conditionsIn,
  descendantsOf,
  namesInOutcomeOf,
  namesInValuesOf,
  type TaskGraph,
  type TaskNode,
} from './task-graph.ts';

/** The facts that later tasks read from a `setup` task, by its arguments. */
export const gatheredFacts = new WeakMap<Entry, readonly string[]>();

/** The environment variables whose values do not become secrets. */
export const PUBLIC_ENVIRONMENT: readonly string[] = ['HOME', 'LOGNAME', 'PATH', 'PWD', 'USER'];

const SECRET_LOOKUP = new RegExp(
  `\\b(lookup|query|q)\\(\\W+[\\w.]*(password|env\\b(?!\\W+(${PUBLIC_ENVIRONMENT.join('|')})\\b))`,
);
const looksUpSecret = (value: unknown): boolean => SECRET_LOOKUP.test(JSON.stringify(value) ?? '');

/** Returns the variables that a module sets without `register`. */
export function factsSetBy({ module, given }: Task): readonly string[] {
  if (module === 'set_fact') return Object.keys(given).filter((name) => name !== 'cacheable');
  if (gatheredFacts.has(given)) return gatheredFacts.get(given) ?? [];
  if (module === 'getent') return [`getent_${given.database}`];
  return { service_facts: ['services'], package_facts: ['packages'] }[module] ?? [];
}

export const setBy = ({ entry, task, isLeaf }: TaskNode): readonly string[] =>
  task === undefined || !isLeaf
    ? []
    : [...(typeof entry.register === 'string' ? [entry.register] : []), ...factsSetBy(task)];

/** Returns true if a task that changes nothing pauses, or can fail on purpose or for a `rescue`. */
export function mayStopPlay(node: TaskNode): boolean {
  const { module = '', given = {} } = node.task ?? {};
  if (!/^(debug|ping)$/.test(module)) return false;
  if (controlOf(node.entry).pause) return true;
  const isRescued = ({ entry, parents }: TaskNode) =>
    parents.some((parent) => parent.entry.rescue && [parent.entry.block].flat().includes(entry));
  return (
    /\|\s*mandatory\b|\bundef\(|"data":/.test(JSON.stringify(given)) || [node, ...ancestorsOf(node)].some(isRescued)
  );
}

/** These are only kept if other tasks may depend on them. */
const hasOutcome = (task: Task): boolean =>
  /^(debug|ping|setup)$/.test(task.module) &&
  (task.keywords.register ?? outcomeReason(task) ?? (task.keywords.changed_when || undefined)) !== undefined;

const isDropped = ({ task }: TaskNode): boolean =>
  task?.module === 'meta'
    ? /^(noop|reset_connection)$/.test(String(task.given._raw_params))
    : task !== undefined && NO_OP_MODULES.includes(task.module) && factsSetBy(task).length === 0 && !hasOutcome(task);

const BUILT_IN =
  /^(ansible_.*|inventory_.*|item|loop|omit|lookup|query|q|range|dict|now|groups|group_names|(host)?vars|role_(name|path)|playbook_dir)$| /;

/** Knows which tasks set and read each variable. Variables are matched by name across the whole project. */
export class VariableFlow {
  /** All nodes except dropped tasks, such as `debug`. */
  readonly nodes: readonly TaskNode[];
  /** The host tasks that may set variables under computed names. */
  readonly onHost = new Set<TaskNode>();
  readonly #references = new Map<string, string[]>();
  readonly #producers = new Map<string, TaskNode[]>();
  readonly #inValues = new Map<Entry, readonly string[]>();
  readonly #names = new Map<Entry, readonly string[]>();
  readonly #secrets = new Set<string>();
  readonly #defined: ReadonlySet<unknown>;
  readonly #read: ReadonlySet<string>;

  /** @param definitions every dictionary of variables, apart from the `vars` of tasks and role entries */
  constructor(graph: TaskGraph, definitions: readonly Dict[], isExact = false) {
    const own = graph.nodes.flatMap(({ entry }) => (isDict(entry.vars) ? [entry.vars] : []));
    for (const [name, value] of [...definitions, ...own].flatMap(Object.entries))
      this.#references.set(name, [...new Set([...this.referencesOf(name), ...namesInTexts(value)])]);
    for (const [name, value] of definitions.flatMap(Object.entries))
      if (hasVault(value) || looksUpSecret(value)) this.#secrets.add(name);
    const assigned = graph.nodes.flatMap((node) => [...setBy(node), ...Object.values(controlOf(node.entry))]);
    this.#defined = new Set([...this.#references.keys(), ...assigned]);
    this.nodes = graph.nodes.filter(
      (node) => !isDropped(node) || (isExact && (mayStopPlay(node) || this.printsUndefined(node))),
    );
    for (const node of this.nodes) {
      for (const name of setBy(node)) this.#producers.set(name, [...this.producersOf(name), node]);
      const values = namesInValuesOf(node);
      const conditions = namesIn(conditionsIn(node).map((condition) => condition.node));
      this.#inValues.set(node.entry, this.closure(values));
      this.#names.set(node.entry, this.closure([...values, ...conditions, ...namesInOutcomeOf(node)]));
    }
    this.#read = new Set([...this.#names.values()].flat());
  }

  /** Returns true for a `debug` whose message needs a variable that the project does not define. */
  printsUndefined({ task }: TaskNode): boolean {
    const message = task?.module === 'debug' && !task.isLocal ? task.given.msg : undefined;
    if (message === undefined || /\|\s*d(efault)?\b|\bis (not |un)?defined\b/.test(JSON.stringify(message)))
      return false;
    return namesInTexts(message).some((name) => !BUILT_IN.test(name) && !this.#defined.has(name));
  }

  /** Returns the variables that the definitions of a variable mention. */
  referencesOf(name: string): readonly string[] {
    return this.#references.get(name) ?? [];
  }

  /** Returns these variables, and every variable that their values may refer to. */
  closure(names: readonly string[]): readonly string[] {
    const all = new Set(names);
    // Iterating a Set also visits entries that are added during the loop.
    for (const name of all) for (const other of this.referencesOf(name)) all.add(other);
    return [...all];
  }

  producersOf(name: string): readonly TaskNode[] {
    return this.#producers.get(name) ?? [];
  }

  /** Returns all the variables that an entry may read. */
  namesOf(entry: Entry): readonly string[] {
    return this.#names.get(entry) ?? [];
  }

  /** Like `namesOf`, without conditions. */
  namesInValuesOf(entry: Entry): readonly string[] {
    return this.#inValues.get(entry) ?? [];
  }

  /** Returns true if a module sets the variable, as opposed to `set_fact` or a file. */
  isResult(name: string): boolean {
    return this.producersOf(name).some(({ task }) => !isPlanned(task));
  }

  /** Returns true if a value may be, or contain, a secret, even through facts. */
  hasSecret(value: unknown, alsoRead: readonly string[] = []): boolean {
    const names = new Set(this.closure([...namesInTexts(value), ...alsoRead]));
    // Iterating a Set also visits entries that are added during the loop.
    for (const name of names)
      for (const { entry, task } of this.producersOf(name))
        for (const other of isPlanned(task) ? this.namesInValuesOf(entry) : []) names.add(other);
    const facts = [...names].flatMap((name) =>
      this.producersOf(name).map(({ task }) => isPlanned(task) && task?.given),
    );
    return looksUpSecret([value, facts]) || [...names].some((name) => name === PLAY_SECRETS || this.#secrets.has(name));
  }

  /** Returns the variables that a task may set under names that only show when it runs. */
  mayAlsoSet(node: TaskNode): readonly string[] {
    const { module = '', given = {} } = node.task ?? {};
    if (module === 'include_vars') {
      const pattern = variableFileName(String(given.file ?? given._raw_params));
      const files = Object.entries(node.source.variables ?? {}).filter(([file]) =>
        mayResolveTo(`${pattern}{{ }}`, file),
      );
      return given.name === undefined ? files.flatMap(([, values]) => Object.keys(values)) : [String(given.name)];
    }
    const candidates = () => [...this.#read].filter((name) => !BUILT_IN.test(name));
    if (module === 'set_fact') {
      const patterns = Object.keys(given).filter((name) => name.includes('{{'));
      return patterns.flatMap((pattern) => candidates().filter((name) => mayResolveTo(pattern, name)));
    }
    if (!returnsFacts(node)) return [];
    const isOwn = (name: string) =>
      name !== 'ansible_facts' && name.startsWith(`ansible_${/([a-z\d]+)\w*$/.exec(module)?.[1]}_`);
    return [...candidates(), ...[...this.#read].filter(isOwn)].filter(
      (name) => !this.#references.has(name) && !this.#producers.has(name),
    );
  }

  /** Returns the variables that a module must not return as facts, because tasks read them from another source. */
  mustNotSet(node: TaskNode): readonly string[] {
    if (!returnsFacts(node)) return [];
    const allowed = ['ansible_facts', ...setBy(node), ...this.mayAlsoSet(node)];
    return [...this.#read].filter(
      (name) => !allowed.includes(name) && (name.startsWith('ansible_') || !BUILT_IN.test(name)),
    );
  }

  /** Returns the variables that later plays get from a task. */
  passedOnBy(node: TaskNode): readonly string[] {
    if (node.task?.module !== 'set_fact' && !this.onHost.has(node)) return setBy(node);
    // A name such as `{{ item }}` matches every variable, but that must not move every task to the host.
    const isLikely = (name: string) =>
      this.onHost.has(node) ||
      JSON.stringify(node.entry).includes(`"${name}"`) ||
      setBy(node).some((pattern) => !mayResolveTo(pattern, '') && mayResolveTo(pattern, name));
    return [...setBy(node), ...this.mayAlsoSet(node).filter(isLikely)];
  }

  /** True if it matters which of a play's hosts are still running it. */
  get dependsOnActiveHosts(): boolean {
    return (
      ['ansible_play_hosts', 'ansible_play_batch', 'play_hosts'].some((name) => this.isRead(name)) ||
      this.nodes.some(({ entry }) => entry.run_once || String(entry.delegate_to).includes('{{'))
    );
  }

  /** Returns true if a task that reads a result also mentions one of these members. */
  readsMember(name: string, members: RegExp): boolean {
    return this.nodes.some(({ entry }) => this.namesOf(entry).includes(name) && members.test(JSON.stringify(entry)));
  }

  isRead(name: string): boolean {
    return this.#read.has(name);
  }

  /** Returns the variables that a play reads from an earlier one. */
  factsBetween(earlier: TaskNode, later: TaskNode): readonly string[] {
    const set = new Set([...descendantsOf(earlier)].flatMap((node) => this.passedOnBy(node)));
    const found = new Set<string>();
    for (const node of [later, ...descendantsOf(later)]) {
      for (const name of this.namesOf(node.entry)) if (set.has(name)) found.add(name);
      // After a task that always sets it, the earlier value no longer matters.
      const isPartial = node.task?.module === 'setup' && Object.keys(node.task.given).length > 0;
      const isCertain = !isPartial && [node, ...ancestorsOf(node)].every(({ conditions }) => conditions.length === 0);
      for (const name of setBy(node)) if (isCertain || name === node.entry.register) set.delete(name);
    }
    return [...found];
  }
}
