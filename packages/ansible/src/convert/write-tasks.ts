import { JinjaError } from '../jinja/error.ts';
import { namesIn } from '../jinja/names.ts';
import { isDict, isList } from '../jinja/values.ts';
import type { Code } from './code.ts';
import { allComments, commentsOn } from './comments.ts';
import type { Context, Outcome, Place } from './context.ts';
import { dataCode, entriesCode, literal, writeData } from './expression.ts';
import { MINOR_DIFFERENCES } from './inexact-tasks.ts';
import { inheritedFrom, isNo } from './keywords.ts';
import { LANGUAGE } from './language.ts';
import { loopKeyword, notifiesByItem } from './loop.ts';
import {
  isCommand,
  isReadOnlyCommand,
  NO_OP_MODULES,
  noEquivalentReason,
  outcomeReason,
  READ_ONLY_MODULES,
} from './module-categories.ts';
import { type Condition, conditionsOf } from './names.ts';
import { isForOtherSystems } from './other-systems.ts';
import { parameterDifferences } from './parameters.ts';
import { PROMPT_DIFFERENCE, promptOf } from './prompts.ts';
import { type Entry, readTask, type Task } from './read-task.ts';
import { hasOwnTimeout, REBOOT_TIMEOUT } from './reboot-arguments.ts';
import { Results } from './results.ts';
import { levelOf, type Step, StepChecks } from './step-checks.ts';
import { optionsOf } from './task-options.ts';
import { entriesIn, SET_INSIDE } from './usage.ts';
import { taskData, writeHostTask } from './write-host-task.ts';
import { ScopeWriter } from './write-scope.ts';

/** The condition that implements `run_once` for an include, whose tasks do not inherit the keyword. */
const IS_FIRST_HOST = 'inventory_hostname == ansible_play_hosts[0]';

const FIRST_HOST_ONLY = '`run_once` only runs it on the first host of the play, even if only other hosts reach it';
const FROM_PROJECT =
  "it reads the site's project.ts and project/ instead of the Ansible project. Templates there were not compared with Ansible's output";
const DELEGATED =
  '`delegate_to` splits the play into parts that wait for each other, but a host that skips the enclosing block or role does not wait. The task runs as the user of the host that delegates it';
const NOTIFIES_BY_ITEM =
  '`notify` depends on the loop item. Only the items that change notify their handlers, but Ansible can notify the handlers of all items';

/** Generates the code for a list of tasks, in order. */
export class TaskWriter {
  readonly #code: Code;
  readonly #context: Context;
  readonly #scopes: ScopeWriter;
  readonly #results: Results;
  readonly #checks: StepChecks;

  constructor(code: Code, context: Context) {
    this.#code = code;
    this.#context = context;
    this.#scopes = new ScopeWriter(code, context.usage);
    this.#results = new Results(context);
    this.#checks = new StepChecks(context, this.#results);
  }

  /** Writes all tasks. `scope` identifies the nearest enclosing block that has a condition. */
  all(entries: unknown, place: Place, scope = ''): void {
    for (const entry of isList(entries) ? entries : []) {
      if (!isDict(entry)) continue;
      const task = entry.block === undefined ? readTask(entry) : undefined;
      const title = String(entry.name ?? '').replace(/\s+/g, ' ');
      const step = { entry, task, level: levelOf(task), title, at: `${place.name}:${place.file.lineOf(entry) ?? 1}` };
      try {
        this.#code.whole(() => this.#step(step, place, scope));
      } catch (error) {
        if (!(error instanceof JinjaError)) throw error;
        this.#writeTodo(step, error.message);
      }
      if (task !== undefined) this.#results.record(task);
    }
    this.#code.comments(commentsOn(entries)?.after);
  }

