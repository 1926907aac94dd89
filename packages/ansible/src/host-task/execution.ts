import { JinjaError } from '../jinja/error.ts';
import { assertKnown, type Dict, isDict, isList, omit, textOf } from '../jinja/values.ts';
import { itemsFor, loopItems } from '../loops.ts';
import { argumentsFor, contentOf, floatsAsText, moduleToRun } from '../modules/module-arguments.ts';
import { factValue, Literal, Variables } from '../variables.ts';
import { copyDirectory } from './copy-directory.ts';
import { hostEngine } from './host-engine.ts';
import { FILE_PLACEHOLDER, type ModuleRequest } from './run-module.ts';
import { type Call, decode, type TaskSpec } from './spec.ts';

/** A task's access to its host. */
export interface Effects {
  readonly run: (request: ModuleRequest) => Promise<Dict>;
  readonly sleep: (ms: number) => Promise<unknown>;
  /** The IDs of the watched resources that have changed. */
  readonly changed: readonly string[];
}

export const SKIPPED: Dict = { changed: false, skipped: true, skip_reason: 'Conditional result was False' };

const NO_FILES = { files: () => [], variables: {} };

/** Runs one task the way that Ansible's task executor does: loop, conditions, retries, and the verdict on the result. */
export class Execution {
  /** The host's facts, including this task's changes. */
  readonly facts: Record<string, unknown>;
  readonly #task: TaskSpec;
  readonly #effects: Effects;
  /** The variables that this task has set so far. */
  readonly #own = new Set<string>();

  constructor(task: TaskSpec, facts: Dict, effects: Effects) {
    this.#task = task;
    this.facts = { ...facts };
    this.#effects = effects;
  }

