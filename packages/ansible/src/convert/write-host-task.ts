import { READ_ONLY } from '../host-task/host-tasks.ts';
import { namesInTexts } from '../jinja/names.ts';
import type { LocalTask } from '../local-tasks.ts';
import { EVALUATED, moduleToRun, setsDirectories } from '../modules/module-arguments.ts';
import type { Code } from './code.ts';
import type { Context, HostTaskDecisions } from './context.ts';
import { literal, writeData } from './expression.ts';
import { inheritedFrom, isNo, isYes } from './keywords.ts';
import { controlOf, extendedOf, loopKeyword } from './loop.ts';
import { outcomeReason } from './module-categories.ts';
import { conditionsOf } from './names.ts';
import { CONFIRMED, promptOf } from './prompts.ts';
import { type Entry, endsPlay, hasVariableArguments, type Task } from './read-task.ts';
import { rebootReason } from './reboot-arguments.ts';
import { targetFamilies } from './target-families.ts';
import { factsSetBy } from './variable-flow.ts';

/** Modules that need the machine that runs Ansible, or that steer the play. */
const NOT_ON_HOST = /^(fetch|patch|import_playbook|async_status|gather_facts)$/;

const JOB_MEMBERS = /\b(ansible_job_id|results_file|started|finished)\b/;
/** The options that Ansible's action plugins handle, and ours do not. */
const TEMPLATE_OPTIONS = /_string$|^(newline_sequence|output_encoding)$/;

const nameOf = ({ module, fullName }: Task): string =>
  /^ansible\.(builtin|legacy)\./.test(fullName) ? module : fullName;

function fileReason({ module, given, keywords }: Task, plan: HostTaskDecisions): string | undefined {
  const isRemote = isYes(given.remote_src) || isNo(given.copy ?? true);
  if (module === 'unarchive') return isRemote ? undefined : 'the archive is in the role: publish it as an artifact';
  if (module === 'assemble' && !isYes(given.remote_src ?? true)) return '`remote_src: false` of assemble';
  if (module === 'uri' && given.src && !isRemote) return '`src` of uri';
  if (!/^(template|copy)$/.test(module) || isRemote) return undefined;
  const option =
    given.mode === 'preserve' ? 'mode: preserve' : Object.keys(given).find((name) => TEMPLATE_OPTIONS.test(name));
  if (option !== undefined) return `\`${option}\` of ${module}`;
  const keyword = loopKeyword(keywords);
  const names = namesInTexts(given.src);
  const loop = keyword !== undefined && names.includes('item') ? namesInTexts(keywords[keyword]) : [];
  return plan.readsRecorded([...names, ...loop]) ? 'the name of its source file is only known on the host' : undefined;
}

const synchronizeReason = (entry: Entry, { usage: { localReads } }: Context): string | undefined =>
  localReads === undefined ? 'synchronize needs a playbook: import the whole project' : localReads.reasonFor(entry);

