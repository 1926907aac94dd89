import { HOST_VALUE } from '../jinja/host-filters.ts';
import type { Dict } from '../jinja/values.ts';
import { type ForeignFile, foreignFiles, inSharedDirectories } from './directory-owners.ts';
import { sharedResultsOf } from './host-dependence.ts';
import { HostTaskReasons, isOn, keywordsAround } from './host-task-reasons.ts';
import { blockKeyword, inexactReason } from './inexact-tasks.ts';
import { READS_INNER_ITEM, readsInnerItem } from './item-conditions.ts';
import { isYes, tagsOf } from './keywords.ts';
import { librarySource, returnsFacts } from './library-modules.ts';
import { mergeDifference } from './merged-tasks.ts';
import { outcomeReason, READ_ONLY_MODULES } from './module-categories.ts';
import { orderedTasks } from './ordered-tasks.ts';
import { type Entry, endsPlay, isPlanned } from './read-task.ts';
import { resourceTrialReason } from './resource-trial.ts';
import { staleResults } from './stale-results.ts';
import { type Claim, claimsOf, contradict, haveConflictingLines } from './subjects.ts';
import { descendantsOf, nodesAfter, type TaskGraph, type TaskNode } from './task-graph.ts';
import { factsSetBy, setBy, VariableFlow } from './variable-flow.ts';

/** A play, or a role that is imported alone. */
interface Root {
  readonly node: TaskNode;
  readonly hosts: readonly string[];
  /** The variables of its first host, and of a sample of the others. */
  readonly values: Dict;
  readonly otherValues?: readonly Dict[];
}

export interface PlanInput {
  readonly graph: TaskGraph;
  readonly roots: readonly Root[];
  /** Every dictionary of variables in the project. */
  readonly definitions: readonly Dict[];
  /** The results that are read before the plan, unless a host task needs them. */
  readonly reads: ReadonlySet<string>;
  /** Prefers a host task to a resource that behaves differently. */
  readonly isExact?: boolean;
  /** The tasks whose resources an earlier plan has found unsuitable. */
  readonly obstructed?: readonly TaskNode[];
  readonly isUnobserved?: (node: TaskNode, flow: VariableFlow) => boolean;
}

const overlap = (one: Root, other: Root): boolean =>
  one === other || one.hosts.some((host) => other.hosts.includes(host));

type PlacedClaim = Claim & { readonly root: Root };

const claimsIn = (root: Root): readonly PlacedClaim[] =>
  [...descendantsOf(root.node)]
    .filter(({ isHandler, isLeaf }) => isLeaf && !isHandler)
    .flatMap((node) => claimsOf(node, root.values).map((claim) => ({ ...claim, root })));

/** Returns the pairs of tasks that manage the same thing on a host. */
function claimPairs(all: readonly PlacedClaim[]): readonly (readonly [PlacedClaim, PlacedClaim])[] {
  return [...Map.groupBy(all, ({ subject }) => subject).values()]
    .flatMap((claims) => claims.flatMap((later, i) => claims.slice(0, i).map((earlier) => [earlier, later] as const)))
    .filter(([earlier, later]) => earlier.node !== later.node || haveConflictingLines(earlier, later))
    .filter(([earlier, later]) => overlap(earlier.root, later.root));
}

/**
 * Decides which tasks the host must evaluate. A task that needs a result makes the tasks that produce it host tasks
 * too, and those in turn all the tasks that read it.
 */
export class HostTaskPlan {
  /** The variables that host tasks set and others read. */
  readonly recorded = new Set([
    'ansible_date_time',
    'date_time',
    'ansible_failed_result',
    'ansible_failed_task',
    HOST_VALUE,
  ]);
  readonly flow: VariableFlow;
  readonly isExact: boolean;
  readonly #isUnobserved: PlanInput['isUnobserved'];
  readonly #graph: TaskGraph;
  readonly #rules: HostTaskReasons;
  /** For a task, why it runs on the host. For a block, include or role, why the host evaluates its conditions. */
  readonly #reasons = new Map<Entry, string>();
  readonly #differences = new Map<Entry, string>();
  /** The tasks that undo each other, so that check mode would always find a change. */
  readonly #procedures = new Set<Entry>();

