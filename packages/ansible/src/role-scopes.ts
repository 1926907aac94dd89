import { HandlerList, type LoadedHandler } from './handler-list.ts';
import { JinjaError } from './jinja/error.ts';
import { type Dict, textOf } from './jinja/values.ts';
import type { Current, Included, RoleAssets, RoleEntry } from './role-assets.ts';
import type { TaskRunner } from './task-runner.ts';
import type { Variables } from './variables.ts';

/** A role, with the entry of a play or dependency list that refers to it. */
interface Link<Play> {
  readonly included: Included<Play>;
  readonly entry: Omit<RoleEntry, 'role'>;
}

/** Runs `work` with certain variables and keywords. */
type Scope = (work: () => void) => void;

/** The state of a role that a task will import. */
interface Reserved {
  scope?: Scope;
  wasNotified: boolean;
}

/** Tracks which variables, keywords and handlers the roles of a play bring into scope. */
export class RoleScopes<Play> {
  readonly #handlers = new HandlerList<Play>();
  readonly #variables: Variables;
  readonly #current: Current<Play>;
  readonly #runner: TaskRunner;
  readonly #skipResults: (names: readonly string[]) => void;
  /** The entries that have run, so that a shared dependency runs only once. */
  readonly #completed = new Map<object, Set<string>>();
  readonly #notifications: (readonly [topic: string, ids: readonly string[]])[] = [];
  readonly #imports = new Map<object, Reserved>();
  #isFlushing = false;
  /** The roles that are running, innermost last. */
  #chain: readonly Link<Play>[] = [];

  constructor(
    variables: Variables,
    current: Current<Play>,
    runner: TaskRunner,
    skipResults: (names: readonly string[]) => void,
  ) {
    this.#skipResults = skipResults;
    this.#variables = variables;
    this.#current = current;
    this.#runner = runner;
  }

  /** Makes a role's defaults and variables visible to the rest of the play. */
  expose(entry: RoleEntry): void {
    const included = this.#current.include(entry.role);
    for (const { defaults } of [...this.#dependenciesOf(included), included])
      this.#variables.add(defaults, 'play defaults');
    this.#variables.add(this.#exportsOf(entry), 'exposed role vars');
  }

  /** Returns the variables that a role shares. In ansible-core 2.14, they include the `vars` of its entry. */
  #exportsOf({ role, vars: entryVars = {} }: RoleEntry): Dict {
    const { dependencies, vars } = this.#current.include(role);
    return merge([...dependencies.map((entry) => this.#exportsOf(entry)), this.#isVersion14 ? entryVars : {}, vars]);
  }

  /** Adds the handlers of a role and its dependencies to the play. */
  loadHandlers(entry: RoleEntry): void {
    const scope = this.#capture();
    this.#addRoleHandlers(entry, () => scope);
  }

  loadPlayHandlers(): void {
    this.#addHandlers(this.#current.role, undefined, this.#capture());
  }

  /** Ansible loads imported roles before the play starts, but their scope is only known once the import is reached. */
  reserveImport(role: object): void {
    const reserved: Reserved = { wasNotified: false };
    this.#imports.set(role, reserved);
    this.#addRoleHandlers({ role }, () => {
      // The handlers of an import that is skipped are skipped too.
      reserved.wasNotified ||= reserved.scope === undefined && this.#runner.isGuarded && this.#isFlushing;
      return reserved.scope ?? (() => {});
    });
  }

  /** Brings a role's variables and handlers into the play, when `import_role` is reached. */
  import(role: object): void {
    const reserved = this.#imports.get(role);
    if (reserved === undefined) {
      this.expose({ role });
      this.loadHandlers({ role });
    } else if (reserved.wasNotified) {
      throw new JinjaError('unsupported', 'a handler of this role is due before its import: import the role earlier');
    } else reserved.scope = this.#capture();
  }

  /** A handler runs in the scope in which it was loaded, wherever it is flushed. */
  #capture(): Scope {
    const [withVariables, withKeywords] = [this.#variables.capture(), this.#runner.capture()];
    const [role, chain] = [this.#current.role, this.#chain];
    return (work) => withVariables(() => withKeywords(() => this.#switchTo(role, chain, work)));
  }

  #addRoleHandlers({ role, ...entry }: RoleEntry, scopeOf: () => Scope, parents: readonly Link<Play>[] = []): void {
    const included = this.#current.include(role);
    const links = [...parents, { included, entry }];
    for (const dependency of included.dependencies) this.#addRoleHandlers(dependency, scopeOf, links);
    this.#addHandlers(included.role, included.role.name, (work) => scopeOf()(() => this.#enterAll(links, work)));
  }

  #addHandlers({ handlers }: RoleAssets<Play>, role: string | undefined, within: Scope): void {
    this.#handlers.add(Object.entries(handlers).map(([key, handler]) => ({ key, handler, role, within })));
  }

  /** Notifies handlers. Since ansible-core 2.15, they are only looked up when they are flushed. */
  notify(topic: string, ids: readonly string[]): void {
    const isImmediate = this.#isFlushing || (this.#isVersion14 && this.#find(topic).length > 0);
    if (isImmediate) this.#deliver(topic, ids);
    else this.#notifications.push([topic, ids]);
  }

  get #isVersion14(): boolean {
    return this.#variables.minorVersion === 14;
  }

  #find(topic: string): readonly LoadedHandler<Play>[] {
    return this.#handlers.find(topic, (loaded) => this.#nameOf(loaded), this.#isVersion14);
  }

  #deliver(topic: string, ids: readonly string[]): void {
    const found = this.#find(topic);
    if (found.length === 0)
      throw new JinjaError('value', `${ids[0]} notifies "${topic}", but the play has no such handler`);
    for (const loaded of found) this.#handlers.notify(loaded, ids);
  }