/** Returns the reason why a task that the host would have to evaluate can't be converted, if any. */
export function hostTaskReason(
  entry: Entry,
  task: Task,
  plan: HostTaskDecisions,
  context: Context,
): string | undefined {
  const { module, given } = task;
  const other = plan.resultOfOtherHost(entry);
  if (other !== undefined) return `${other} is only known on the host that ran its \`run_once\` task`;
  const hidden = plan.hiddenVariableReason(entry);
  if (hidden !== undefined) return hidden;
  if (NOT_ON_HOST.test(module)) return `module ${module} has no equivalent`;
  const obstacle = module === 'synchronize' ? synchronizeReason(entry, context) : undefined;
  if (obstacle !== undefined) return obstacle;
  if (/^(add_host|group_by)$/.test(module) && !plan.isUnobserved(entry)) return `module ${module} has no equivalent`;
  if (plan.isExact && !isNo(entry.async ?? 0) && plan.flow.readsMember(String(entry.register), JOB_MEMBERS))
    return 'the job behind `async` is not available';
  if (plan.isExact && endsPlay(task)) return undefined;
  const hasOutcome = outcomeReason(task) !== undefined || plan.flow.isRead(String(entry.register));
  if (
    module === 'include_vars' &&
    !hasOutcome &&
    !plan.readsRecorded(namesInTexts([given, entry[loopKeyword(entry) ?? '']]))
  )
    return undefined;
  if (module === 'include_vars' || module === 'meta')
    return `${module} cannot run as a host task, but ${plan.reasonFor(entry)}`;
  if (module === 'pause' && promptOf(given) !== undefined) {
    const isHandled = /rescue|later task reads/.test(plan.reasonFor(entry) ?? '');
    return isHandled ? `an apply cannot ask for input, and ${plan.reasonFor(entry)}` : undefined;
  }
  if (module !== 'set_fact' && factsSetBy(task).some((name) => name.includes('{{')))
    return 'the name of the variable is only known on the host';
  if (module === 'package' && targetFamilies().includes('rhel'))
    return 'on the host, `package` always runs apt: use `dnf` or `apt`';
  const mayNeedFile = module === 'copy' && given.src !== undefined && setsDirectories(given);
  const names = EVALUATED.includes(module) ? [] : [moduleToRun(nameOf(task)), ...(mayNeedFile ? ['file'] : [])];
  const error = names.map((name) => context.packingError(name)).find((reason) => reason !== undefined);
  return (
    (module === 'reboot' ? rebootReason(task) : fileReason(task, plan)) ??
    (error && `${plan.reasonFor(entry)}, and the Ansible module cannot be used: ${error}`)
  );
}

const textsOf = (conditions: unknown): readonly string[] | undefined =>
  conditions === undefined ? undefined : conditionsOf(conditions).map(({ text }) => text);

/** Returns what host tasks and local tasks have in common. Their Jinja stays as it is. */
export function taskData(entry: Entry, task: Task): LocalTask {
  const keyword = loopKeyword(entry);
  const control = controlOf(entry);
  return withoutEmpty({
    module: nameOf(task),
    args: task.given,
    when: textsOf(entry.when),
    loop: keyword && entry[keyword],
    loop_with: keyword === 'loop' ? undefined : keyword,
    loop_var: control.loop_var,
    register: task.keywords.register,
  }) as LocalTask;
}

function withoutEmpty(data: Entry): Entry {
  const isSet = ([name, value]: readonly [string, unknown]) =>
    value !== undefined && !(Array.isArray(value) && value.length === 0 && name !== 'loop');
  return Object.fromEntries(Object.entries(data).filter(isSet));
}

/** Writes a call of `t.onHost`. */
export function writeHostTask(code: Code, title: string, entry: Entry, task: Task, plan: HostTaskDecisions): void {
  const { module, given, keywords } = task;
  const control = controlOf(entry);
  const { cacheable: _, ...facts } = given;
  const { _raw_params: text, _variable_params: variable = text, ...named } = given;
  const prompt = module === 'pause' ? promptOf(given) : undefined;
  const data = {
    ...taskData(entry, task),
    args: module === 'assert' ? { ...given, that: textsOf(given.that ?? []) } : module === 'set_fact' ? facts : given,
    ...(hasVariableArguments(task) && { args: { ...named, _variable_params: variable } }),
    index_var: control.index_var,
    extended: extendedOf(entry),
    pause: control.pause,
    break_when: textsOf(control.break_when),
    ...plan.propertiesOf(entry),
    watches: plan.watchedBy(entry),
    changed_when: task.isAssumedReadOnly ? undefined : textsOf(keywords.changed_when),
    failed_when: textsOf(keywords.failed_when),
    until: textsOf(keywords.until),
    retries: keywords.retries,
    delay: keywords.delay,
    ...inheritedFrom(keywords),
    timeout: keywords.timeout ?? (keywords.async || undefined),
    check: plan.mayCheck(entry) || undefined,
    readOnly: (task.isAssumedReadOnly && !READ_ONLY.test(module)) || undefined,
    ...(prompt && {
      module: 'fail',
      args: { msg: prompt.message },
      when: [...(textsOf(entry.when) ?? []), `'${prompt.id}' not in ${CONFIRMED} | default([])`],
      ignore_errors: false,
    }),
  };
  writeData(code, `t.onHost(${literal(title)}, `, withoutEmpty(data), ');');
}