  /** Returns the task's result, and registers it. */
  async run(): Promise<Dict> {
    const { loop, calls } = this.#task;
    const result = await failOnJinjaError(async () => {
      if (loop === undefined) return calls[0] === undefined ? SKIPPED : this.#item(calls[0], {});
      const results: Dict[] = [];
      for (const [index, [call, item]] of this.#items().entries()) {
        const scope = { [loop.variable]: item, ...(loop.index === undefined ? {} : { [loop.index]: index }) };
        const own = await failOnJinjaError(() => this.#item(call, scope));
        results.push({ ...own, ...scope, ansible_loop_var: loop.variable });
      }
      return summaryOf(results);
    });
    this.register(result);
    return result;
  }

  register(result: Dict): void {
    const { register } = this.#task;
    if (register === undefined) return;
    this.facts[register] = result;
    this.#own.add(register);
  }

  #items(): readonly (readonly [Call, unknown])[] {
    const { loop, calls } = this.#task;
    const [call] = calls;
    if (loop?.keyword === undefined || call === undefined)
      return calls.map((each) => [each, this.#variables(each, {}).get(loop?.variable ?? '')]);
    const variables = this.#variables(call, {});
    try {
      const over = evaluated(variables, loop.over);
      const items = loop.keyword === 'loop' ? loopItems(over, false) : itemsFor(loop.keyword, over, NO_FILES);
      return items.map((item) => [call, variables.fillKeys(item)]);
    } catch (error) {
      // A false condition may be there to protect against an undefined list.
      if (error instanceof JinjaError && error.code === 'undefined' && !holds(variables, call.when)) return [];
      throw error;
    }
  }

  #variables(call: Call, scope: Dict): Variables {
    const engine = hostEngine(new Variables(hostEngine()).fill(decode(call.lookups ?? {})) as Dict);
    const variables = new Variables(engine, false, this.#task.minorVersion);
    const planned = decode(call.variables) as Dict;
    const isSet = (name: string) => Object.hasOwn(this.facts, name);
    const facts = [...call.facts, ...this.#own].filter(isSet).map((name) => [name, this.facts[name]]);
    const watched = Object.entries(call.watches).map(([name, ids]) => [
      name,
      { changed: ids.some((id) => this.#effects.changed.includes(id)), failed: false },
    ]);
    const known = { ...Object.fromEntries([...watched, ...facts]), ...scope };
    variables.add(planned, 'inventory');
    variables.add(
      Object.fromEntries(Object.entries(known).map(([name, value]) => [name, new Literal(value)])),
      'set_fact',
    );
    const gathered = { ...(variables.get('ansible_facts') as Dict), ...(this.facts.ansible_facts as Dict) };
    variables.add({ ansible_facts: new Literal(gathered) }, 'set_fact');
    return variables;
  }

  async #item(call: Call, scope: Dict): Promise<Dict> {
    const variables = this.#variables(call, scope);
    if (!holds(variables, call.when)) return SKIPPED;
    const { retry } = this.#task;
    for (let attempts = 1; ; attempts++) {
      const result = this.#judge(call, scope, await this.#invoke(call, variables), retry && attempts);
      if (retry === undefined) return result;
      const isDone = retry.until.length === 0 ? !result.failed : holds(this.#variables(call, scope), retry.until);
      if (isDone) return result;
      if (attempts > retry.times) return { ...result, failed: true, attempts: retry.times };
      await this.#effects.sleep(retry.delayMs);
    }
  }

  /** Completes a module's result, and applies `changed_when` and `failed_when` to it. */
  #judge(call: Call, scope: Dict, raw: Dict, attempts: number | undefined): Dict {
    const { changedWhen, failedWhen } = this.#task;
    const result: Record<string, unknown> = { changed: false, failed: (raw.rc ?? 0) !== 0, ...raw };
    for (const stream of ['stdout', 'stderr']) {
      const text = raw[stream];
      if (typeof text === 'string')
        result[`${stream}_lines`] ??= text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r?\n/);
    }
    if (attempts !== undefined) result.attempts = attempts;
    this.register(result);
    if (isDict(raw.ansible_facts) && !result.failed) this.#setFacts(raw.ansible_facts);
    if (raw.skipped === true) return result;
    if (changedWhen !== undefined) result.changed = holds(this.#variables(call, scope), changedWhen);
    if (failedWhen !== undefined) {
      result.failed = holds(this.#variables(call, scope), failedWhen);
      result.failed_when_result = result.failed;
    }
    return result;
  }

  #setFacts(values: Dict): void {
    Object.assign(this.facts, values);
    if (this.#task.module !== 'set_fact')
      this.facts.ansible_facts = { ...(this.facts.ansible_facts as Dict), ...values };
  }

  async #invoke(call: Call, variables: Variables): Promise<Dict> {
    const { module, noLog, timeoutMs, minorVersion } = this.#task;
    if (module === 'assert') return assertion(decode(call.args) as Dict, variables);
    const { content, ...args } = evaluated(variables, call.args) as Dict;
    const all = content === undefined ? args : { content, ...args };
    if (module === 'fail') return { failed: true, msg: args.msg ?? 'Failed as requested from task' };
    if (module === 'debug') return { msg: args.msg === undefined ? 'Hello world!' : args.msg };
    if (module === 'set_fact') {
      const entries = Object.entries(all).map(([name, value]) => [name, factValue(value, minorVersion < 19)]);
      return { ansible_facts: Object.fromEntries(entries) };
    }
    const source = decode(call.file);
    const rendered = typeof source === 'string' ? variables.render(source) : variables.fill(source);
    const given = module === 'copy' && content !== undefined ? content : rendered;
    const file = given === undefined ? undefined : contentOf(given);
    const environment = (evaluated(variables, call.environment) as readonly unknown[]).flat().filter(isDict);
    const hasFile = (file ?? call.directory) !== undefined;
    const request = {
      module: moduleToRun(module),
      args: floatsAsText(argumentsFor(module, all, hasFile ? FILE_PLACEHOLDER : undefined)) as Dict,
      environment: Object.fromEntries(
        environment.flatMap(Object.entries).map(([name, value]) => [name, textOf(value)]),
      ),
      user: call.user,
      file,
      noLog,
      timeoutMs,
    };
    if (call.directory !== undefined) return copyDirectory(call.directory, request, this.#effects.run);
    const result = await this.#effects.run(request);
    if (module === 'reboot') return { ...result, rebooted: result.rc === 0 };
    return module === 'pause' ? { ...result, changed: false } : result;
  }
}

const holds = (variables: Variables, conditions: readonly string[]): boolean =>
  conditions.every((condition) => variables.holds(condition));

/** Evaluates a value completely, and removes the entries that are `omit`. */
function evaluated(variables: Variables, encoded: unknown): unknown {
  const complete = (value: unknown): unknown => {
    assertKnown(value);
    if (isList(value)) return value.map(complete);
    if (!isDict(value)) return value;
    return Object.fromEntries(
      Object.entries(value).flatMap(([key, item]) => (item === omit ? [] : [[key, complete(item)]])),
    );
  };
  return complete(variables.fill(decode(encoded)));
}

function assertion({ that, fail_msg: message, msg = message }: Dict, variables: Variables): Dict {
  const failed = (that as readonly string[]).find((condition) => !holds(variables, [condition]));
  if (failed === undefined) return { msg: 'All assertions passed' };
  return {
    failed: true,
    assertion: failed,
    msg: textOf(variables.fill(msg ?? `Assertion failed: ${failed.replaceAll('{', '(')}`)),
  };
}

/** As in Ansible, an invalid expression fails the task, which `ignore_errors` and `rescue` can handle. */
async function failOnJinjaError(work: () => Promise<Dict>): Promise<Dict> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof JinjaError)) throw error;
    // A gap in our Jinja is not a failure that the playbook expects, so nothing may handle it.
    if (error.code === 'unsupported' || error.code === 'syntax') throw error;
    return { changed: false, failed: true, msg: error.message };
  }
}

function summaryOf(results: readonly Dict[]): Dict {
  const hasFailed = results.some(({ failed }) => failed === true);
  const skipped = results.every((result) => result.skipped === true);
  return {
    results,
    changed: results.some(({ changed }) => changed === true),
    skipped,
    ...(hasFailed ? { failed: true } : {}),
    msg: hasFailed ? 'One or more items failed' : skipped ? 'All items skipped' : 'All items completed',
  };
}
