import type { Place } from '../items.ts';
import { JinjaError } from '../jinja/error.ts';
import { type Dict, itemsOf } from '../jinja/values.ts';
import { EVALUATED, moduleToRun, setsDirectories } from '../modules/module-arguments.ts';
import { notified, yes } from '../modules/values.ts';
import { Conditional, Recorded } from '../recorded.ts';
import { HostMember } from '../registered.ts';
import type { Current } from '../role-assets.ts';
import type { TaskRunner } from '../task-runner.ts';
import type { Variables } from '../variables.ts';
import type { HostTask, RecoverableBlock, SkippedLoop } from './host-task.ts';
import type { TaskSpec } from './spec.ts';
import { specOf } from './spec-builder.ts';

/** Modules that change nothing on the host. */
export const READ_ONLY =
  /^(set_fact|fail|assert|debug|add_host|group_by|ping|setup|pause|wait_for(_connection)?|stat|find|slurp|getent|.*_facts|.*_info|(community\.postgresql\.)?postgresql_ping)$/;

/** Declares the tasks that the host evaluates, and tracks which variables they set there. */
export class HostTasks {
  readonly #variables: Variables;
  readonly #runner: TaskRunner;
  readonly #current: Pick<Current<never>, 'role'>;
  /** The state of the enclosing blocks that handle failures. */
  #recovery: Pick<TaskSpec, 'flags' | 'catches'> = { flags: {} };
  /** The facts that are set if the host has reached the enclosing includes. */
  #includes: TaskSpec['flags'] = {};
  /** The facts that are set if the host has ended the play. */
  #ends: TaskSpec['flags'] = {};
  #alwaysDepth = 0;
  #count = 0;
  /** The failure flags that no task has mentioned yet. */
  readonly #newFlags: string[] = [];
  /** True if a later play reads this one's results. */
  sharesFacts = false;
  /** The variables that all hosts get from a `run_once` task. */
  sharedResults: readonly string[] = [];

  constructor(variables: Variables, runner: TaskRunner, current: Pick<Current<never>, 'role'>) {
    this.#variables = variables;
    this.#runner = runner;
    this.#current = current;
  }

  /** Marks variables as set on the host. They keep their present value if the task that sets them is skipped. */
  record(names: readonly string[]): void {
    const recorded = names.map((name) => {
      const present = this.#variables.raw(name, 'set_fact');
      return [name, present instanceof Recorded ? present : new Recorded(present)];
    });
    this.#variables.add(Object.fromEntries(recorded), 'set_fact');
  }

