import { type Dict, isDict, isList } from './jinja/values.ts';
import { Registered, type Result } from './registered.ts';
import { Literal, type Variables } from './variables.ts';

const SKIPPED: Dict = { changed: false, failed: false, skipped: true };

/** Stores the results that tasks register. As in Ansible, a task that is skipped also replaces an earlier result. */
export class TaskResults {
  readonly #variables: Variables;
  readonly #isLegacy: boolean;
  /** The results so far of the task inside `collect`. */
  #collected: Registered[] | undefined;

  constructor(variables: Variables, isLegacy: boolean) {
    this.#variables = variables;
    this.#isLegacy = isLegacy;
  }

  add(name: string, result: Result, isInLoop: boolean): void {
    const registered = new Registered(name, result);
    this.#collected?.push(registered);
    if (!this.#isLegacy || !isInLoop) {
      this.#set(name, registered);
      return;
    }
    const previous = this.#variables.get(name);
    const results = [...(isDict(previous) && isList(previous.results) ? previous.results : []), registered];
    this.#set(name, { results, changed: registered.member('changed') });
  }

  /** @param iterations the variables for each item of a loop */
  skip(names: readonly string[], iterations?: readonly Dict[]): void {
    const results = iterations?.map((values) => ({ ...SKIPPED, ...values }));
    for (const name of names) this.#set(name, new Literal({ ...SKIPPED, ...(results && { results }) }));
  }

  /** Runs one task with its conditions and loop, and registers the result of the whole. */
  collect(name: string, hasLoop: boolean, task: () => void): void {
    const [previous, results] = [this.#variables.raw(name), [] as Registered[]];
    this.#collected = results;
    try {
      task();
    } finally {
      this.#collected = undefined;
    }
    if (results.length === 0) {
      // A `run_once` task on another host has stored a placeholder.
      if (this.#variables.raw(name) === previous)
        this.#set(name, new Literal(hasLoop ? { ...SKIPPED, results } : SKIPPED));
    } else if (hasLoop) {
      const whole = new Registered(name, { ids: results.flatMap(({ ids }) => ids) });
      this.#set(name, { results, changed: whole.member('changed'), failed: false, skipped: false });
    }
  }

  #set(name: string, value: unknown): void {
    this.#variables.add({ [name]: value }, 'set_fact');
  }
}
