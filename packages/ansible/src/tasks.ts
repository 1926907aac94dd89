import { RoleError } from '@rolecall/roles';
import { placeOf } from '@rolecall/roles/declare';
import { type Calls, type HostCalls, titleOf } from './calls.ts';
import type { ConditionCalls } from './condition-calls.ts';
import { afterChanges, type Handler, handle, joined, type Vars } from './handlers.ts';
import type { HostTasks } from './host-task/host-tasks.ts';
import type { Item, Place } from './items.ts';
import type { Engine } from './jinja/engine.ts';
import { JinjaError } from './jinja/error.ts';
import { type Dict, textOf } from './jinja/values.ts';
import type { Keywords } from './keywords.ts';
import { includeLegacyRole } from './legacy-include.ts';
import { type Extended, loopVariables, mapValues } from './loop-variables.ts';
import { itemsFor, loopItems } from './loops.ts';
import { type ModuleName, modules } from './modules/index.ts';
import { ownModule } from './modules/own-module.ts';
import type { ModuleParams } from './modules/values.ts';
import type { Parts } from './parts.ts';
import { rejectProcedures } from './procedures.ts';
import { resolveFact } from './resolve-fact.ts';
import type { Current, IncludeOptions, RoleAssets, TaskOptions } from './role-assets.ts';
import type { RoleScopes } from './role-scopes.ts';
import { attemptTask, failTask } from './task-errors.ts';
import type { TaskRunner } from './task-runner.ts';
import { variablesFrom } from './variable-files.ts';
import { asData, factValue, type Variables } from './variables.ts';

/** The API that a converted role's tasks are written against. */
export type Play = Tasks & Calls & HostCalls & ConditionCalls;

/** The state of one play on one host. */
export interface PlayState {
  readonly variables: Variables;
  readonly current: Current<Play>;
  readonly runner: TaskRunner;
  readonly hostTasks: HostTasks;
  readonly parts: Parts;
  readonly warn: Engine['warn'];
  /** Undefined for code that was generated without `format: 2`. */
  readonly scopes: RoleScopes<Play> | undefined;
}

/** Evaluates Ansible tasks in order and collects the resources that they declare. */
export class Tasks {
  readonly vars: Vars;
  readonly #variables: Variables;
  /** The role whose tasks are currently running. */
  readonly #current: Current<Play>;
  readonly #runner: TaskRunner;
  readonly #hostTasks: HostTasks;
  readonly #scopes: RoleScopes<Play> | undefined;
  readonly #legacyHandlers: Record<string, Handler<Play>>;

  constructor({ variables, current, runner, hostTasks, scopes }: PlayState) {
    this.#hostTasks = hostTasks;
    this.#variables = variables;
    this.#current = current;
    this.#runner = runner;
    this.#scopes = scopes;
    this.#legacyHandlers = { ...current.role.handlers };
    const get = (_: object, name: string | symbol): unknown => {
      if (typeof name === 'symbol') return undefined;
      const value = this.#runner.at(placeOf(get), () => this.#variables.get(name));
      if (value !== undefined) return value;
      failTask(new RoleError('bad_params', `${this.#role.name}: variable ${name} is undefined`, { at: placeOf(get) }));
      return name;
    };
    this.vars = new Proxy({}, { get, has: (_, name) => this.has(String(name)) });
  }