  #nameOf({ key, handler, within }: LoadedHandler<Play>): string {
    let name = handler.name ?? key;
    if (!name.includes('{{')) return name;
    try {
      within(() => {
        name = textOf(this.#variables.fill(name));
      });
    } catch (error) {
      // Ansible also skips a handler whose name uses an undefined variable.
      if (!(error instanceof JinjaError) || error.code !== 'undefined') throw error;
    }
    return name;
  }

  /** Runs the notified handlers. `run` receives each one under the condition that a notifying task has changed. */
  flush(run: (loaded: LoadedHandler<Play>) => void): void {
    if (this.#runner.isGuarded || this.#runner.hostScope.conditions.length > 0)
      throw new JinjaError('on_host', 'cannot flush handlers under a condition on the host');
    for (const [topic, ids] of this.#notifications.splice(0)) this.#deliver(topic, ids);
    this.#isFlushing = true;
    this.#runner.parts.flush(() =>
      this.#handlers.flush((loaded, changed) =>
        this.#runner.withGuard({ changed }, () => loaded.within(() => run(loaded))),
      ),
    );
    this.#isFlushing = false;
  }

  /** Runs a role after its dependencies. With `once`, an identical entry that has already run is skipped. */
  run({ role, ...entry }: RoleEntry, once: boolean, tasks: (included: Included<Play>, isMain: boolean) => void): void {
    const included = this.#current.include(role);
    const signature = JSON.stringify([entry.params, entry.vars, entry.when, entry.tags]);
    const completed = this.#completed.get(role) ?? new Set();
    this.#completed.set(role, completed);
    let isReached = false;
    this.#enter({ included, entry }, () => {
      isReached = true;
      for (const dependency of included.dependencies) this.run(dependency, true, (other) => tasks(other, false));
      if (once && !included.allowsDuplicates && completed.has(signature)) return;
      // A role whose tasks were all skipped does not count as having run.
      const count = this.#runner.taskCount;
      tasks(included, true);
      if (once && this.#runner.taskCount > count) completed.add(signature);
    });
    if (!isReached) this.#skipResults(entry.registers ?? []);
  }

  #enterAll([link, ...rest]: readonly Link<Play>[], work: () => void): void {
    if (link === undefined) work();
    else this.#enter(link, () => this.#enterAll(rest, work));
  }

  #enter(link: Link<Play>, work: () => void): void {
    const { included, entry } = link;
    const { vars = {}, params = {}, tags: _, registers: __, unconverted, ...keywords } = entry;
    const exported = included.dependencies.map((dependency) => this.#exportsOf(dependency));
    const defaults = [...this.#dependenciesOf(included), ...this.#chain.map((parent) => parent.included), included];
    const restores = [
      this.#variables.add(merge(defaults.map((role) => role.defaults)), 'role defaults'),
      this.#variables.add(merge([...exported, included.vars, vars]), 'role vars'),
      this.#variables.add(params, 'role params'),
      this.#variables.add(
        {
          role_name: included.role.name,
          ansible_role_name: included.role.name,
          role_path: `/roles/${included.role.name}`,
        },
        'scoped built in',
      ),
    ];
    const checked = (): void => {
      if (unconverted !== undefined && !this.#runner.isSkipped) throw new JinjaError('unsupported', unconverted);
      work();
    };
    try {
      this.#switchTo(included.role, [...this.#chain, link], () => this.#runner.withKeywords(keywords, checked));
    } finally {
      for (const restore of restores) restore();
    }
  }

  #switchTo(role: RoleAssets<Play>, chain: readonly Link<Play>[], work: () => void): void {
    const [previousRole, previousChain] = [this.#current.role, this.#chain];
    [this.#current.role, this.#chain] = [role, chain];
    try {
      work();
    } finally {
      [this.#current.role, this.#chain] = [previousRole, previousChain];
    }
  }

  #dependenciesOf({ dependencies }: Included<Play>): readonly Included<Play>[] {
    return dependencies.flatMap(({ role }) => {
      const included = this.#current.include(role);
      return [...this.#dependenciesOf(included), included];
    });
  }
}

const merge = (all: readonly Dict[]): Dict => Object.assign({}, ...all);
