import type { DiagnosticText } from '@rolecall/protocol/diagnostic';
import { JinjaError } from '../jinja/error.ts';
import { type Dict, isDict, textOf } from '../jinja/values.ts';
import { loopVariables } from '../loop-variables.ts';
import { itemsFor, loopItems, NO_FILES } from '../loops.ts';
import { argumentError, argumentsFor, contentOf, floatsAsText, moduleToRun } from '../modules/module-arguments.ts';
import { Literal, Variables } from '../variables.ts';
import { ACTIONS, assertion, complete, messageOf } from './actions.ts';
import { copyDirectory } from './copy-directory.ts';
import { hostEngine } from './host-engine.ts';
import type { ModuleRequest } from './module-request.ts';
import { FILE_PLACEHOLDER } from './run-module.ts';
import { type Call, decode, type TaskSpec } from './spec.ts';

/** A task's access to its host. */
export interface Effects {
  readonly run: (request: ModuleRequest) => Promise<Dict>;
  readonly sleep: (ms: number) => Promise<unknown>;
}

/** Yields whenever it needs the host, so that a plan can evaluate the tasks that never do. */
type Steps = Generator<(effects: Effects) => Promise<unknown>, Dict, Dict>;

export const SKIPPED: Dict = { changed: false, skipped: true, skip_reason: 'Conditional result was False' };

/** Runs one task the way that Ansible's task executor does: loop, conditions, retries, and the verdict on the result. */
export class Execution {
  /** Warnings about results of Jinja that may differ from Ansible's. */
  readonly differences = new Set<DiagnosticText>();
  /** The host's facts, including this task's changes. */
  readonly facts: Record<string, unknown>;
  readonly #task: TaskSpec;
  readonly #changed: readonly string[];
  /** The variables that this task has set so far. */
  readonly #own = new Set<string>();

  /** @param changed the IDs of the watched resources that have changed */
  constructor(task: TaskSpec, facts: Dict, changed: readonly string[] = []) {
    this.#task = task;
    this.facts = { ...facts };
    this.#changed = changed;
  }

  /** Returns the task's result, and registers it. */
  async run(effects: Effects): Promise<Dict> {
    const steps = this.steps();
    let step = steps.next();
    while (!step.done) step = steps.next((await step.value(effects)) as Dict);
    return step.value;
  }