  get #role(): RoleAssets<Play> {
    return this.#current.role;
  }

  /** Returns true if a variable is defined. */
  has(name: string): boolean {
    return this.#variables.isDefined(name);
  }

  /** Evaluates a Jinja expression. */
  jinja(expression: string): unknown {
    const at = placeOf(this.jinja);
    return attemptTask(() => this.#runner.at(at, () => this.#variables.evaluate(expression)));
  }

  /** Evaluates a condition that doesn't depend on the host. */
  is(condition: string): boolean {
    return this.#runner.at(placeOf(this.is), () => {
      const judged = this.#runner.evaluate(condition);
      if (typeof judged === 'boolean') return judged;
      throw new JinjaError('on_host', `this condition can only be evaluated on the host: ${condition}`);
    });
  }

  /** Renders the Jinja in a string. */
  fill(template: string): unknown {
    return this.#runner.at(placeOf(this.fill), () => this.#variables.fill(template));
  }

  /** Declares the tasks in `then` under a condition. Host-dependent parts are evaluated on the host. */
  when(condition: string, then: () => void): void {
    const judged = this.#runner.at(placeOf(this.when), () => this.#runner.evaluate(condition));
    this.#runner.withGuard(judged, then);
  }

  /** Passes keywords on to the tasks in `then`, like Ansible's `block`. */
  block(keywords: Keywords, then: () => void): void {
    this.#runner.at(placeOf(this.block), () => this.#runner.withKeywords(keywords, then));
  }

  /** Iterates over a list, and exposes each item to expressions as `name`. */
  *loop(
    over: unknown,
    name = 'item',
    index?: string,
    extended?: Extended,
  ): Generator<Item['params'][string] & Vars[string]> {
    const items = this.#runner.at(placeOf(this.loop), () =>
      loopItems(over, this.#scopes === undefined).map((item) => this.#variables.fillKeys(item)),
    );
    for (const [i, item] of items.entries()) {
      const values = mapValues(loopVariables({ variable: name, index, extended }, items, i), (value) =>
        this.#asData(value),
      );
      const restore = this.#variables.add(values, 'scoped built in');
      this.#runner.parts.reachItem(this.#runner.loopItems.length);
      this.#runner.loopItems.push(item);
      try {
        yield item;
      } finally {
        this.#runner.loopItems.pop();
        restore();
      }
    }
  }

  /** Sets variables. Their templates are evaluated immediately. */
  set_fact(values: Dict): void {
    const converts = this.#scopes !== undefined && this.#variables.minorVersion < 19;
    const stored = (value: unknown) =>
      this.#asData(factValue(resolveFact(value, this.#variables, this.#runner), converts));
    const entries = () => Object.entries(values).map(([name, value]) => [name, stored(value)]);
    this.#runner.at(placeOf(this.set_fact), () => this.#assign('set_fact', () => Object.fromEntries(entries())));
  }

  #asData(value: unknown): unknown {
    return this.#scopes === undefined ? value : asData(value);
  }

  #assign(source: 'set_fact' | 'include_vars', values: () => Dict): void {
    if (this.#runner.isSkipped) return;
    if (this.#scopes !== undefined && this.#runner.isGuarded)
      throw new JinjaError('on_host', `${source} cannot depend on a condition that only the host can evaluate`);
    this.#runner.assertPlanned(source);
    this.#runner.taskCount++;
    this.#variables.add(values(), source);
  }

  /** Returns the items of a `with_*` loop, such as `with_dict`. `folder` replaces `files` next to the playbook. */
  items(keyword: string, over: unknown, folder?: string): readonly unknown[] {
    const files = { ...this.#role, folder };
    return this.#runner.at(placeOf(this.items), () => itemsFor(keyword, over, files, this.#scopes === undefined));
  }

  /** Runs a task file whose name depends on variables. */
  include_tasks(files: Readonly<Record<string, (t: Play, vars: Vars) => void>>, name: unknown): void {
    const run = files[textOf(name).replace(`${this.#variables.get('role_path')}/tasks/`, '')];
    if (run !== undefined) {
      run(this as unknown as Play, this.vars);
      return;
    }
    const all = Object.keys(files).join(', ');
    throw new RoleError('bad_params', `${this.#role.name} has no task file ${textOf(name)} (available: ${all})`, {
      at: placeOf(this.include_tasks),
    });
  }

  /** Runs another role's tasks, with that role's variables, templates and handlers. */
  include_role(role: object, options: IncludeOptions = {}): void {
    this.#runRole(role, options, placeOf(this.include_role), (scopes) => {
      if (options.public) scopes.expose({ role });
      scopes.loadHandlers({ role });
    });
  }

  /** Like `include_role`, but the whole play sees the role's variables and handlers. */
  import_role(role: object, options: Omit<IncludeOptions, 'public'> = {}): void {
    this.#runRole(role, options, placeOf(this.import_role), (scopes) => scopes.import(role));
  }

  #runRole(
    role: object,
    { tasks_from: file }: IncludeOptions,
    at: Place,
    load: (scopes: RoleScopes<Play>) => void,
  ): void {
    const [t, scopes] = [this as unknown as Play, this.#scopes];
    if (scopes === undefined) {
      includeLegacyRole(t, role, this.#current, this.#variables, this.#legacyHandlers);
      return;
    }
    this.#runner.at(at, () => {
      if (this.#runner.isSkipped) return;
      load(scopes);
      scopes.run({ role }, false, ({ tasks, tasksFrom }, isMain) => {
        const run = isMain && file !== undefined ? tasksFrom[file] : tasks;
        if (run === undefined) throw new JinjaError('value', `${file} is not in the role's \`tasksFrom\``);
        run(t, this.vars);
      });
    });
  }

  /** Runs the handlers that have been notified so far. */
  flush_handlers(): void {
    const [runner, scopes] = [this.#runner, this.#scopes];
    if (scopes === undefined) {
      const done = this.finish().map((item) => ({ ...item, notify: [] }));
      runner.items.splice(0, runner.items.length, ...done);
      return;
    }
    runner.at(placeOf(this.flush_handlers), () => {
      this.#hostTasks.assertOutsideRecovery('flush_handlers');
      if (!runner.isSkipped) scopes.flush(({ handler }) => handler.run(this as unknown as Play, this.vars));
    });
  }

  /** Loads the variables from a file in `vars/`. */
  include_vars(file: unknown, as?: string): void {
    const at = placeOf(this.include_vars);
    const found = variablesFrom(textOf(file), this.#role, at);
    const values = as === undefined ? found : { [as]: found };
    this.#runner.at(at, () => {
      if (this.#hostTasks.mayNotReach) this.#hostTasks.includeVars(textOf(file), values, at);
      else this.#assign('include_vars', () => values);
    });
  }

  /** Runs `then` with additional variables in scope. Those of an include take precedence over facts. */
  with(values: Dict, then: () => void, source: 'task vars' | 'include params' = 'task vars'): void {
    const restore = this.#variables.add(values, source);
    try {
      then();
    } finally {
      restore();
    }
  }

  /** Fails the plan with a message. Under a condition that only the host can evaluate, it fails the apply there. */
  fail(message: unknown): void {
    const at = placeOf(this.fail);
    if (this.#runner.isSkipped) return;
    this.#runner.at(at, () => this.#runner.assertPlanned('fail'));
    if (this.#scopes === undefined || !this.#runner.isGuarded)
      throw new RoleError('bad_params', `${this.#role.name}: ${textOf(message)}`, { at });
    const argv = ['sh', '-c', 'printf "%s\\n" "$1" >&2; exit 1', 'fail', textOf(message)];
    this.run('command', `fail: ${textOf(message)}`.slice(0, 120), { argv }, {}, at);
  }

  /** Runs one task, given its module and parameters. */
  run(module: ModuleName, name: string, given: ModuleParams, options: TaskOptions, at: Place): void {
    this.#runner.at(at, () => {
      this.#hostTasks.assertOutsideRecovery(name);
      this.#hostTasks.assertNotEnded(name);
      this.#runner.run(modules[module], name, given, { ...options }, at);
    });
  }

  /** Declares a task that runs the original Ansible module on the host. */
  module(name: string, given: ModuleParams = {}, options: TaskOptions = {}): void {
    const at = placeOf(this.module);
    this.#runner.at(at, () => {
      this.#hostTasks.assertOutsideRecovery(name);
      this.#hostTasks.assertNotEnded(name);
      const own = { accepts: [], run: ownModule(name, this.#role.packed) };
      this.#runner.run(own, titleOf(name, given), given, { ...options }, at);
    });
  }

  /** Placeholder for an unconverted task. It is a type error until you replace it. */
  todo(task: never): void {
    const at = placeOf(this.todo);
    failTask(new RoleError('bad_role', `${this.#role.name}: this task was not converted: ${task}`, { at }));
  }

  /** Returns all declared items, including those of the notified handlers. */
  finish(): readonly Item[] {
    const { items } = this.#runner;
    if (this.#scopes !== undefined) {
      const own = items.filter(({ delegate }) => delegate === undefined);
      rejectProcedures(own);
      return [...joined(own.map(afterChanges)), ...items.filter(({ delegate }) => delegate !== undefined)];
    }
    return handle(items, this.#legacyHandlers, (changed, handler) => {
      const startIndex = items.length;
      this.#runner.withGuard({ changed }, () => handler.run(this as unknown as Play, this.vars));
      return items.splice(startIndex);
    });
  }
}
