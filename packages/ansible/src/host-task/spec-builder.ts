import { JinjaError } from '../jinja/error.ts';
import { namesInCondition, namesInTexts } from '../jinja/names.ts';
import { type Dict, isList, itemsOf, textOf } from '../jinja/values.ts';
import { loginUserOf } from '../keywords.ts';
import { loopVariables, mapValues } from '../loop-variables.ts';
import { itemsFor } from '../loops.ts';
import { EVALUATED, splitScript } from '../modules/module-arguments.ts';
import { NO_TIMEOUT_SECONDS } from '../modules/task-user.ts';
import { known, type ModuleParams, text, yes } from '../modules/values.ts';
import { Recorded } from '../recorded.ts';
import type { RoleAssets } from '../role-assets.ts';
import { readRoleDirectory, readRoleFile } from '../sources.ts';
import { isTemplate, Literal, type Variables } from '../variables.ts';
import { CallBuilder, readsRecorded } from './call-builder.ts';
import type { HostTask } from './host-task.ts';
import type { Call, TaskSpec } from './spec.ts';
import { syncArchiveOf } from './synchronize.ts';

/** The context of a host task in its play. */
export interface TaskScope {
  readonly variables: Variables;
  readonly role: Pick<RoleAssets, 'file' | 'files' | 'variables' | 'project'>;
  /** The inherited conditions that only the host can evaluate. */
  readonly conditions: readonly string[];
  /** The environments of the enclosing play, roles and blocks. */
  readonly environments: readonly unknown[];
  /** Returns the task's effective keywords, which can depend on the loop item. */
  readonly keywords: () => ModuleParams;
}

const MAX_TIMEOUT_SECONDS = 100_000_000;
/** Longer timers overflow. */
const MAX_TIMER_SECONDS = 2_000_000;

export const shortName = (module: string): string => module.replace(/^ansible\.(builtin|legacy)\./, '');

/** Returns true if the plan can already tell that the task's conditions are false. */
function isSkipped(conditions: readonly string[], variables: Variables): boolean {
  const builder = new CallBuilder(variables);
  return conditions.some((condition) => {
    try {
      return !builder.isOnHost(namesInCondition(condition)) && !variables.holds(condition);
    } catch (error) {
      if (error instanceof JinjaError) return false;
      throw error;
    }
  });
}

function sourceOf(
  { module: name, args = {} }: HostTask,
  { variables, role, keywords }: TaskScope,
  builder: CallBuilder,
): Pick<Call, 'file' | 'directory'> {
  const module = shortName(name);
  if (/^(ansible\.posix\.)?synchronize$/.test(module))
    return { file: { $text: syncArchiveOf(args, variables, role.project, text(keywords(), 'become_user')) } };
  const fill = (value: unknown) => known(variables.fill(value));
  const isLocal = module === 'template' || (module === 'copy' && !yes({ remote: fill(args.remote_src) }, 'remote'));
  const source = module === 'script' ? splitScript(String(args._raw_params ?? args.cmd ?? ''))[0] : args.src;
  if ((!isLocal && module !== 'script') || source === undefined) return {};
  const path = textOf(fill(source));
  const directory = module === 'copy' ? readRoleDirectory(path, role) : undefined;
  if (directory !== undefined) return { directory: [...directory] };
  if (module !== 'template') return { file: { $text: readRoleFile('files', path, role) } };
  const options = ['trim_blocks', 'lstrip_blocks'].filter((option) => args[option] !== undefined);
  const header = options.map((option) => `${option}: ${yes({ option: fill(args[option]) }, 'option')}`).join(', ');
  const template = readRoleFile('templates', path, role);
  return { file: builder.template(header === '' ? template : `#jinja2: ${header}\n${template}`) };
}

/** Returns the message with which Ansible rejects a task's keywords. */
function keywordError({ module, timeout = 0, async: limit }: HostTask): string | undefined {
  if (Number(timeout) < 0 || Number(timeout) > MAX_TIMEOUT_SECONDS)
    return `Task failed: Timeout ${timeout} is invalid, it must be between 0 and ${MAX_TIMEOUT_SECONDS}.`;
  const isAction = /^(script|raw|copy|template|unarchive|pause)$/.test(module) || EVALUATED.includes(module);
  return isAction && Number(limit) > 0 ? `This action (${module}) does not support async.` : undefined;
}

function optionsOf(
  { module, exact, check_mode: checkMode, diff }: HostTask,
  { variables, keywords }: TaskScope,
): Dict | undefined {
  if (!exact || EVALUATED.includes(module)) return undefined;
  const usesPython = !/^(raw|script|pause|reboot)$/.test(module) && variables.raw('ansible_python_interpreter');
  // A playbook may choose its login user on the host, for example after trying one.
  const isKnown = !readsRecorded(['ansible_user', 'ansible_ssh_user'], variables);
  const login = isKnown ? loginUserOf(keywords(), variables) : "{{ ansible_ssh_user | d(ansible_user) | d('root') }}";
  return { checkMode, diff, login, interpreter: usesPython ? '{{ ansible_python_interpreter }}' : undefined };
}

