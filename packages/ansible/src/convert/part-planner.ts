import { namesInTexts } from '../jinja/names.ts';
import { type Dict, isList, textOf } from '../jinja/values.ts';
import type { PlayPart, Waypoint } from '../parts.ts';
import type { Delegations } from './delegations.ts';
import { isInclude, passedOnBy, sharedResultsOf } from './host-dependence.ts';
import type { HostTaskPlan } from './host-task-plan.ts';
import { isNo } from './keywords.ts';
import { loopKeyword } from './loop.ts';
import { mayResolveTo } from './names.ts';
import type { Entry } from './read-task.ts';
import { forEachItem, tryFill } from './subjects.ts';
import { descendantsOf, type TaskNode } from './task-graph.ts';

export interface PlannerInput {
  readonly root: TaskNode;
  readonly hosts: readonly string[];
  readonly valuesOf: (host: string) => Dict;
  readonly plan: HostTaskPlan;
  readonly delegations: Delegations;
  /** False for a single host, and for strategies whose hosts never wait. */
  readonly isLinear: boolean;
  readonly isFatalByDefault: boolean;
  readonly isSelective: (node: TaskNode) => boolean;
  readonly markOf: (node: TaskNode) => string;
}

/** What a failure in a part means: its host drops out, or all hosts stop. `once` runs only on the first host. */
type Mode = 'plain' | 'fatal' | 'once';

/** Modules that neither change nor look at anything, so that their order among hosts cannot matter. */
const QUIET = /^(set_fact|assert|fail|debug|include_vars|meta)$/;

const IN_LOOP = 'its loop is only known during the run';

/** Walks through a play as Ansible's linear strategy does, and starts a part wherever the hosts must wait. */
export class PartPlanner {
  readonly parts: PlayPart[] = [{}];
  readonly route: Waypoint[] = [];
  /** The tasks that cannot run as they do in Ansible, and the places where hosts are less in step. */
  readonly obstacles = new Map<TaskNode, string>();
  readonly differences = new Map<TaskNode, string>();
  /** The first task that may run on only some hosts. */
  firstSelective: TaskNode | undefined;
  readonly #input: PlannerInput;
  /** Undefined while the current part is empty. */
  #mode: Mode | undefined;
  #isBarrierDue = false;
  /** The topics that were notified since the last flush. */
  #topics: string[] = [];

  constructor(input: PlannerInput) {
    this.#input = input;
    const { root } = input;
    const own = root.children.filter(({ isHandler }) => !isHandler);
    const roles = own.filter(({ at }) => !at.startsWith('#'));
    const sectionOf = (node: TaskNode) => (roles.includes(node) ? 'tasks' : node.at.replace(/^#|:\d+$/g, ''));
    for (const section of ['pre_tasks', 'tasks', 'post_tasks']) {
      const nodes = own.filter((node) => sectionOf(node) === section);
      for (const node of nodes) {
        if (roles.includes(node)) this.#mark(`role ${roles.indexOf(node)}`);
        this.#visit(node, [root]);
      }
      this.#flush(`end of ${section}`, nodes.at(-1) === own.at(-1));
    }
  }

  #mark(id: string, more: Partial<Waypoint> = {}): void {
    this.route.push({ id, part: this.parts.length - 1, ...more });
  }

  #update(values: PlayPart): void {
    this.parts.push({ ...this.parts.pop(), ...values });
  }