  constructor({ graph, roots, definitions, reads, isExact = false, obstructed = [], isUnobserved }: PlanInput) {
    this.isExact = isExact;
    this.#isUnobserved = isUnobserved;
    this.#graph = graph;
    this.flow = new VariableFlow(graph, definitions, isExact);
    this.#rules = new HostTaskReasons(this.flow, reads);
    for (const node of this.flow.nodes) this.#require(node, this.#rules.reasonFor(node));
    for (const { node: root, values, otherValues = [] } of roots)
      for (const node of descendantsOf(root))
        if (!this.#reasons.has(node.entry)) this.#require(node, resourceTrialReason(node, [values, ...otherValues]));
    if (isExact) for (const node of this.flow.nodes) this.#require(node, inexactReason(node, this.flow));
    for (const [index, later] of roots.entries()) {
      const earlier = roots.slice(0, index).filter((root) => overlap(root, later));
      for (const name of earlier.flatMap(({ node }) => this.flow.factsBetween(node, later.node)))
        this.recorded.add(name);
    }
    // Ansible evaluates an inherited condition for each task, so it sees the results of the earlier ones.
    for (const { entry } of this.flow.nodes.filter(({ isLeaf }) => !isLeaf))
      for (const name of this.registeredInside(entry))
        if (this.flow.namesOf(entry).includes(name)) this.recorded.add(name);
    for (const name of roots.flatMap(({ node }) => staleResults(node))) if (!reads.has(name)) this.recorded.add(name);
    for (const node of isExact ? this.flow.nodes : [])
      for (const name of sharedResultsOf(node, this.flow)) this.recorded.add(name);
    const claims = roots.map(claimsIn);
    for (const file of claims.flatMap(foreignFiles))
      this.#placeForeignFile(isExact ? { ...file, needsRoot: true } : file);
    for (const node of isExact ? roots.flatMap((root, i) => orderedTasks(root.node, claims[i] ?? [])) : [])
      this.#require(node, 'other tasks change the same thing before or after it');
    for (const node of isExact ? [...obstructed, ...inSharedDirectories(claims.flat())] : [])
      this.#require(node, 'no resource can write its path as Ansible does');
    const pairs = claimPairs(claims.flat());
    for (const [earlier, later] of pairs.filter((pair) => this.#isProcedure(...pair))) {
      for (const { node } of [earlier, later]) this.#require(node, `several tasks change ${later.subject} in turn`);
      this.#procedures.add(earlier.node.entry).add(later.node.entry);
    }
    // Resources are merged at the position of the first, which would move the others across a host task.
    const related = pairs.filter(
      ([earlier, later]) => earlier.state !== later.state || earlier.subject.startsWith('/'),
    );
    this.#spread(related.map((pair) => pair.map(({ node }) => node)));
    const orders = new Map(roots.map((root) => [root, [...descendantsOf(root.node)]]));
    for (const [earlier, later] of pairs.filter(([{ root }, other]) => root === other.root)) {
      const order = orders.get(later.root) ?? [];
      const between = order.slice(order.indexOf(earlier.node) + 1, order.indexOf(later.node));
      const difference = this.#differences.get(later.node.entry) ?? mergeDifference(earlier, later, between);
      if (difference !== undefined) this.#differences.set(later.node.entry, difference);
    }
  }

  /** Returns how a task behaves differently because of an earlier task, unless it is a host task. */
  differenceOf(entry: Entry): string | undefined {
    return this.#reasons.has(entry) ? undefined : this.#differences.get(entry);
  }

  readsRecorded(names: readonly string[]): boolean {
    return this.flow.closure(names).some((name) => this.recorded.has(name));
  }

  /** Returns why the host evaluates a task, or the conditions of a block or include. */
  reasonFor(entry: Entry): string | undefined {
    return this.#reasons.get(entry);
  }

  /** Returns the reason why the condition of an import or role entry cannot be evaluated before its tasks, if any. */
  conditionReason(entry: Entry): string | undefined {
    const node = this.#graph.nodeOf(entry);
    return node !== undefined && readsInnerItem(node, this.flow) ? READS_INNER_ITEM : undefined;
  }

  /** Returns true if plans may run a host task in check mode, and show its diff. */
  mayCheck(entry: Entry): boolean {
    const node = this.#graph.nodeOf(entry);
    if (node === undefined || this.#procedures.has(entry) || this.flow.namesOf(entry).includes(HOST_VALUE))
      return false;
    // Their results depend on all the earlier ones.
    if (/^(add_host|group_by)$/.test(node.task?.module ?? '')) return false;
    return keywordsAround(node).every(({ check_mode: mode, diff = true }) => mode === undefined && isYes(diff));
  }

  /** Returns true for an `add_host` or `group_by` that can be a host task. */
  isUnobserved(entry: Entry): boolean {
    const node = this.#graph.nodeOf(entry);
    return this.isExact && node !== undefined && this.#isUnobserved?.(node, this.flow) === true;
  }

  hiddenVariableReason(entry: Entry): string | undefined {
    const node = this.#graph.nodeOf(entry);
    if (node === undefined || !(returnsFacts(node) || setBy(node).some((name) => name.includes('{{'))))
      return undefined;
    if (this.flow.isRead('vars')) return '`vars` would lack the variables that it sets';
    const words: readonly string[] = librarySource(node)?.match(/\w+(?=["'=])/g) ?? [];
    const name = this.flow.mustNotSet(node).find((other) => words.includes(other));
    return name && `its module may return the fact ${name}, which also has another source`;
  }

  /** Returns the properties of a host task that depend on the tasks around it. */
  propertiesOf(entry: Entry): Entry {
    const node = this.#graph.nodeOf(entry);
    if (node?.task === undefined) return {};
    const sets = [...(node.task.module === 'set_fact' ? [] : factsSetBy(node.task)), ...this.flow.mayAlsoSet(node)];
    const modes = { check_mode: blockKeyword(node, 'check_mode'), diff: blockKeyword(node, 'diff') };
    return {
      sets,
      ...(returnsFacts(node) && { mustNotSet: this.flow.mustNotSet(node), sets: [...sets, '{{ any fact }}'] }),
      ...(this.isExact && { exact: true, ...modes, async: entry.async }),
    };
  }

  /** Returns true if only the host knows a variable. */
  isFromHost(name: string): boolean {
    return this.flow.isResult(name) || (this.recorded.has(name) && this.flow.producersOf(name).length > 0);
  }

  /** Returns the results of ordinary tasks that a host task reads. */
  watchedBy(entry: Entry): readonly string[] {
    return this.flow.namesOf(entry).filter((name) => this.flow.isResult(name) && !this.recorded.has(name));
  }

  /** Returns the results that the tasks of a block, import or role register even if it is skipped, and that are read. */
  registeredInside(entry: Entry): readonly string[] {
    const inside = ({ entry: own, task, children }: TaskNode): readonly unknown[] => {
      if (/^include_/.test(task?.module ?? '') || tagsOf(own.tags).includes('never')) return [];
      // Nothing fails in a skipped block, so its `rescue` is never reached.
      const reached = children.filter((child) => ![own.rescue].flat().includes(child.entry));
      return [own.register, ...reached.flatMap(inside)];
    };
    const node = this.#graph.nodeOf(entry);
    return [...new Set(node && inside(node))]
      .map(String)
      .filter((name) => this.recorded.has(name) || this.flow.isRead(name));
  }

  /** Returns a result that a task reads although only the host of a `run_once` task has it. */
  resultOfOtherHost(entry: Entry): string | undefined {
    const node = this.#graph.nodeOf(entry);
    if (node === undefined || this.isExact || isOn(node, 'run_once')) return undefined;
    // Each host computes a fact on its own, so a random one would not be the same on all.
    const isOnce = (producer: TaskNode) =>
      isOn(producer, 'run_once') &&
      (isPlanned(producer.task)
        ? this.flow.namesOf(producer.entry).includes(HOST_VALUE)
        : producer.entry.delegate_to === undefined);
    return this.flow
      .namesOf(entry)
      .find((name) => this.flow.producersOf(name).length > 0 && this.flow.producersOf(name).every(isOnce));
  }

  #require(node: TaskNode, reason: string | undefined): void {
    if (reason !== undefined && !this.#reasons.has(node.entry)) this.#reasons.set(node.entry, reason);
  }

  #placeForeignFile({ claim: { node, subject }, needsRoot, directoryOwner: owner }: ForeignFile): void {
    if (needsRoot) this.#require(node, `root must own ${subject}, in a directory of ${owner}`);
    else this.#differences.set(node.entry, `${subject} belongs to ${owner}, who owns its directory, and not to root`);
  }

  #isProcedure(earlier: PlacedClaim, later: PlacedClaim): boolean {
    const pair = [earlier, later];
    const isOneUse = earlier.root === later.root && !pair.some(({ node }) => isOn(node, 'delegate_to'));
    // A resource has one guard.
    const hasTwoGuards =
      pair.every(
        ({ state, subject }) => state !== undefined && (subject.startsWith('/') || earlier.state !== later.state),
      ) && pair.some(({ node }) => this.#rules.dependence(node).isGuarded);
    return hasTwoGuards || contradict(earlier, later, isOneUse);
  }

  #spread(related: readonly (readonly TaskNode[])[]): void {
    for (let size = -1; size !== this.#reasons.size + this.recorded.size;) {
      size = this.#reasons.size + this.recorded.size;
      for (const node of this.flow.nodes) {
        const { entry, task } = node;
        const read = this.flow.namesOf(entry).find((name) => this.recorded.has(name));
        const set = this.flow.passedOnBy(node).find((name) => this.recorded.has(name));
        const isUnused =
          task !== undefined &&
          (READ_ONLY_MODULES.test(task.module) || /^(debug|ping|setup)$/.test(task.module)) &&
          (set ?? outcomeReason(task)) === undefined;
        if (!isUnused) this.#require(node, (read && `it reads ${read}`) ?? (set && `a later task reads ${set}`));
        if (this.#reasons.has(entry)) this.#spreadFrom(node);
      }
      for (const nodes of related.filter((pair) => pair.some(({ entry }) => this.#reasons.has(entry))))
        for (const node of nodes) this.#require(node, 'a host task manages the same thing');
    }
  }

  #spreadFrom(node: TaskNode): void {
    const { flow, recorded } = this;
    const computed = flow.mayAlsoSet(node);
    if (computed.length > 0 && node.task?.module !== 'include_vars') flow.onHost.add(node);
    for (const name of [...setBy(node), ...computed]) if (flow.isRead(name)) recorded.add(name);
    for (const name of flow.namesOf(node.entry)) {
      if (flow.isResult(name) && !recorded.has(name) && !this.#rules.canWatch(node, name)) recorded.add(name);
    }
    if (this.isExact && endsPlay(node.task)) {
      for (const later of nodesAfter(node).filter(({ isLeaf, task }) => isLeaf && task?.module !== 'meta'))
        if (flow.nodes.includes(later)) this.#require(later, `only the host knows whether the play ends at ${node.at}`);
    }
    if (node.isLeaf) return;
    for (const inside of descendantsOf(node)) {
      if (inside.isLeaf && flow.nodes.includes(inside))
        this.#require(inside, `only the host can evaluate the condition at ${node.at}`);
    }
  }
}