  /** Registers results as skipped. The host does so too if it may hold an earlier result, or may not get this far. */
  skip(names: readonly string[], at: Place, loop?: SkippedLoop): void {
    const [runner, variables, { role }] = [this.#runner, this.#variables, this.#current];
    const scope = { variables, role, conditions: [], environments: [], keywords: () => ({}) };
    const flags = { ...this.#recovery.flags, ...this.#includes, ...this.#ends };
    for (const register of runner.hasEnded ? [] : names) {
      const isOnHost = variables.raw(register, 'set_fact') instanceof Recorded || Object.keys(flags).length > 0;
      if (isOnHost) this.record([register]);
      else runner.results.skip([register], loop?.iterations);
      if (!isOnHost && !this.sharesFacts) continue;
      const spec = { ...specOf({ module: 'set_fact', when: ['false'], register, ...loop?.task }, scope, {}), flags };
      const data = { spec, packed: {}, changesNothing: true, topics: [], sets: [register], mayCheck: true };
      runner.addHostTask(`register ${register} as skipped`, data, runner.keywords({}, ['delegate_to']), at);
    }
  }

  run(name: string, task: HostTask, at: Place): void {
    const [runner, variables, { role }] = [this.#runner, this.#variables, this.#current];
    const { module, register, args = {}, sets = [], when: _, environment: __, ...own } = task;
    const registered = register === undefined ? [] : [register];
    if (runner.isSkipped) {
      this.skip(registered, at);
      return;
    }
    runner.results.skip((task.watches ?? []).filter((watched) => variables.raw(watched) === undefined));
    const keywords = (...names: readonly string[]) => runner.keywords(own, names);
    const options = keywords('delegate_to', 'ignore_errors', 'no_log', 'notify', 'run_once', 'timeout');
    if (options.delegate_to !== undefined) this.assertNotEnded('a delegated task');
    // In an imported site, each host computes its own facts.
    const isOwnFact = module === 'set_fact' && !task.exact;
    if (yes(options, 'run_once') && !runner.isFirstHost && !isOwnFact) {
      const missing = new HostMember(register ?? '', ', because its task runs only on the first host');
      const lacking = [...registered, ...sets].filter((variable) => !this.sharedResults.includes(variable));
      variables.add(Object.fromEntries(lacking.map((variable) => [variable, missing])), 'set_fact');
      return;
    }
    const outputs = [...registered, ...sets, ...(module === 'set_fact' ? Object.keys(args) : [])];
    const fresh = outputs.filter((output) => !(variables.raw(output, 'set_fact') instanceof Recorded));
    this.record(outputs);
    const reboot =
      module === 'reboot'
        ? { path: `/run/${this.#newFact('reboot')}`, delaySeconds: Number(args.post_reboot_delay ?? 0) }
        : undefined;
    const call = reboot ? { ...task, args: { argv: ['touch', reboot.path] } } : task;
    const scope = {
      variables,
      role,
      ...runner.hostScope,
      keywords: () => keywords('become', 'become_user', 'remote_user'),
    };
    const flags = { ...this.#recovery.flags, ...this.#includes, ...this.#ends };
    const spec = { ...specOf(call, scope, options), ...this.#recovery, flags, name: task.exact && name };
    const isSkipped = spec.calls.length > 0 && spec.calls.every(({ when }) => when[0] === 'false');
    if (isSkipped && register === undefined) return;
    if (!isSkipped) runner.taskCount++;
    const topics = notified(options);
    const needsFile = setsDirectories(args) && spec.calls.some(({ directory }) => directory !== undefined);
    const names = EVALUATED.includes(spec.module) ? [] : [moduleToRun(module), ...(needsFile ? ['file'] : [])];
    const packed = Object.fromEntries(names.map((needed) => [needed, role.packed(needed)]));
    // `changed_when: false` must not hide the edit of a file from the plan.
    const editsFile = task.check === true && /^(copy|template|replace|\w*file)$/.test(spec.module);
    // Nor must it hide a task whose result nothing keeps, since that can only be there for its effects.
    const isProbe = String(task.changed_when) === 'false' && !editsFile && !(task.exact && register === undefined);
    const changesNothing = READ_ONLY.test(spec.module) || task.readOnly === true || isProbe;
    const introduces = [...fresh, ...this.#newFlags.splice(0)];
    runner.addHostTask(
      name,
      { spec, packed, changesNothing, topics, sets: outputs, introduces, mayCheck: task.check === true, reboot },
      options,
      at,
    );
  }

  /** Evaluates conditions once on the host, and applies the outcome to all the tasks of `then`. */
  when(conditions: readonly string[], then: () => void, at: Place): void {
    const fact = this.#newFact('include');
    const name = `check ${conditions.join(' and ')}`.slice(0, 150);
    this.run(name, { module: 'set_fact', args: { [fact]: true }, when: conditions, notify: [], check: true }, at);
    // The tasks of a skipped block register their results, but the tasks of a skipped include do not.
    const previous = this.#includes;
    this.#includes = { ...previous, [fact]: true };
    try {
      this.#runner.withKeywords({ when: [`${fact} is defined`] }, then);
    } finally {
      this.#includes = previous;
    }
  }

  /** True if only the host knows whether the current task runs. */
  get mayNotReach(): boolean {
    return this.#runner.hostScope.conditions.length > 0 || Object.keys(this.#recovery.flags).length > 0;
  }

  /** Adds variables that later host tasks see if the host has reached this point. */
  includeVars(file: string, values: Dict, at: Place): void {
    if (this.#runner.isSkipped) return;
    const [flag, variables] = [this.#newFact('vars'), this.#variables];
    const task = { module: 'set_fact', args: { [flag]: true }, notify: [], check: true } as const;
    this.run(`include the variables of ${file}`.slice(0, 150), task, at);
    const entries = Object.entries(values).map(([name, value]) => [
      name,
      new Conditional(flag, value, variables.raw(name, 'include_vars')),
    ]);
    variables.add(Object.fromEntries(entries), 'include_vars');
  }

  end(affectsOthers: boolean, at: Place): void {
    const runner = this.#runner;
    if (runner.isSkipped) return;
    if (affectsOthers && itemsOf(this.#variables.get('ansible_play_hosts')).length > 1)
      throw new JinjaError('unsupported', 'the other hosts cannot tell that this one has ended the play');
    if (this.#alwaysDepth > 0) throw new JinjaError('unsupported', 'the play cannot end in `always`');
    if (!this.mayNotReach && !runner.isGuarded) {
      runner.hasEnded = true;
      return;
    }
    const flag = this.#newFact('end');
    this.run('end the play', { module: 'set_fact', args: { [flag]: true }, notify: [], check: true }, at);
    this.#ends = { ...this.#ends, [flag]: false };
  }

  recover({ block, rescue, always }: RecoverableBlock, at: Place): void {
    const failed = this.#newFact('failure');
    const unhandled = rescue === undefined ? failed : this.#newFact('failure');
    this.#newFlags.push(failed, unhandled);
    this.#with({ [failed]: false }, failed, block);
    this.record(['ansible_failed_result', 'ansible_failed_task', unhandled]);
    if (rescue !== undefined) this.#with({ [failed]: true, [unhandled]: false }, unhandled, rescue);
    this.#alwaysDepth++;
    always?.();
    this.#alwaysDepth--;
    const task = {
      module: 'fail',
      args: { msg: `{{ ${unhandled} }}` },
      ignore_errors: false,
      notify: [],
      run_once: false,
      check: true,
    } as const;
    this.#runner.withoutConditions(() =>
      this.#with({ [unhandled]: true }, this.#recovery.catches, () => this.run('the end of the block', task, at)),
    );
  }

  /** @throws JinjaError inside a block that handles failures */
  assertOutsideRecovery(what: string): void {
    if (Object.keys(this.#recovery.flags).length === 0) return;
    throw new JinjaError('on_host', `${what} cannot be part of a block with \`rescue\` or \`always\`: use t.onHost`);
  }

  /** @throws JinjaError if only the host knows whether the play has ended */
  assertNotEnded(what: string): void {
    if (Object.keys(this.#ends).length === 0) return;
    throw new JinjaError('on_host', `${what} cannot follow a task that may end the play`);
  }

  #newFact(purpose: string): string {
    return `rolecall_${this.#runner.playName.replace(/\W/g, '_')}_${purpose}_${++this.#count}`;
  }

  #with(flags: TaskSpec['flags'], catches: string | undefined, work: () => void): void {
    const previous = this.#recovery;
    this.#recovery = { flags: { ...previous.flags, ...flags }, catches };
    try {
      work();
    } finally {
      this.#recovery = previous;
    }
  }
}
