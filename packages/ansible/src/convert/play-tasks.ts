import { namesInTexts } from '../jinja/names.ts';
import { type Dict, isList, textOf } from '../jinja/values.ts';
import type { Delegations } from './delegations.ts';
import { isInclude, mayRunOnce, passedOnBy, sharedResultsOf } from './host-dependence.ts';
import type { HostTaskPlan } from './host-task-plan.ts';
import { isNo } from './keywords.ts';
import { controlOf, loopKeyword } from './loop.ts';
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

/** Modules that neither change nor look at anything, so that their order among hosts cannot matter. */
const QUIET = /^(set_fact|assert|fail|debug|include_vars|meta)$/;

/** In Ansible, these lack the hosts that have failed. */
const ACTIVE_HOSTS = /^(ansible_play_(hosts|batch)|play_hosts)$/;

export const metaAction = ({ task }: TaskNode): string | undefined =>
  task?.module === 'meta' ? String(task.given._raw_params).trim() : undefined;

/** Inspects single tasks for a `PartPlanner`. `around` lists the play, roles and blocks around one. */
export class PlayTasks {
  readonly #input: PlannerInput;

  constructor(input: PlannerInput) {
    this.#input = input;
  }

  /** Returns false for a task that the conversion drops, such as `debug`. */
  isKept(node: TaskNode): boolean {
    return this.#input.plan.flow.nodes.includes(node);
  }

  isQuiet(node: TaskNode): boolean {
    return [node, ...descendantsOf(node)].every(
      (each) => !each.isLeaf || each.task?.isLocal || QUIET.test(each.task?.module ?? '') || !this.isKept(each),
    );
  }

  #isSetByTasks(value: unknown): boolean {
    const { flow } = this.#input.plan;
    return flow.closure(namesInTexts(value)).some((name) => flow.producersOf(name).length > 0);
  }

  /** Returns the nearest value of a boolean keyword, or undefined if only the run can tell. */
  flag(keyword: string, path: readonly TaskNode[], fallback = false): boolean | undefined {
    const value = path.map((node) => passedOnBy(node)[keyword]).findLast((given) => given !== undefined) ?? fallback;
    if (namesInTexts(value).length === 0) return !isNo(value);
    if (this.#isSetByTasks(value)) return undefined;
    const { root, hosts, valuesOf } = this.#input;
    const [filled] = forEachItem(root, valuesOf(hosts[0] ?? ''), (variables) => tryFill(variables, value));
    return filled === undefined ? undefined : !isNo(filled);
  }

  /** Returns the hosts whose failure would change a task's effect in Ansible, but not in the plan. */
  hostsNeededBy(node: TaskNode, around: readonly TaskNode[]): readonly string[] {
    const { hosts, plan } = this.#input;
    const names = [...around, node].flatMap(({ entry }) => plan.flow.namesOf(entry));
    if (names.some((name) => ACTIVE_HOSTS.test(name))) return hosts;
    return around.some((outer) => isInclude(outer) && !isNo(outer.entry.run_once ?? false)) ? hosts.slice(0, 1) : [];
  }

  /** Returns the reason why the first host cannot run a `run_once` task for all, if there is one. */
  onceObstacle(node: TaskNode, around: readonly TaskNode[]): string | undefined {
    const [{ flow }, { task, entry }] = [this.#input.plan, node];
    if (around.some((outer) => outer.entry.rescue ?? outer.entry.always))
      return 'is inside a block with `rescue` or `always`';
    if (around.some((outer) => isInclude(outer) && this.#input.isSelective(outer)))
      return 'is inside an include that may not reach the first host';
    if (task?.module === 'include_vars' || task?.isLocal || flow.mayAlsoSet(node).length > 0)
      return 'cannot pass the variables of this task on to the other hosts';
    const mayBeSkipped = [...around, node].some(({ conditions }) => conditions.length > 0) || loopKeyword(entry);
    const hasOwnValues = sharedResultsOf(node, flow).some((name) => !flow.producersOf(name).every(mayRunOnce));
    return task?.module === 'set_fact' && mayBeSkipped && hasOwnValues
      ? 'may be skipped, and the hosts have their own values for its variables'
      : undefined;
  }

  /** Returns each host's items for a loop, or undefined if the project's variables do not tell. */
  loopsOf(node: TaskNode): readonly (readonly unknown[])[] | undefined {
    const { hosts, valuesOf } = this.#input;
    if (this.#isSetByTasks(node.entry[loopKeyword(node.entry) ?? ''])) return undefined;
    const name = String(controlOf(node.entry).loop_var ?? 'item');
    const lists = hosts.map((host) => forEachItem(node, valuesOf(host), (values) => values.raw(name)));
    return lists.flat().includes(undefined) ? undefined : lists;
  }

  /** Groups a block's children by section, and an include's by file, in the order in which hosts choose the files. */
  groupsIn(node: TaskNode): readonly (readonly TaskNode[])[] {
    const { entry, task, children } = node;
    const sectionOf = (child: TaskNode) =>
      ['rescue', 'always'].find((part) => isList(entry[part]) && entry[part].includes(child.entry)) ?? 'block';
    if (task?.module !== 'include_tasks') return [...Map.groupBy(children, sectionOf).values()];
    const files = [...Map.groupBy(children, ({ at }) => at.replace(/:\d+$/, ''))];
    const [{ hosts, valuesOf }, name] = [this.#input, task.given.file ?? task.given._raw_params];
    const chosen = (files.length < 2 ? [] : hosts).flatMap((host) =>
      forEachItem(node, valuesOf(host), (values) => tryFill(values, name, textOf)),
    );
    const rankOf = (file: string) => [...chosen, file].findIndex((other) => `/${file}`.endsWith(`/${other}`));
    return files.toSorted(([one], [other]) => rankOf(one) - rankOf(other)).map(([, group]) => group);
  }
}
