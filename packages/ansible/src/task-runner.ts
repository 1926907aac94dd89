import { isDeepStrictEqual } from 'node:util';
import { RoleError } from '@rolecall/roles';
import { both, evaluateCondition, type Judged } from './condition.ts';
import { readsRecorded } from './host-task/call-builder.ts';
import { type HostTaskData, markerPath, relayParams } from './host-task/items.ts';
import type { TaskScope } from './host-task/spec-builder.ts';
import { type Item, idOf, isNamed, type Place } from './items.ts';
import type { Engine } from './jinja/engine.ts';
import { JinjaError } from './jinja/error.ts';
import { namesInCondition } from './jinja/names.ts';
import type { Expression } from './jinja/nodes.ts';
import { readExpression } from './jinja/read-template.ts';
import { isDict } from './jinja/values.ts';
import { inherit, type Keywords } from './keywords.ts';
import { checkArguments } from './modules/checks.ts';
import type { Module, ModuleContext } from './modules/module.ts';
import { asTaskUser } from './modules/task-user.ts';
import { known, type ModuleParams, notified, text, without, yes } from './modules/values.ts';
import type { Parts } from './parts.ts';
import { type Guard, HostMember } from './registered.ts';
import { afterEarlier } from './repeats.ts';
import type { Readings, RoleAssets } from './role-assets.ts';
import { TaskResults } from './task-results.ts';
import type { Variables } from './variables.ts';

/** The state of the play that a `TaskRunner` depends on. */
export interface RunnerOptions {
  readonly variables: Variables;
  readonly engine: Engine;
  readonly readings: Readings;
  /** True for code that was generated without `format: 2`. */
  readonly isLegacy: boolean;
  /** The name of the play, or of the role that is used without one. */
  readonly playName: string;
  readonly parts: Parts;
  /** True on the host that runs `run_once` tasks. */
  readonly isFirstHost: boolean;
  /** Returns the role whose tasks are currently running. */
  readonly role: () => Pick<RoleAssets, 'name' | 'file' | 'files' | 'project'>;
  readonly notify: (topic: string, ids: readonly string[]) => void;
}

/** Turns single tasks into items, under the conditions, keywords and loops that enclose them. */
export class TaskRunner {
  readonly items: Item[] = [];
  /** The items of the enclosing loops, innermost last. */
  readonly loopItems: unknown[] = [];
  /** The number of tasks so far that were not skipped. */
  taskCount = 0;
  /** True after `meta: end_host`. */
  hasEnded = false;
  readonly results: TaskResults;
  readonly #options: RunnerOptions;
  #guard: Guard = {};
  /** The keywords of the enclosing play, roles and blocks, innermost last. */
  #levels: readonly Keywords[] = [];

  constructor(options: RunnerOptions) {
    this.#options = options;
    this.results = new TaskResults(options.variables, options.isLegacy);
  }

  /** True if only the host can tell whether the current task runs. */
  get isGuarded(): boolean {
    return this.#guard.shell !== undefined || this.#guard.changed !== undefined;
  }