  #step(step: Step, place: Place, scope: string): void {
    const { entry, task, title, at } = step;
    const conditions = conditionsOf(entry.when);
    if (conditions.some((condition) => isForOtherSystems(condition.node))) {
      if (task !== undefined) this.#told(step, 'other system');
      this.#skipResults(step);
      return;
    }
    const verdicts = this.#checks.verdicts(step);
    const [first] = verdicts;
    const isOnHost = this.#context.usage.plan?.reasonFor(entry) !== undefined;
    const isDropped =
      task !== undefined &&
      !isOnHost &&
      !task.isLocal &&
      (READ_ONLY_MODULES.test(task.module) || NO_OP_MODULES.includes(task.module));
    if (isDropped && task.module !== 'getent' && outcomeReason(task) === undefined) {
      this.#told(step, NO_OP_MODULES.includes(task.module) ? 'language' : 'only looks');
      if (task.module === 'debug' && /\b(mandatory|undef)\b/.test(JSON.stringify(task.given)))
        this.#context.differs(at, '`debug` is omitted, so it cannot stop the play: use `assert`');
      if (task.module === 'validate_argument_spec') this.#context.differs(at, 'the arguments are not validated');
      return;
    }
    this.#code.gap();
    this.#code.comments(allComments(commentsOn(entry), ['block', 'rescue', 'always']));
    this.#code.line(`// ${title === '' ? '' : `${title} `}(${at})${first?.is === 'omitted' ? `: ${first.why}` : ''}`);
    const mark = this.#context.usage.markOf?.(entry);
    if (mark !== undefined) this.#code.call('t.reach', [literal(mark)]);
    const left =
      first?.is === 'omitted'
        ? undefined
        : (verdicts.find(({ is }) => is === 'left')?.why ?? this.#checks.reason(step, scope));
    if (left !== undefined) {
      this.#writeTodo(step, left);
      return;
    }
    const id = this.#context.usage.delegations?.idOf(entry);
    if (first?.is !== 'omitted') {
      if (task?.module === 'reboot' && hasOwnTimeout(task))
        this.#context.differs(at, REBOOT_TIMEOUT, 'playbook_differs');
      if (task?.module === 'pause' && promptOf(task.given)) this.#context.differs(at, PROMPT_DIFFERENCE);
      if (task?.isLocal || this.#context.usage.localReads?.isResolved(entry))
        this.#context.differs(at, FROM_PROJECT, 'none');
      this.#scopes.call('t.delegate', id === undefined ? {} : { id, to: entry.delegate_to }, () => {
        if (task?.isLocal) this.#localTask(step, task);
        else if (isOnHost && step.level === 'task' && !/^(include_vars|meta)$/.test(task?.module ?? ''))
          this.#hostTask(step);
        else this.#scopes.call('t.register', this.#resultOf(step), () => this.#write(step, conditions, place, scope));
      });
      if (this.#context.usage.mayMissFirstHost?.(entry)) this.#context.differs(at, FIRST_HOST_ONLY, 'between hosts');
      if (id !== undefined && !this.#context.usage.plan?.isExact) this.#context.differs(at, DELEGATED);
      if (notifiesByItem(entry)) this.#context.differs(at, NOTIFIES_BY_ITEM);
      const difference = this.#context.usage.plan?.differenceOf(entry);
      if (difference !== undefined) this.#context.differs(at, difference);
    }
    for (const { why, impact } of verdicts) this.#context.differs(at, why, impact);
  }

  #isRead = (name: unknown): name is string =>
    typeof name === 'string' && (this.#context.usage.plan?.flow.isRead(name) ?? true);

  /** Registers the results of a task or block for another operating system as skipped. */
  #skipResults({ entry, level }: Step): void {
    const names =
      level === 'include' ? [] : [...entriesIn([entry])].map(({ register }) => register).filter(this.#isRead);
    if (names.length > 0) this.#code.call('t.skippedUnless', [dataCode(['false']), dataCode([...new Set(names)])]);
  }

  /** Returns the argument of `t.register`, which is empty if the task always runs exactly once. */
  #resultOf({ entry, level }: Step): Entry {
    const [name, hasLoop] = [entry.register, loopKeyword(entry) !== undefined];
    const isNeeded = level === 'task' && this.#isRead(name) && (hasLoop || entry.when !== undefined);
    return isNeeded ? { name, ...(hasLoop && { hasLoop }) } : {};
  }

  #hostTask({ entry, task, title, at }: Step): void {
    const { plan } = this.#context.usage;
    if (task === undefined || plan === undefined) return;
    const name = title.slice(0, 150) || `${task.module} in ${at}`;
    this.#scopes.call('t.with', isDict(entry.vars) ? entry.vars : {}, () =>
      writeHostTask(this.#code, name, entry, task, plan),
    );
    this.#notifies(at, entry.notify);
    this.#context.told({ at, name: title, is: 'on the host', why: String(plan.reasonFor(entry)) });
  }

