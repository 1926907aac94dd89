import { isDeepStrictEqual } from 'node:util';
import type { PlayPart, Waypoint } from '../parts.ts';
import { isInclude, mayRunOnce, passedOnBy, sharedResultsOf } from './host-dependence.ts';
import { isNo } from './keywords.ts';
import { loopKeyword } from './loop.ts';
import { mayResolveTo } from './names.ts';
import { metaAction, type PlannerInput, PlayTasks } from './play-tasks.ts';
import { descendantsOf, type TaskNode } from './task-graph.ts';

/** The effect of a failure in a part: its host drops out, or all hosts stop. `once` runs only on the first host. */
type Mode = 'plain' | 'fatal' | 'once';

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
  readonly #tasks: PlayTasks;
  /** Undefined while the current part is empty. */
  #mode: Mode | undefined;
  #isBarrierDue = false;
  /** The topics that were notified since the last flush. */
  #topics: string[] = [];

  constructor(input: PlannerInput) {
    this.#input = input;
    this.#tasks = new PlayTasks(input);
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
    const part = this.parts.pop();
    const needs = [...new Set([...(part?.needs ?? []), ...(values.needs ?? [])])];
    this.parts.push({ ...part, ...values, ...(needs.length > 0 && { needs }) });
  }

  /** Adds a part that holds none of the play's own tasks, and opens the next one. */
  #insert(...parts: readonly PlayPart[]): void {
    this.parts.push(...parts, {});
    this.#mode = undefined;
  }

  #modeOf(node: TaskNode, around: readonly TaskNode[]): Mode {
    if (this.#input.hosts.length === 1) return 'plain';
    const path = [...around, node];
    const isOnce = this.#tasks.flag('run_once', path);
    const isFatal = this.#tasks.flag('any_errors_fatal', path, this.#input.isFatalByDefault);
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

  #visit(node: TaskNode, around: readonly TaskNode[]): void {
    if (around.includes(node) || !this.#tasks.isKept(node)) return;
    const { delegations, isSelective, markOf } = this.#input;
    const { entry } = node;
    this.#topics.push(...[passedOnBy(node).notify ?? []].flat().map(String));
    if (delegations.idOf(entry) !== undefined) this.#delegate(node, around);
    else if (metaAction(node) === 'flush_handlers') {
      // The hosts that skip this flush keep their notifications.
      const kept = [...around, node].some(isSelective) ? [...this.#topics] : [];
      this.#flush(markOf(node));
      this.#topics = kept;
    } else if (node.isLeaf) this.#task(node, around);
    else {
      const isForSome = isSelective(node) || (isInclude(node) && !isNo(entry.run_once ?? false));
      this.#between(isForSome && !this.#tasks.isQuiet(node), node, () => this.#container(node, around));
    }
  }

  #task(node: TaskNode, around: readonly TaskNode[]): void {
    const { plan, isSelective, markOf, hosts } = this.#input;
    const [mode, isQuiet] = [this.#modeOf(node, around), this.#tasks.isQuiet(node)];
    const obstacle = mode === 'once' ? this.#tasks.onceObstacle(node, around) : undefined;
    if (obstacle !== undefined) this.obstacles.set(node, `\`run_once\` ${obstacle}`);
    // The plan evaluates the others, and they leave nothing for a host to do.
    if (!isQuiet || plan.reasonFor(node.entry) !== undefined)
      this.#between(!isQuiet && isSelective(node), node, () => this.#place(mode, isQuiet));
    this.#isBarrierDue ||= metaAction(node) === 'end_host' && [...around, node].some(isSelective);
    this.#update({ needs: this.#tasks.hostsNeededBy(node, around) });
    this.#mark(markOf(node));
    const names = mode === 'once' ? sharedResultsOf(node, plan.flow) : [];
    if (names.length > 0) this.#insert({ shares: { names, from: hosts[0] ?? '' } });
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
    const { entry, task, children } = node;
    const { hosts, isSelective, markOf } = this.#input;
    const hasLoop = loopKeyword(entry) !== undefined;
    const lists = hasLoop ? this.#tasks.loopsOf(node) : [];
    if (lists === undefined) {
      this.#unknownLoop(node, around);
      return;
    }
    const isForSome = isSelective(node) && !this.#tasks.isQuiet(node);
    if (isForSome && lists.some((list) => !isDeepStrictEqual(list, lists[0])))
      this.differences.set(node, 'hosts with different items run them at the same time, and not one after another');
    const turns = (lists[0] ?? []).map((item) => hosts.indexOf(String(item))).filter((index) => index !== -1);
    if (isForSome && turns.some((turn, index) => turn < (turns[index - 1] ?? 0)))
      this.differences.set(node, "the hosts take turns in the order of the loop, but Ansible goes by the inventory's");
    const dependencies = children.filter((child) => child.task === undefined && child.entry.block === undefined);
    if (
      dependencies.some(
        (one, i) => isSelective(one) && dependencies.slice(i + 1).some(({ source }) => source === one.source),
      )
    )
      this.obstacles.set(node, 'the role depends twice on the same role, for different hosts');
    if (task !== undefined || entry.block !== undefined) this.#mark(markOf(node));
    if ((entry.rescue ?? entry.always) !== undefined) this.#checkRecovery(node, around);
    const groups = this.#tasks.groupsIn(node);
    // Ansible runs the files that hosts have chosen one after another.
    const isChoice = isForSome && isInclude(node) && groups.length > 1;
    const count = lists.reduce((most, list) => Math.max(most, list.length), 1);
    for (let iteration = 0; iteration < count; iteration++) {
      this.#isBarrierDue ||= isForSome;
      if (hasLoop) this.#mark(`${markOf(node)} item`);
      for (const group of groups) {
        this.#between(isChoice || [entry.rescue].flat().includes(group[0]?.entry), node, () => {
          for (const child of group) this.#visit(child, [...around, node]);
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

  #unknownLoop(node: TaskNode, around: readonly TaskNode[]): void {
    const mode = this.#modeOf(node, around) === 'plain' ? 'plain' : 'fatal';
    for (const inner of descendantsOf(node)) {
      const own = this.#modeOf(inner, [...around, node]);
      this.#topics.push(...[inner.entry.notify ?? []].flat().map(String));
      if (own === 'once') this.obstacles.set(inner, `\`run_once\` is inside an include, and ${IN_LOOP}`);
      if (!this.#tasks.isQuiet(inner) && (own === 'fatal' || this.#hasFailureLimit || this.#input.isSelective(inner)))
        this.differences.set(node, `the hosts do not wait for each other inside this include, because ${IN_LOOP}`);
    }
    this.#between(this.differences.has(node), node, () => this.#place(mode));
    this.#mark(this.#input.markOf(node), { isOpaque: true });
  }

  #checkHandler(node: TaskNode): void {
    const { hosts, isSelective } = this.#input;
    const inside = [...descendantsOf(node)];
    if (hosts.length > 1 && [node, ...inside].some(mayRunOnce))
      this.obstacles.set(node, '`run_once` is set on a handler');
    if (inside.length > 0 && loopKeyword(node.entry) !== undefined && isSelective(node))
      this.obstacles.set(node, 'the hosts cannot take turns inside a handler');
    else if (inside.some((inner) => isSelective(inner) && !this.#tasks.isQuiet(inner)))
      this.differences.set(node, 'the hosts do not wait for each other inside this handler');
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
      this.#checkHandler(node);
      const isUniform = isLast && this.parts.length === 1 && !this.#isBarrierDue && !isSelective(node);
      this.#between(!isUniform, node, () => this.#place(mode));
      handlers[markOf(node)] = this.parts.length - 1;
      this.#topics.push(...[node.entry.notify ?? []].flat().map(String));
    }
    this.#topics = [];
  }
}