  /** Adds a part that holds none of the play's own tasks, and opens the next one. */
  #insert(...parts: readonly PlayPart[]): void {
    this.parts.push(...parts, {});
    this.#mode = undefined;
  }

  /** Returns the nearest value of a boolean keyword, or undefined if only the run can tell. */
  #flag(keyword: string, path: readonly TaskNode[], fallback = false): boolean | undefined {
    const value = path.map((node) => passedOnBy(node)[keyword]).findLast((given) => given !== undefined) ?? fallback;
    if (namesInTexts(value).length === 0) return !isNo(value);
    const { root, hosts, valuesOf, plan } = this.#input;
    if (plan.flow.closure(namesInTexts(value)).some((name) => plan.flow.producersOf(name).length > 0)) return undefined;
    const [filled] = forEachItem(root, valuesOf(hosts[0] ?? ''), (variables) => tryFill(variables, value));
    return filled === undefined ? undefined : !isNo(filled);
  }

  #modeOf(node: TaskNode, around: readonly TaskNode[]): Mode {
    if (this.#input.hosts.length === 1) return 'plain';
    const path = [...around, node];
    const isOnce = this.#flag('run_once', path);
    const isFatal = this.#flag('any_errors_fatal', path, this.#input.isFatalByDefault);
    if (isOnce === undefined || isFatal === undefined)
      this.obstacles.set(
        node,
        `\`${isOnce === undefined ? 'run_once' : 'any_errors_fatal'}\` is only known during the run`,
      );
    if ((isOnce || isFatal) && !this.#input.isLinear)
      this.obstacles.set(node, '`run_once` and `any_errors_fatal` need the strategy `linear`');
    return isOnce ? 'once' : isFatal ? 'fatal' : 'plain';
  }

  #place(mode: Mode, isQuiet = false): void {
    if (!this.#input.isLinear) return;
    const mustWait = !isQuiet && mode !== 'once' && (this.#isBarrierDue || mode === 'fatal' || this.#hasFailureLimit);
    if (this.#mode !== undefined && (mode !== this.#mode || mustWait)) this.parts.push({});
    if (mode === 'fatal') this.#update({ isFatal: true });
    if (mode === 'once') this.#update({ needs: this.#input.hosts.slice(0, 1) });
    this.#mode = mode;
    this.#isBarrierDue &&= isQuiet;
  }

  get #hasFailureLimit(): boolean {
    return (this.#input.root.entry.max_fail_percentage ?? null) !== null;
  }

  #between(hasBarriers: boolean, node: TaskNode, work: () => void): void {
    this.#isBarrierDue ||= hasBarriers;
    if (hasBarriers && this.#input.isSelective(node)) this.firstSelective ??= node;
    work();
    this.#isBarrierDue ||= hasBarriers;
  }

  #isQuiet = (node: TaskNode): boolean =>
    [node, ...descendantsOf(node)].every(
      (each) => !each.isLeaf || each.task?.isLocal || QUIET.test(each.task?.module ?? '') || !this.#isKept(each),
    );

  #isKept = (node: TaskNode): boolean => this.#input.plan.flow.nodes.includes(node);

  #visit(node: TaskNode, around: readonly TaskNode[]): void {
    if (around.includes(node) || !this.#isKept(node)) return;
    const { delegations, isSelective, markOf } = this.#input;
    const { entry, task } = node;
    this.#topics.push(...[passedOnBy(node).notify ?? []].flat().map(String));
    if (delegations.idOf(entry) !== undefined) this.#delegate(node, around);
    else if (task?.module === 'meta' && /flush_handlers/.test(String(task.given._raw_params)))
      this.#flush(markOf(node));
    else if (node.isLeaf) this.#task(node, around);
    else {
      const isForSome = isSelective(node) || (isInclude(node) && !isNo(entry.run_once ?? false));
      this.#between(isForSome && !this.#isQuiet(node), node, () => this.#container(node, around));
    }
  }

  #task(node: TaskNode, around: readonly TaskNode[]): void {
    const { plan, isSelective, markOf, hosts } = this.#input;
    const [mode, isQuiet] = [this.#modeOf(node, around), this.#isQuiet(node)];
    const obstacle = mode === 'once' ? this.#onceObstacle(node, around) : undefined;
    if (obstacle !== undefined) this.obstacles.set(node, `\`run_once\` ${obstacle}`);
    // The plan evaluates the others, and they leave nothing for a host to do.
    if (!isQuiet || plan.reasonFor(node.entry) !== undefined)
      this.#between(!isQuiet && isSelective(node), node, () => this.#place(mode, isQuiet));
    this.#mark(markOf(node));
    const names = mode === 'once' ? sharedResultsOf(node, plan.flow) : [];
    if (names.length > 0) this.#insert({ shares: { names, from: hosts[0] ?? '' } });
  }

  #onceObstacle(node: TaskNode, around: readonly TaskNode[]): string | undefined {
    const { plan, isSelective } = this.#input;
    if (around.some(({ entry }) => entry.rescue ?? entry.always)) return 'is inside a block with `rescue` or `always`';
    if (around.some((outer) => isInclude(outer) && isSelective(outer)))
      return 'is inside an include that may not reach the first host';
    const setsMore =
      node.task?.module === 'include_vars' || node.task?.isLocal || plan.flow.mayAlsoSet(node).length > 0;
    return setsMore ? 'cannot pass the variables of this task on to the other hosts' : undefined;
  }

  #delegate(node: TaskNode, around: readonly TaskNode[]): void {
    const { root, delegations, hosts, plan, markOf } = this.#input;
    const id = delegations.idOf(node.entry);
    const delegation = delegations.of(root).find((other) => other.id === id);
    const isOnce = this.#modeOf(node, around) === 'once';
    const names = isOnce ? sharedResultsOf(node, plan.flow) : [];
    const from = delegations.delegateOf(node, root) ?? '';
    const setsVariables = (inner: TaskNode) =>
      sharedResultsOf(inner, plan.flow).length > 0 || (isOnce && plan.flow.mayAlsoSet(inner).length > 0);
    if ([...descendantsOf(node)].some(setsVariables) || (isOnce && plan.flow.mayAlsoSet(node).length > 0))
      this.obstacles.set(node, 'a delegated `run_once` block cannot pass its variables on to the other hosts');
    this.#mark(markOf(node));
    // The delegate would also run the task for a host that has dropped out.
    this.#update({ needs: isOnce ? hosts.slice(0, 1) : hosts });
    this.#insert({ delegation, needs: delegation?.hosts }, ...(names.length > 0 ? [{ shares: { names, from } }] : []));
  }

  #container(node: TaskNode, around: readonly TaskNode[]): void {
    const { entry, children } = node;
    const path = [...around, node];
    const count = loopKeyword(entry) === undefined ? 1 : this.#iterationsOf(node);
    if (count === undefined) {
      this.#unknownLoop(node, around);
      return;
    }
    if (node.task !== undefined || entry.block !== undefined) this.#mark(this.#input.markOf(node));
    if ((entry.rescue ?? entry.always) !== undefined) this.#checkRecovery(node, around);
    const rescue = [entry.rescue].flat();
    const groups = this.#inOrder(
      node,
      Map.groupBy(children, (child) => (node.task ? fileOf(child) : partOf(entry, child))),
    );
    for (let iteration = 0; iteration < count; iteration++) {
      for (const group of groups) {
        // Ansible runs the files that hosts have chosen one after another.
        const isForSome =
          rescue.includes(group[0]?.entry) || (isInclude(node) && groups.length > 1 && this.#input.isSelective(node));
        this.#between(isForSome, node, () => {
          for (const child of group) this.#visit(child, path);
        });
      }
    }
  }

  #checkRecovery(node: TaskNode, around: readonly TaskNode[]): void {
    const inside = [...descendantsOf(node)].filter(({ isLeaf }) => isLeaf);
    if (!inside.some((each) => this.#modeOf(each, [...around, node]) === 'fatal')) return;
    if (node.entry.rescue) this.obstacles.set(node, '`any_errors_fatal` would send all hosts to `rescue`');
    else this.differences.set(node, 'if a host fails in this block, the others finish the block before they stop');
  }

  /** Orders the files of an include by the first host that chooses them. */
  #inOrder(node: TaskNode, groups: ReadonlyMap<string, readonly TaskNode[]>): readonly (readonly TaskNode[])[] {
    const { hosts, valuesOf } = this.#input;
    if (node.task?.module !== 'include_tasks' || groups.size < 2) return [...groups.values()];
    const name = node.task.given.file ?? node.task.given._raw_params;
    const chosen = hosts.flatMap((host) =>
      forEachItem(node, valuesOf(host), (values) => tryFill(values, name, textOf)),
    );
    const rankOf = (file: string) => [...chosen, file].findIndex((other) => `/${file}`.endsWith(`/${other}`));
    return [...groups].toSorted(([one], [other]) => rankOf(one) - rankOf(other)).map(([, group]) => group);
  }

  /** Returns the most iterations that a host makes, or undefined if the project's variables do not tell. */
  #iterationsOf(node: TaskNode): number | undefined {
    const { hosts, valuesOf, plan } = this.#input;
    const over = node.entry[loopKeyword(node.entry) ?? ''];
    if (plan.flow.closure(namesInTexts(over)).some((name) => plan.flow.producersOf(name).length > 0)) return undefined;
    const lists = hosts.map((host) =>
      forEachItem(node, valuesOf(host), (values) => values.isDefined(loopVariableOf(node.entry))),
    );
    return lists.flat().every(Boolean) ? lists.reduce((most, list) => Math.max(most, list.length), 1) : undefined;
  }

  #unknownLoop(node: TaskNode, around: readonly TaskNode[]): void {
    const mode = this.#modeOf(node, around) === 'plain' ? 'plain' : 'fatal';
    for (const inner of descendantsOf(node)) {
      const own = this.#modeOf(inner, [...around, node]);
      this.#topics.push(...[inner.entry.notify ?? []].flat().map(String));
      if (own === 'once') this.obstacles.set(inner, `\`run_once\` is inside an include, and ${IN_LOOP}`);
      if (!this.#isQuiet(inner) && (own === 'fatal' || this.#hasFailureLimit || this.#input.isSelective(inner)))
        this.differences.set(node, `the hosts do not wait for each other inside this include, because ${IN_LOOP}`);
    }
    this.#between(this.differences.has(node), node, () => this.#place(mode));
    this.#mark(this.#input.markOf(node), { isOpaque: true });
  }

  /** A handler runs only on the hosts that have notified it, which does not matter if nothing else sets them apart. */
  #flush(id: string, isLast = false): void {
    const { root, isSelective, markOf } = this.#input;
    const [ofPlay, ...ofRoles] = root.children.filter(({ isHandler }) => isHandler);
    const handlers: Record<string, number> = {};
    this.#mark(id, { handlers });
    for (const node of [...ofRoles, ofPlay].flatMap((list) => (list ? [...descendantsOf(list)] : []))) {
      const names = [node.entry.name ?? [], node.entry.listen ?? []].flat().map(String);
      const matches = (topic: string) => names.some((name) => mayResolveTo(name, topic) || mayResolveTo(topic, name));
      if (!this.#topics.some((topic) => matches(topic) || matches(topic.replace(/^.*? : /, '')))) continue;
      const mode = this.#modeOf(node, [root]);
      if (mode === 'once') this.obstacles.set(node, '`run_once` is set on a handler');
      const isUniform = isLast && this.parts.length === 1 && !this.#isBarrierDue && !isSelective(node);
      this.#between(!isUniform, node, () => this.#place(mode));
      handlers[markOf(node)] = this.parts.length - 1;
      this.#topics.push(...[node.entry.notify ?? []].flat().map(String));
    }
    this.#topics = [];
  }
}

const fileOf = ({ at }: TaskNode): string => at.replace(/:\d+$/, '');

const partOf = (block: Entry, { entry }: TaskNode): string =>
  ['rescue', 'always'].find((part) => isList(block[part]) && block[part].includes(entry)) ?? 'block';

const loopVariableOf = (entry: Entry): string => String((entry.loop_control as Dict | undefined)?.loop_var ?? 'item');
