import { JinjaError } from '../jinja/error.ts';
import { failedWhenShell } from '../modules/failed-when.ts';
import { COMMANDS, modules } from '../modules/index.ts';
import { isOnlyForChecks, isYes } from './keywords.ts';
import { LANGUAGE } from './language.ts';
import { conditionsOf } from './names.ts';
import { unsupportedParameter } from './parameters.ts';
import type { Entry, Task } from './read-task.ts';

/** Modules that only serve the playbook and do no work on a host. */
export const NO_OP_MODULES: readonly string[] =
  'debug setup gather_facts set_stats validate_argument_spec package_facts service_facts ping'.split(' ');
/** Read-only modules. They have no equivalent resource, and are dropped unless another task reads their result. */
export const READ_ONLY_MODULES =
  /^(find|slurp|getent|tempfile|mount_facts|.*_info|(community\.postgresql\.)?postgresql_ping)$/;

export const isCommand = (module: string): boolean => (COMMANDS as readonly string[]).includes(module);

/** Returns true for a read-only command. Conditions that use its result rerun it when they are evaluated. */
export const isReadOnlyCommand = ({ module, keywords }: Task): boolean =>
  isCommand(module) && keywords.changed_when === false && typeof keywords.register === 'string';

/** Returns true if a `command` resource would lose the task's `changed_when`. It counts as a change whenever it runs. */
export function decidesChange({ module, given, keywords: { changed_when: changed } }: Task): boolean {
  if (!isCommand(module) || (changed ?? false) === false) return false;
  return changed !== true || (given.creates ?? given.removes) !== undefined;
}

/** Returns true if `until` only retries until the task succeeds, which doesn't change the desired state. */
const isUntilSuccess = (until: unknown): boolean =>
  /^\w+\s+is\s+(not\s+failed|succeeded|success|successful)$|^\w+\.rc\s*==\s*0$|^\w+\s*\|\s*(success|succeeded)$|^not\s+\w+\s+is\s+failed$/.test(
    String(until).trim(),
  );

/** Returns the reason why a task's way to decide success or change can't be converted, or undefined if it can. */
export function outcomeReason({ module, keywords }: Task): string | undefined {
  const { failed_when: failed, ignore_errors: ignored, until, changed_when: changed, notify } = keywords;
  const isAboutItself = String(until).match(/\w+/g)?.includes(String(keywords.register));
  if (until !== undefined && (!isUntilSuccess(until) || !isAboutItself || failed === false)) return '`until`';
  const hasNoResource = module in LANGUAGE || NO_OP_MODULES.includes(module) || READ_ONLY_MODULES.test(module);
  if (changed !== undefined && changed !== false && notify !== undefined && !(changed === true && isCommand(module)))
    return '`changed_when` combined with `notify`';
  if (hasNoResource || module === 'stat') {
    if (failed !== undefined && failed !== false) return '`failed_when`';
    const mayFail = failed === false || (ignored && !isOnlyForChecks(ignored));
    return mayFail && ['fail', 'assert', 'include_vars'].includes(module) ? '`ignore_errors`' : undefined;
  }
  if (isCommand(module)) return failed === undefined || failed === false ? undefined : failedWhenReason(keywords);
  if (failed !== undefined) return '`failed_when`';
  return ignored && !isOnlyForChecks(ignored) ? '`ignore_errors`' : undefined;
}

/** A condition is converted if it reads nothing but the command's exit code and output, in a way that a shell can test. */
function failedWhenReason({ failed_when: conditions, register }: Entry): string | undefined {
  try {
    const texts = conditionsOf(conditions).map(({ text }) => text);
    failedWhenShell(texts, register, { get: () => 'any value' });
    return undefined;
  } catch (error) {
    if (error instanceof JinjaError) return `\`failed_when\`: ${error.message}`;
    throw error;
  }
}

/** Modules that do part of their work on the Ansible control node. */
const CONTROL_NODE_MODULES =
  'shell raw script fetch synchronize assemble patch template copy unarchive add_host group_by import_playbook reboot'.split(
    ' ',
  );

/** Returns true if the task can run through the original Ansible module. */
export const canUseOriginalModule = ({ module, given }: Task): boolean =>
  !CONTROL_NODE_MODULES.includes(module) || (module === 'unarchive' && isYes(given.remote_src));

/** Returns the reason why a task has no equivalent resource, or undefined if it has one. */
export function noEquivalentReason({ module, given }: Task): string | undefined {
  if (module in LANGUAGE || NO_OP_MODULES.includes(module)) return undefined;
  const known = Object.hasOwn(modules, module) ? modules[module as keyof typeof modules] : undefined;
  if (known === undefined) return `module ${module} has no equivalent`;
  const missing = Object.keys(given).find((name) => !known.accepts.includes(name));
  return missing === undefined
    ? (known.unlike?.(given) ?? unsupportedParameter(module, given))
    : `\`${missing}\` of ${module}`;
}