  #localTask(step: Step, task: Task): void {
    const { entry } = step;
    const write = () => writeData(this.#code, 't.inProject(', taskData(entry, task), ');');
    this.#scopes.call('t.with', isDict(entry.vars) ? entry.vars : {}, write);
    this.#told(step, 'language');
  }

  #write(step: Step, conditions: readonly Condition[], outer: Place, scope: string): void {
    const { entry, task, level, at } = step;
    const { plan } = this.#context.usage;
    const isOnHost = conditions.some(({ node }) => plan?.readsRecorded(namesIn(node)));
    const dependences = (isOnHost ? [] : conditions).map((condition) => this.#results.dependence(condition));
    if (dependences.includes('check')) {
      this.#context.differs(
        at,
        'the host repeats the check behind this condition for each resource, so it sees later changes',
        'none',
      );
    }
    const isTriggered = outer.isTriggered === true || dependences.includes('change');
    const place = {
      ...outer,
      isTriggered,
      isGuarded: outer.isGuarded === true || isTriggered || dependences.includes('check'),
    };
    const apply = isDict(task?.given.apply) ? task.given.apply : {};
    const inherited = level === 'include' ? inheritedFrom(apply) : level === 'task' ? {} : inheritedFrom(entry);
    // Ansible evaluates an inherited condition for each task, which matters if a task sets one of its variables.
    const mayChange = ({ node }: Condition) =>
      level !== 'task' && level !== 'include' && namesIn(node).some(this.#context.usage.isAssigned);
    const isSetInside =
      level !== 'include' &&
      conditions.some(({ node }) => namesIn(node).some((name) => this.#context.usage.isSetInside(name, entry, level)));
    if (isSetInside) this.#context.differs(at, SET_INSIDE);
    const isRechecked = isSetInside || conditions.some(mayChange) || (isOnHost && level !== 'include');
    const texts = conditions.map(({ text }) => text);
    const skipped = level === 'task' || conditions.length === 0 ? [] : (plan?.registeredInside(entry) ?? []);
    if (skipped.length > 0) {
      const write = () => this.#code.call('t.skippedUnless', [dataCode(texts), dataCode(skipped)]);
      this.#scopes.call('t.with', isDict(entry.vars) ? entry.vars : {}, write);
    }
    const when = [...(isRechecked ? conditions : []), ...conditionsOf(apply.when)].map(({ text }) => text);
    const once = level === 'include' && !isNo(entry.run_once ?? false) ? conditionsOf(IS_FIRST_HOST) : [];
    this.#notifies(at, inherited.notify);
    const around = [...once, ...(isRechecked || isOnHost ? [] : conditions)];
    this.#scopes.around(entry, level === 'include', around, place.locals, (locals) =>
      this.#scopes.call('t.whenOnHost', isOnHost && !isRechecked ? texts : [], () =>
        this.#scopes.call('t.with', isDict(apply.vars) ? apply.vars : {}, () =>
          this.#scopes.call('t.block', { ...(when.length === 0 ? {} : { when }), ...inherited }, () => {
            if (task !== undefined) this.#task(step, task, { ...place, locals });
            else this.#block(entry, { ...place, locals }, conditions.length === 0 ? scope : at);
          }),
        ),
      ),
    );
  }

  #block(entry: Entry, place: Place, scope: string): void {
    const parts = ['block', 'rescue', 'always'].filter((part) => isList(entry[part]) && entry[part].length > 0);
    const write = (part: string) => this.all(entry[part], place, scope);
    if (this.#context.usage.plan === undefined || parts.length < 2 || parts[0] !== 'block') {
      for (const part of parts) if (part !== 'rescue') write(part);
      return;
    }
    const properties = () => {
      for (const part of parts) this.#code.block(`${part}: () => {`, () => write(part), '},');
    };
    this.#code.block('t.recover({', properties, '});');
  }

  #notifies(at: string, notify: unknown): void {
    for (const topic of [notify ?? []].flat()) this.#context.notifies(at, String(topic));
  }

  #told({ at, title }: Step, is: Outcome['is']): void {
    this.#context.told({ at, name: title, is });
  }

  #writeTodo({ entry, at, title, task }: Step, reason: string): void {
    const deferred = this.#context.usage.defer?.(entry);
    if (deferred !== undefined) {
      const write = () => writeData(this.#code, 't.unconverted(', { why: reason, ...deferred }, ');');
      this.#scopes.call('t.with', isDict(entry.vars) ? entry.vars : {}, write);
      return;
    }
    const isRead = typeof entry.register === 'string' && this.#context.usage.plan?.flow.isRead(entry.register);
    const why = isRead ? `${reason}. Later tasks need its result, ${entry.register}` : reason;
    this.#context.told({ at, name: title, is: 'left', why, ...(task && { module: task.module }) });
    this.#code.line(`t.todo(${literal(`${at}: ${task?.module ?? 'block'}: ${why}`)});`);
  }

  #task(step: Step, task: Task, place: Place): void {
    if (!Object.hasOwn(LANGUAGE, task.module)) {
      this.#call(step, task, place);
      return;
    }
    const why = LANGUAGE[task.module]?.(task.given, this.#code, place, this.#context);
    if (why === undefined) this.#told(step, 'language');
    else this.#writeTodo(step, why);
  }

  #call(step: Step, task: Task, { locals, isTriggered }: Place): void {
    const { module, fullName, given, keywords } = task;
    const isOwn = noEquivalentReason(task) !== undefined;
    const isNamed = isCommand(module) && !isOwn;
    if (isOwn && isTriggered)
      throw new JinjaError('unsupported', 'an Ansible module cannot run in response to a change');
    const options = optionsOf(task, isNamed);
    this.#code.call(isOwn ? 't.module' : `t.${module}`, [
      ...(isOwn ? [literal(fullName)] : []),
      ...(isNamed ? [literal(step.title.slice(0, 150) || `${module} in ${step.at}`)] : []),
      entriesCode(given, locals),
      ...(Object.keys(options).length > 0 ? [entriesCode(options, locals)] : []),
    ]);
    this.#notifies(step.at, keywords.notify);
    const differences = {
      'this command only reads, so it never counts as a change': task.isAssumedReadOnly === true,
      '`retries` is lost: the task fails at its first error':
        !isNamed && (keywords.until ?? keywords.retries) !== undefined,
      '`environment` does not reach package installations':
        /^(apt|package)$/.test(module) && !isOwn && keywords.environment !== undefined,
      'this runs before the plan, with read-only access, and sees none of the changes of earlier tasks':
        this.#context.usage.reads.has(String(keywords.register)),
      'a file cannot be written in response to a change: it is written only if it is missing':
        isTriggered && !isOwn && WRITES_FILES.test(module),
    };
    const found = Object.entries(differences).flatMap(([what, applies]) => (applies ? [what] : []));
    for (const what of [...found, ...(isOwn || module === 'stat' ? [] : parameterDifferences(module, given))])
      this.#context.differs(step.at, what, MINOR_DIFFERENCES.test(what) ? 'playbook_detail' : undefined);
    const isReadOnly = module === 'stat' || isReadOnlyCommand(task);
    this.#told(step, isOwn ? 'by its module' : isReadOnly ? 'only looks' : 'converted');
  }
}

const WRITES_FILES = /^(file|copy|template|lineinfile|blockinfile|sysctl|apt_repository)$/;