  /** True if an earlier task has set a variable that makes an enclosing condition false. */
  get isSkipped(): boolean {
    if (this.hasEnded) return true;
    return this.#levels.some((level) =>
      this.#split(level).planned.some((condition) => this.evaluate(condition) === false),
    );
  }

  get isFirstHost(): boolean {
    return this.#options.isFirstHost;
  }

  get parts(): Parts {
    return this.#options.parts;
  }

  get playName(): string {
    return this.#options.playName;
  }

  /** The conditions and environments that a host task inherits unevaluated. */
  get hostScope(): Pick<TaskScope, 'conditions' | 'environments'> {
    return {
      conditions: this.#levels.flatMap((level) => this.#split(level).onHost),
      environments: this.#levels.map(({ environment }) => environment),
    };
  }

  /** From the first condition that reads a result of a host task, the host evaluates all the others too. */
  #split({ when = [] }: Keywords): { readonly planned: readonly string[]; readonly onHost: readonly string[] } {
    const first = when.findIndex((condition) => readsRecorded(namesInCondition(condition), this.#options.variables));
    return first === -1 ? { planned: when, onHost: [] } : { planned: when.slice(0, first), onHost: when.slice(first) };
  }

  /** Evaluates some of a host task's keywords, including inherited ones. */
  keywords(own: Keywords, names: readonly string[]): ModuleParams {
    const pick = (level: Keywords) =>
      Object.fromEntries(Object.entries(level).filter(([name]) => names.includes(name)));
    return inherit([...this.#levels, own].map(pick), {}, this.#options.variables, names.includes('become'));
  }

  /** @throws JinjaError if an enclosing condition can only be evaluated by a host task */
  assertPlanned(what: string): void {
    const [condition] = this.hostScope.conditions;
    if (condition !== undefined) throw new JinjaError('on_host', `${what} depends on ${condition}: use t.onHost`);
  }

  withoutConditions(work: () => void): void {
    const levels = this.#levels;
    this.#levels = [];
    try {
      work();
    } finally {
      this.#levels = levels;
    }
  }

  /** Adds a host task. If it notifies handlers, a command after it passes on whether it has changed anything. */
  addHostTask(name: string, data: HostTaskData, options: ModuleParams, at: Place): void {
    const item = {
      kind: 'ansible.task',
      key: this.#titled(name),
      params: {},
      guard: this.#guard,
      at,
      notify: [],
      ...this.#placeOf(options),
    } as const;
    const key = this.#uniqueKey(item);
    const marker = data.topics.length === 0 ? undefined : markerPath(this.playName, key);
    this.items.push({ ...item, key, params: { ...data, marker } });
    if (marker === undefined) return;
    const relay = { ...item, kind: 'command', key: `notify the handlers of ${key}`.slice(-200), guard: {} } as const;
    this.items.push({ ...relay, params: relayParams(marker) });
    for (const topic of data.topics) this.#options.notify(topic, [idOf(relay)]);
  }

  evaluate(condition: string | Expression): Judged {
    const node = typeof condition === 'string' ? readExpression(condition) : condition;
    return evaluateCondition(node, this.#options.variables, this.#options.engine);
  }

  withGuard(judged: Judged, then: () => void): void {
    const previous = this.#guard;
    const guard = both(judged, previous);
    if (typeof guard === 'boolean') {
      if (guard) then();
      return;
    }
    this.#guard = guard;
    try {
      then();
    } finally {
      this.#guard = previous;
    }
  }

  withKeywords(keywords: Keywords, then: () => void): void {
    const judged = this.#split(keywords).planned.reduce<Judged>(
      (all, condition) => (all === false ? false : both(all, this.evaluate(condition))),
      true,
    );
    const previous = this.#levels;
    this.#levels = [...previous, keywords];
    try {
      this.withGuard(judged, then);
    } finally {
      this.#levels = previous;
    }
  }

  /** Returns a function that runs `work` with the keywords of this moment, apart from conditions and notifications. */
  capture(): (work: () => void) => void {
    const captured = this.#levels.map(({ when: _, notify: __, ...keywords }) => keywords);
    return (work) => {
      const [levels, loopItems] = [this.#levels, this.loopItems.splice(0)];
      this.#levels = captured;
      try {
        work();
      } finally {
        this.#levels = levels;
        this.loopItems.push(...loopItems);
      }
    };
  }

  /** Reports Jinja errors at the task's source location. */
  at<Value>(at: Place, work: () => Value): Value {
    try {
      return work();
    } catch (error) {
      if (!(error instanceof JinjaError)) throw error;
      throw new RoleError('bad_params', `${this.#options.role().name}: ${error.message}`, { at, cause: error });
    }
  }

  run(module: Module, name: string, given: ModuleParams, own: ModuleParams, at: Place): void {
    const { variables, readings, isLegacy } = this.#options;
    if (this.isSkipped) {
      if (typeof own.register === 'string') this.results.skip([own.register]);
      return;
    }
    this.assertPlanned(name);
    const options = isLegacy ? without(known(own)) : inherit(this.#levels, without(known(own)), variables);
    const register = typeof options.register === 'string' ? options.register : undefined;
    if (yes(options, 'run_once') && !this.#options.isFirstHost) {
      const result = new HostMember(register ?? '', ', because its task runs only on the first host');
      if (register !== undefined) variables.add({ [register]: result }, 'set_fact');
      return;
    }
    if (!isLegacy) checkArguments(name, module, given, own);
    this.taskCount++;
    const startIndex = this.items.length;
    const isAsked = register !== undefined && readings.names.includes(register);
    const result = module.run(without(known(given)), this.#contextFor(name, { ...options, isAsked }, at));
    const isSilent = !isLegacy && options.changed_when === false;
    const ids = isSilent ? [] : this.items.slice(startIndex).flatMap((item) => (item.isSilent ? [] : [idOf(item)]));
    if (!isLegacy && ids.length > 0) for (const topic of notified(options)) this.#options.notify(topic, ids);
    if (register === undefined) return;
    if (isAsked && result?.program !== undefined) readings.note?.(register, result.program);
    const answer = readings.answers[register];
    this.results.add(
      register,
      { ids, isAsked, answer, item: this.loopItems.at(-1), ...result },
      this.loopItems.length > 0,
    );
  }

  #contextFor(name: string, options: ModuleParams, at: Place): ModuleContext {
    const { variables, isLegacy, role } = this.#options;
    const notify = isLegacy ? notified(options) : [];
    const itemOf = (kind: Item['kind'], key: string, params: ModuleParams): Item => ({
      kind,
      key,
      params,
      guard: this.#guard,
      at,
      notify,
      ...this.#placeOf(options),
    });
    const add: ModuleContext['add'] = (kind, key, params = {}) => {
      const item = itemOf(kind, key, params);
      return (isLegacy ? [item] : afterEarlier(item, this.items)).map((each) => this.#add(each)).includes(true);
    };
    return {
      name: this.#titled(name),
      options,
      variables,
      isLegacy,
      isTriggered: this.#guard.changed !== undefined,
      file: role().file,
      files: role().files,
      project: role().project,
      add: isLegacy ? add : asTaskUser(add, options),
      addSilentCommand: (key, params) => this.#add({ ...itemOf('command', key, params), notify: [], isSilent: true }),
      where: (shell, then) => this.withGuard({ shell }, then),
    };
  }

  #placeOf(options: ModuleParams): Pick<Item, 'part' | 'delegate'> {
    const [part, delegate] = [this.#options.parts.current, text(options, 'delegate_to')];
    if ((delegate !== undefined) !== this.#options.parts.isDelegated)
      throw new JinjaError('unsupported', '`delegate_to` and t.delegate must be used together');
    return part === 0 ? {} : { part, delegate };
  }

  /** Appends the loop item to the name, because all iterations share one task name. */
  #titled(name: string): string {
    const item = this.loopItems.at(-1);
    const label = isDict(item) ? (item.name ?? item.key) : item;
    return typeof label === 'string' || typeof label === 'number' ? `${name} (${label})`.slice(0, 200) : name;
  }

  #add(item: Item): boolean {
    // A task that repeats an earlier one finds nothing to change, so it notifies no handler either.
    const last =
      this.#options.isLegacy || isNamed(item) ? undefined : this.items.findLast(({ key }) => key === item.key);
    if (last !== undefined && isDeepStrictEqual({ ...last, at: item.at }, item)) return false;
    this.items.push({ ...item, key: this.#uniqueKey(item) });
    return true;
  }

  #uniqueKey(item: Item): string {
    if (this.#options.isLegacy && item.kind === 'wait') return item.key;
    const isTaken = isNamed(item) && this.items.some((existing) => idOf(existing) === idOf(item));
    const count = this.items.filter((existing) => isNamed(existing) && existing.key.startsWith(item.key)).length + 1;
    return isTaken ? `${item.key} (${count})` : item.key;
  }
}
