import { basename } from 'node:path';
import { namesIn } from '../jinja/names.ts';
import { type Dict, textOf } from '../jinja/values.ts';
import type { Delegation } from '../parts.ts';
import type { HostTaskPlan } from './host-task-plan.ts';
import { keywordsAround } from './host-task-reasons.ts';
import { isNo, isYes } from './keywords.ts';
import type { LoadedProject } from './load-project.ts';
import { loopKeyword } from './loop.ts';
import { NO_OP_MODULES } from './module-categories.ts';
import type { Entry, Task } from './read-task.ts';
import { defaultKeywords } from './settings.ts';
import { forEachItem, tryFill } from './subjects.ts';
import { ancestorsOf, descendantsOf, type TaskNode } from './task-graph.ts';

/** Returns true if it makes no difference where a task runs, because it only works on variables or the project's files. */
export const runsAnywhere = (task: Task | undefined): boolean =>
  (task?.isLocal || /^(set_fact|fail|assert|pause)$/.test(task?.module ?? '')) &&
  isNo(task?.keywords.delegate_facts ?? false);

const isDelegated = ({ entry, task }: TaskNode): boolean =>
  entry.delegate_to !== undefined &&
  !/^\{\{\s*inventory_hostname\s*\}\}$/.test(String(entry.delegate_to)) &&
  !runsAnywhere(task) &&
  !NO_OP_MODULES.includes(task?.module ?? '');

/** A play with the variables that its files define. */
export interface DelegatingPlay {
  readonly node: TaskNode;
  readonly hosts: readonly string[];
  readonly valuesOf: (host: string) => Dict;
}

const idOf = ({ source, at }: TaskNode): string =>
  at.startsWith('#') ? at.slice(1) : `${basename(source.folder)} ${at}`;

/** Decides which tasks with `delegate_to` can run on another host, in a part of their own. */
export class Delegations {
  readonly #project: LoadedProject;
  readonly #plays: readonly DelegatingPlay[];
  readonly #plan: HostTaskPlan;
  readonly #verdicts = new Map<Entry, { readonly id: string } | { readonly why: string }>();
  readonly #byPlay = new Map<TaskNode, Delegation[]>();