function callOf(task: HostTask, scope: TaskScope, builder: CallBuilder): Call {
  const { args = {}, when = [], failed_when = [], changed_when = [], until = [] } = task;
  const conditions = [...scope.conditions, ...when];
  if (isSkipped(conditions, scope.variables))
    return { when: ['false'], args: {}, environment: [], ...builder.finish() };
  const error = task.exact && keywordError(task);
  if (error) return { when: builder.conditions(conditions), error, args: {}, environment: [], ...builder.finish() };
  if (task.module === 'set_fact') for (const name of Object.keys(args).filter(isTemplate)) builder.text(name);
  if (task.module === 'debug' && args.var) builder.conditions([textOf(scope.variables.fill(args.var))]);
  builder.conditions([...failed_when, ...changed_when, ...until]);
  const { that, ...others } = args;
  const isAssertion = shortName(task.module) === 'assert';
  const shell = /^(shell|raw)$/.test(shortName(task.module)) && scope.variables.get('ansible_shell_executable');
  return {
    when: builder.conditions(conditions),
    args: isAssertion
      ? { ...(builder.value(others) as Dict), $keys: undefined, that: builder.conditions(that as readonly string[]) }
      : builder.value(shell ? { executable: shell, ...args } : args),
    environment: builder.value([...scope.environments, task.environment].filter((level) => level !== undefined)),
    user: EVALUATED.includes(shortName(task.module)) ? undefined : text(scope.keywords(), 'become_user'),
    options: builder.value(optionsOf(task, scope)),
    ...sourceOf(task, scope, builder),
    ...builder.finish(),
  };
}

/** Returns the items of the task's loop, or undefined if the host must find them. */
function itemsIn(
  { loop, loop_with: keyword }: HostTask,
  { variables, role }: TaskScope,
): readonly unknown[] | undefined {
  if (new CallBuilder(variables).isOnHost(namesInTexts(loop))) return undefined;
  try {
    const over = known(variables.fill(loop));
    if (keyword !== undefined) return itemsFor(keyword, over, role);
    return isList(over) ? itemsOf(over) : undefined;
  } catch (error) {
    if (!(error instanceof JinjaError)) throw error;
    // The host repeats the error, which the playbook may expect. It cannot look for the role's files, though.
    if (error.code === 'undefined' || (error.code === 'value' && !/first_found|fileglob/.test(keyword ?? '')))
      return undefined;
    throw error;
  }
}

function loopOf(task: HostTask, scope: TaskScope): Pick<TaskSpec, 'calls' | 'loop'> {
  const { variables } = scope;
  const newBuilder = () => new CallBuilder(variables, task.exact);
  if (task.loop === undefined) return { calls: [callOf(task, scope, newBuilder())] };
  const loop = {
    variable: task.loop_var ?? 'item',
    index: task.index_var,
    extended: task.extended,
    breakWhen: task.break_when,
    pauseMs: Number(textOf(variables.fill(task.pause ?? 0))) * 1000 || undefined,
  };
  const callWith = (values: Dict, builder: CallBuilder): Call => {
    const restore = variables.add(values, 'scoped built in');
    try {
      builder.variable(loop.variable);
      builder.conditions(loop.breakWhen ?? []);
      return callOf(task, scope, builder);
    } finally {
      restore();
    }
  };
  const items = itemsIn(task, scope)?.map((item) => variables.fillKeys(item));
  if (items !== undefined)
    return {
      loop,
      calls: items.map((_, i) =>
        callWith(
          mapValues(loopVariables(loop, items, i), (value) => new Literal(value)),
          newBuilder(),
        ),
      ),
    };
  const builder = newBuilder();
  const over = builder.value(task.loop);
  const call = callWith(
    mapValues(loopVariables(loop, [], 0), () => new Recorded(undefined)),
    builder,
  );
  return { loop: { ...loop, keyword: task.loop_with ?? 'loop', over }, calls: [call] };
}

/** Describes a task for the host, apart from its place among blocks and handlers. */
export function specOf(task: HostTask, scope: TaskScope, keywords: ModuleParams): Omit<TaskSpec, 'flags'> {
  const { variables } = scope;
  const number = (value: unknown, fallback: number) => Number(textOf(variables.fill(value ?? fallback)));
  // ansible-core 2.14 ignores `retries` without `until`. All versions ignore `until` with `retries: 0`.
  const isRetried = task.until !== undefined || (task.retries !== undefined && variables.minorVersion > 15);
  const times = number(task.retries, 3);
  return {
    module: shortName(task.module),
    isExact: task.exact,
    ...loopOf(task, scope),
    register: task.register,
    mustNotSet: task.mustNotSet,
    failedWhen: task.failed_when,
    changedWhen: task.changed_when,
    retry:
      isRetried && times > 0 ? { until: task.until ?? [], times, delayMs: number(task.delay, 5) * 1000 } : undefined,
    ignoreErrors: yes(keywords, 'ignore_errors') === true,
    noLog: yes(keywords, 'no_log') === true,
    timeoutMs: Math.min(Number(text(keywords, 'timeout')) || NO_TIMEOUT_SECONDS, MAX_TIMER_SECONDS) * 1000,
    minorVersion: variables.minorVersion,
  };
}