  *steps(): Steps {
    const result = yield* failOnJinjaError(this.#loop());
    this.register(result);
    return result;
  }

  *#loop(): Steps {
    const { loop, calls } = this.#task;
    if (loop === undefined) return calls[0] === undefined ? SKIPPED : yield* this.#item(calls[0], {});
    const results: Dict[] = [];
    const iterations = this.#items();
    const items = iterations.map(([, item]) => item);
    for (const [index, [call]] of iterations.entries()) {
      const scope = loopVariables(loop, items, index);
      if (index > 0 && loop.pauseMs) yield ({ sleep }) => sleep(Number(loop.pauseMs));
      results.push({ ...(yield* failOnJinjaError(this.#item(call, scope))), ...scope });
      if (loop.breakWhen && holds(this.#variables(call, scope), loop.breakWhen)) break;
    }
    return summaryOf(results);
  }

  /** Records a failure for the enclosing block. */
  catch(result: Dict, message: string): void {
    const { name, module: action, catches } = this.#task;
    Object.assign(this.facts, {
      ansible_failed_result: result,
      ansible_failed_task: { name, action },
      [String(catches)]: message,
    });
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
    const warn = (warning: DiagnosticText) => this.differences.add(warning);
    const variables = new Variables({ ...engine, warn }, false, this.#task.minorVersion);
    const planned = decode(call.variables) as Dict;
    const isSet = (name: string) => Object.hasOwn(this.facts, name);
    const facts = [...call.facts, ...this.#own].filter(isSet).map((name) => [name, this.facts[name]]);
    const watched = Object.entries(call.watches).map(([name, ids]) => [
      name,
      { changed: ids.some((id) => this.#changed.includes(id)), failed: false },
    ]);
    const known = { ...Object.fromEntries([...watched, ...facts]), ...scope };
    variables.add(planned, 'inventory');
    for (const [flag, name, value] of call.overrides ?? [])
      if (isSet(flag)) variables.add({ [name]: decode(value) }, 'include_vars');
    variables.add(
      Object.fromEntries(Object.entries(known).map(([name, value]) => [name, new Literal(value)])),
      'set_fact',
    );
    const gathered = { ...(variables.get('ansible_facts') as Dict), ...(this.facts.ansible_facts as Dict) };
    variables.add({ ansible_facts: new Literal(gathered) }, 'set_fact');
    return variables;
  }

  *#item(call: Call, scope: Dict): Steps {
    const variables = this.#variables(call, scope);
    if (!holds(variables, call.when)) return SKIPPED;
    if (call.error !== undefined) throw new JinjaError('value', call.error);
    const { retry } = this.#task;
    for (let attempts = 1; ; attempts++) {
      const result = this.#judge(call, scope, yield* this.#invoke(call, variables), retry && attempts);
      if (retry === undefined || (this.#task.isExact && result.timedout)) return result;
      const isDone = retry.until.length === 0 ? !result.failed : holds(this.#variables(call, scope), retry.until);
      if (isDone) return result;
      if (attempts > retry.times) return { ...result, failed: true, attempts: retry.times };
      yield ({ sleep }) => sleep(retry.delayMs);
    }
  }

  /** Completes a module's result, and applies `changed_when` and `failed_when` to it. */
  #judge(call: Call, scope: Dict, raw: Dict, attempts: number | undefined): Dict {
    const { changedWhen, failedWhen, module, minorVersion, isExact } = this.#task;
    const result: Record<string, unknown> = { changed: false, failed: (raw.rc ?? 0) !== 0, ...raw };
    for (const stream of ['stdout', 'stderr']) {
      const text = raw[stream];
      if (typeof text === 'string')
        result[`${stream}_lines`] ??= text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r?\n/);
    }
    if (attempts !== undefined) result.attempts = attempts;
    this.register(result);
    if (isDict(raw.ansible_facts) && !result.failed && module !== 'debug') this.#setFacts(raw.ansible_facts);
    if (raw.skipped === true || (isExact && raw.timedout)) return result;
    let key = 'changed_when_result';
    try {
      if (changedWhen !== undefined) result.changed = holds(this.#variables(call, scope), changedWhen);
      key = 'failed_when_result';
      if (failedWhen !== undefined) {
        result.failed = holds(this.#variables(call, scope), failedWhen);
        result[key] = result.failed;
      }
    } catch (error) {
      Object.assign(result, { failed: true, [key]: expectedMessage(error) });
    }
    if (minorVersion >= 19 && (result.failed || raw.failed)) {
      delete result.exception;
      result[result.failed ? 'exception' : 'failed_when_suppressed_exception'] = '(traceback unavailable)';
    }
    return result;
  }

  #setFacts(values: Dict): void {
    const taken = this.#task.mustNotSet?.find((name) => Object.hasOwn(values, name));
    if (taken) throw new JinjaError('unsupported', `it returned the fact ${taken}, which the plan took from elsewhere`);
    Object.assign(this.facts, values);
    if (this.#task.module === 'set_fact') return;
    const short = Object.entries(values).map(([name, value]) => [name.replace(/^ansible_(?!local$)/, ''), value]);
    this.facts.ansible_facts = { ...(this.facts.ansible_facts as Dict), ...Object.fromEntries(short) };
  }

  *#invoke(call: Call, variables: Variables): Steps {
    const { module, noLog, timeoutMs, isExact } = this.#task;
    if (module === 'assert') return assertion(decode(call.args) as Dict, variables);
    const { _variable_params: more = {}, ...named } = evaluated(variables, call.args) as Dict;
    if (!isDict(more)) throw new JinjaError('value', 'the arguments of the task are not a dictionary');
    const all = { ...more, ...named };
    const action = Object.hasOwn(ACTIONS, module) ? ACTIONS[module] : undefined;
    if (action !== undefined) return action(all, variables, this.facts);
    const error = isExact && argumentError(module, all);
    if (error) return { failed: true, msg: error };
    const [{ content }, { directory }] = [all, call];
    const source = decode(call.file);
    const rendered = typeof source === 'string' ? variables.render(source) : variables.fill(source);
    const given = module === 'copy' && content !== undefined ? content : rendered;
    const file = given === undefined ? undefined : contentOf(given);
    const environment = (evaluated(variables, call.environment) as readonly unknown[]).flat().filter(isDict);
    const hasFile = (file ?? directory) !== undefined;
    const request = {
      module: moduleToRun(module),
      args: floatsAsText(argumentsFor(module, all, hasFile ? FILE_PLACEHOLDER : undefined, isExact)) as Dict,
      environment: Object.fromEntries(
        environment.flatMap(Object.entries).map(([name, value]) => [name, textOf(value)]),
      ),
      user: call.user,
      file,
      noLog,
      timeoutMs,
      ...(isExact && { action: module, ...optionsOf(evaluated(variables, call.options) as Dict) }),
    };
    const result = yield ({ run }) => (directory === undefined ? run(request) : copyDirectory(directory, request, run));
    if (module === 'wait_for_connection' && !result.failed) return { elapsed: Number(all.delay ?? 0) };
    if (module === 'reboot') return { ...result, rebooted: result.rc === 0 };
    return module === 'pause' ? { ...result, changed: false } : result;
  }
}

const holds = (variables: Variables, conditions: readonly string[]): boolean =>
  conditions.every((condition) => variables.holds(condition));

const evaluated = (variables: Variables, encoded: unknown): unknown => complete(variables.fill(decode(encoded)));

function optionsOf({
  interpreter = 'auto',
  login = 'root',
  checkMode = false,
  diff = false,
}: Dict): Pick<ModuleRequest, 'interpreter' | 'login' | 'checkMode' | 'diff'> {
  const isOn = (value: unknown) => !/^(n|no|f|false|off|0|None)$/i.test(textOf([value].flat()[0] ?? false));
  const python = textOf(interpreter);
  return {
    login: textOf(login),
    interpreter: /^auto(_|$)/.test(python) ? undefined : python,
    checkMode: isOn(checkMode),
    diff: isOn(diff),
  };
}

/** A gap in our Jinja is not a failure that the playbook expects, so it is thrown again and nothing can handle it. */
function expectedMessage(error: unknown): string {
  if (!(error instanceof JinjaError) || error.code === 'unsupported' || error.code === 'syntax') throw error;
  return messageOf(error);
}

/** As in Ansible, an invalid expression fails the task, which `ignore_errors` and `rescue` can handle. */
function* failOnJinjaError(steps: Steps): Steps {
  try {
    return yield* steps;
  } catch (error) {
    return { changed: false, failed: true, msg: expectedMessage(error) };
  }
}

function summaryOf(results: readonly Dict[]): Dict {
  const hasFailed = results.some(({ failed }) => failed === true);
  const skipped = results.every((result) => result.skipped === true);
  return {
    results,
    changed: results.some(({ changed }) => changed === true),
    skipped,
    ...(results.length === 0 && { skipped_reason: 'No items in the list' }),
    ...(hasFailed ? { failed: true } : {}),
    msg: hasFailed ? 'One or more items failed' : skipped ? 'All items skipped' : 'All items completed',
  };
}