  constructor(project: LoadedProject, plays: readonly DelegatingPlay[], plan: HostTaskPlan) {
    this.#project = project;
    this.#plays = plays;
    this.#plan = plan;
    const found = plays.flatMap((play) =>
      inOrder(play.node)
        .filter(isDelegated)
        .map((node) => ({ play, node, hosts: this.#delegatesOf(node, play) })),
    );
    for (const { play, node, hosts } of found) {
      const why =
        typeof hosts === 'string' ? hosts : (this.#obstacle(node, play.node) ?? this.#userObstacle(node, play, hosts));
      const known = this.#verdicts.get(node.entry);
      if (known === undefined || why !== undefined)
        this.#verdicts.set(node.entry, why === undefined ? { id: idOf(node) } : { why });
    }
    for (const { play, node, hosts } of found) {
      if (typeof hosts === 'string' || this.idOf(node.entry) === undefined) continue;
      this.#byPlay.set(play.node, [...(this.#byPlay.get(play.node) ?? []), { id: idOf(node), hosts }]);
    }
  }

  /** Returns the ID of the entry's delegation, if it can be converted. */
  idOf(entry: Entry): string | undefined {
    const verdict = this.#verdicts.get(entry);
    return verdict !== undefined && 'id' in verdict ? verdict.id : undefined;
  }

  /** Returns the reason why an entry's `delegate_to` can't be converted, if it is known. */
  reasonFor(entry: Entry): string | undefined {
    const verdict = this.#verdicts.get(entry);
    return verdict !== undefined && 'why' in verdict ? verdict.why : undefined;
  }

  /** Returns a play's delegations in order, with the names that hosts have in the inventory. */
  of(play: TaskNode): readonly Delegation[] {
    return this.#byPlay.get(play) ?? [];
  }

  /** Returns the hosts that a task may be delegated to, or the reason why they are no use. */
  #delegatesOf(node: TaskNode, { hosts, valuesOf }: DelegatingPlay): readonly string[] | string {
    const inventory = new Set(this.#project.hosts.map(({ name }) => name));
    const names = hosts.flatMap((host) => {
      return forEachItem(node, valuesOf(host), (variables) => tryFill(variables, node.entry.delegate_to, textOf));
    });
    // An empty loop has no item, but the task is still delegated.
    if (names.length === 0 && !String(node.entry.delegate_to).includes('{{')) names.push(node.entry.delegate_to);
    if (names.includes(undefined)) return "the project's variables do not tell which host it is";
    const all = [...new Set(names.map(String))];
    if (all.some((name) => /^(localhost|127\.0\.0\.1|::1)$/.test(name))) return 'it is the machine that runs Ansible';
    const unknown = all.find((name) => !inventory.has(name));
    return unknown === undefined ? all : `${unknown} is not in the inventory`;
  }

  /** Returns the host to which a play's first host delegates a task, if the project's variables tell. */
  delegateOf(node: TaskNode, root: TaskNode): string | undefined {
    const play = this.#plays.find((other) => other.node === root);
    const hosts = play && this.#delegatesOf(node, { ...play, hosts: play.hosts.slice(0, 1) });
    return typeof hosts === 'object' && hosts.length === 1 ? hosts[0] : undefined;
  }

  /** Returns true if a delegated block runs once, and only its own tasks set and read the variable. */
  #staysInside(name: string, node: TaskNode): boolean {
    const [{ flow }, inside] = [this.#plan, descendantsOf(node)];
    const users = [...flow.producersOf(name), ...flow.nodes.filter(({ entry }) => flow.namesOf(entry).includes(name))];
    return this.#project.direct !== undefined && isYes(node.entry.run_once) && users.every((user) => inside.has(user));
  }

  /** Ansible logs in as the delegate's user, but we use that of the delegating host. An import only reports that. */
  #userObstacle(node: TaskNode, { hosts, valuesOf }: DelegatingPlay, delegates: readonly string[]): string | undefined {
    if (this.#project.direct === undefined) return undefined;
    const values = [...(isYes(node.entry.run_once) ? hosts.slice(0, 1) : hosts), ...delegates].map(valuesOf);
    const becomes = (each: TaskNode) =>
      isYes(
        values[0]?.ansible_become ??
          [...keywordsAround(each), defaultKeywords(this.#project)].find(({ become }) => become !== undefined)?.become,
      );
    const logins = [node, ...descendantsOf(node)].every(becomes) ? [] : ['ansible_user', 'ansible_ssh_user'];
    const name = ['ansible_become', 'ansible_become_user', ...logins].find(
      (variable) => new Set(values.map((own) => own[variable])).size > 1,
    );
    return name && `the other host has a different ${name}`;
  }

  /** Results and changes stay on the host where they occur, and a part runs once, for all hosts together. */
  #obstacle(node: TaskNode, play: TaskNode): string | undefined {
    const [around, inside] = [[...ancestorsOf(node)], [node, ...descendantsOf(node)]];
    const has = (nodes: readonly TaskNode[], keyword: string) =>
      nodes.some(({ entry }) => !isNo(entry[keyword] ?? false));
    const conditions = around.flatMap((other) => namesIn(other.conditions.map((condition) => condition.node)));
    const isPrivate = (name: string) => this.#plan.recorded.has(name) && this.#staysInside(name, node);
    const read = [
      ...this.#plan.flow.closure(conditions),
      ...inside.flatMap(({ entry }) => this.#plan.flow.namesOf(entry)),
    ].find((name) => this.#plan.isFromHost(name) && !isPrivate(name));
    const sharesResults =
      this.#project.direct !== undefined &&
      node.isLeaf &&
      isYes(node.entry.run_once) &&
      this.delegateOf(node, play) !== undefined;
    const shared = inside.find(
      ({ entry }) =>
        !sharesResults &&
        typeof entry.register === 'string' &&
        this.#plan.flow.isRead(entry.register) &&
        !isPrivate(entry.register),
    );
    const obstacles = {
      'with `serial`, it would run for all batches at once. For a load balancer, use `backends`': has([play], 'serial'),
      'a host task cannot be delegated to a host that depends on its loop':
        this.#plan.reasonFor(node.entry) !== undefined &&
        loopKeyword(node.entry) !== undefined &&
        /\{\{/.test(String(node.entry.delegate_to)),
      'it is a handler, or notifies one': node.isHandler || has([...around, ...inside], 'notify'),
      [`it reads ${read}, which is only known on the other host`]: read !== undefined,
      [`its result ${shared?.entry.register} would only be known on the other host`]: shared !== undefined,
      'it is part of a block with `rescue` or `always`': ['rescue', 'always'].some((keyword) =>
        has([...around, ...inside], keyword),
      ),
      'it is inside a loop or another delegation': around.some(
        (other) => loopKeyword(other.entry) !== undefined || isDelegated(other),
      ),
      'it is set on a role or an include':
        node.task === undefined ? node.entry.block === undefined : /^include_/.test(node.task.module),
      'a task inside has its own `delegate_to`, or flushes handlers': inside
        .slice(1)
        .some(({ entry, task }) => entry.delegate_to !== undefined || task?.module === 'meta'),
    };
    return Object.entries(obstacles).find(([, applies]) => applies)?.[0];
  }
}

/** Lists the nodes inside one in the order in which they may run, once for each time. */
const inOrder = (node: TaskNode, path: readonly TaskNode[] = []): readonly TaskNode[] =>
  path.includes(node) ? [] : node.children.flatMap((child) => [child, ...inOrder(child, [...path, node])]);
