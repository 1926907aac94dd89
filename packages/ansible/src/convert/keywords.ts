import { type Dict, isDict } from '../jinja/values.ts';
import type { Impact, Rated } from './faithfulness.ts';
import { batchesOf } from './serial.ts';

const SUDO_PROGRAMS = ['sudo', 'sudo.ws', 'sudo-rs'].flatMap((name) => [name, `/usr/bin/${name}`]);

/** The kind of entry that has a keyword. Tasks inherit from an `import`, but not from an `include`. */
export type Level = 'play' | 'role' | 'block' | 'import' | 'include' | 'task';

/** The consequence of one keyword for its play, role, block or task. Undefined means that nothing is lost. */
export interface Verdict extends Rated {
  /** `left` for the user to convert, `omitted` because Ansible would not run it, or converted although it `differs`. */
  readonly is: 'left' | 'omitted' | 'differs';
  readonly why: string;
}

/** The entry that has the keyword, and what the rest of the project could do to override it. */
export interface Surroundings {
  readonly level: Level;
  readonly entry: Dict;
  /** True if tasks can become host tasks. */
  readonly hasHostTasks?: boolean;
  /** True if the import also writes the site, and with it the rollouts. */
  readonly hasSite?: boolean;
  /** True if the hosts keep in step, which implements `run_once` and the limits on failures. */
  readonly isInStep?: boolean;
  /** The reason why they cannot do so at this entry. */
  readonly obstacle?: string | undefined;
  /** The tags to skip. They do not apply to handlers. */
  readonly skipTags?: readonly string[];
  /** True if the tasks that the tags do not select have already been removed. */
  readonly isSelected?: boolean;
  /** Returns true if something inside or around the entry may be tagged `always`. */
  readonly mayRunAlways: () => boolean;
  /** Returns true if something inside the entry may have `check_mode: false`. */
  readonly mayLeaveCheckMode: () => boolean;
}

type Rule = (value: unknown, surroundings: Surroundings) => Verdict | undefined;

export const isYes = (value: unknown): boolean => /^(y|yes|t|true|on|1)$/i.test(String(value));
export const isNo = (value: unknown): boolean => value === null || /^(n|no|f|false|off|0)$/i.test(String(value));

const left = (why: string): Verdict => ({ is: 'left', why });
const differs = (why: string, impact?: Impact): Verdict => ({ is: 'differs', why, impact });
const omit = (reason: string): Verdict => ({ is: 'omitted', why: `omitted, because ${reason}`, impact: 'none' });

/** The generated code implements it. */
const converted: Rule = () => undefined;
/** It only affects how Ansible connects, gathers facts or prints. */
const irrelevant: Rule = () => undefined;

const unlessOff =
  (verdict: Verdict): Rule =>
  (value) =>
    isNo(value) ? undefined : verdict;
const unlessOneOf =
  (values: readonly string[], verdict: Verdict): Rule =>
  (value) =>
    values.includes(String(value).replace(/^ansible\.builtin\./, '')) ? undefined : verdict;

export const tagsOf = (tags: unknown): readonly string[] =>
  [tags ?? []].flat().flatMap((tag) => (/\{\{/.test(String(tag)) ? [String(tag)] : String(tag).split(/\s*,\s*/)));

const tags: Rule = (value, { mayRunAlways, skipTags = [], isSelected }) => {
  const all = tagsOf(value);
  const skipped = all.find((tag) => skipTags.includes(tag));
  if (skipped !== undefined) return omit(`the tag ${skipped} is skipped`);
  if (!isSelected && skipTags.length > 0 && all.some((tag) => tag.includes('{{')))
    return left('its `tags` come from a variable, and may be skipped');
  if (all.some((tag) => tag.includes('{{')))
    return differs('`tags` from a variable are ignored, including `never`', 'playbook_differs');
  if (isSelected || !all.includes('never') || all.includes('always')) return undefined;
  if (mayRunAlways()) return left('it is tagged `never`, but the tag `always` may override that');
  return omit('it is tagged `never`');
};

const checkMode: Rule = (value, { level, entry, mayLeaveCheckMode, isSelected }) => {
  if (isNo(value)) return undefined;
  if (isSelected) {
    // Host tasks only inherit it from the blocks directly around them.
    const isPlainBlock = level === 'block' && !/(include|import)(_tasks|_role)?":/.test(JSON.stringify(entry));
    return level === 'task' || isPlainBlock ? undefined : left('`check_mode`');
  }
  const hasEffects = level === 'task' ? (entry.register ?? entry.notify) !== undefined : mayLeaveCheckMode();
  if (!isYes(value) || hasEffects) return left('`check_mode`');
  return omit('`check_mode: true` keeps it from changing anything');
};

const serial: Rule = (value) => {
  if (isNo(value)) return undefined;
  if (batchesOf(value) === undefined) return left('`serial` is not a number or a percentage: set `rollout` in site.ts');
  return differs(
    '`serial` becomes a rollout: without `max_fail_percentage` it stops at the first failure, its batches can have other hosts in another order, ' +
      'and `run_once` and `ansible_play_batch` refer to the whole play',
    'between hosts',
  );
};

const throttle: Rule = (value, { hasSite }) => {
  if (isNo(value)) return undefined;
  if (!hasSite || !/^\d+$/.test(String(value)))
    return left('`throttle`: all hosts would run it at once. Set `rollout` in the site');
  return differs(
    '`throttle` becomes a rollout of the whole play: it stops at the first failure, and a task that waits for a later host times out',
    'playbook_differs',
  );
};

export const ANY_ERRORS_FATAL =
  '`any_errors_fatal` becomes a rollout that stops the run at the first failure. Hosts that have started the play finish it: set `batch` to limit how many';

const anyErrorsFatal: Rule = (value, { hasSite, isInStep }) => {
  if (isNo(value) || isInStep) return undefined;
  return differs(
    hasSite ? ANY_ERRORS_FATAL : '`any_errors_fatal` is lost: set `rollout: { maxFailed: 1 }` in the site',
    'between hosts',
  );
};

const noLog: Rule = (value, { hasHostTasks }) => {
  if (isNo(value)) return undefined;
  return hasHostTasks
    ? differs(
        "`no_log` hides arguments and output from plans and logs, but only secrets are kept out of the site's files",
        'value_in_plain_text',
      )
    : differs('`no_log` is lost: plans and logs show every value that is not a secret');
};

const loopControl: Rule = (value, { level, hasHostTasks }) => {
  const onHost = hasHostTasks && level === 'task' ? ['pause', 'break_when'] : [];
  const names = Object.keys(isDict(value) ? value : {}).filter((name) => !onHost.includes(name));
  const unsupported = names.find((name) => !/^(loop_var|index_var|label|pause|extended(_allitems)?)$/.test(name));
  if (isDict(value) && /\{\{/.test(`${value.loop_var}${value.index_var}`))
    return left('the name of the loop variable is a template');
  if (unsupported !== undefined) return left(`\`${unsupported}\` of \`loop_control\``);
  return names.includes('pause') ? differs('the loop does not pause between items') : undefined;
};

/** Variables that decide where or how a task runs. */
const CONNECTION_VARIABLES =
  /^ansible_(connection|host|ssh_host|become_(method|flags|exe)|python_module_rlimit_nofile|facts_modules|package_use|(?!python_)\w+_interpreter)$/;

const vars: Rule = (value) => {
  if (value !== null && !isDict(value)) return left('`vars` is not a dictionary');
  const name = Object.keys(value ?? {}).find((variable) => CONNECTION_VARIABLES.test(variable));
  return name === undefined ? undefined : left(`\`vars\` sets ${name}`);
};

const onContainers =
  (why: string): Rule =>
  (value, { level }) =>
    isNo(value) || level === 'task' || level === 'include' ? undefined : differs(why, 'none');

/** The decision for every playbook keyword. A key that is missing here is never ignored: its task is left. */
export const KEYWORDS: Readonly<Record<string, Rule>> = {
  accelerate: () => left('`accelerate`'),
  accelerate_ipv6: () => left('`accelerate_ipv6`'),
  accelerate_port: () => left('`accelerate_port`'),
  action: converted,
  always: (_, { hasHostTasks }) => (hasHostTasks ? undefined : differs('`always` tasks do not run after a failure')),
  any_errors_fatal: anyErrorsFatal,
  args: (value) => (isDict(value) || value === null ? undefined : left('`args` from a variable')),
  async: (value, { entry }) =>
    !isNo(value) && entry.poll !== undefined && !(Number(entry.poll) > 0)
      ? left('`async` with `poll: 0` runs in the background')
      : undefined,
  become: converted,
  become_exe: unlessOneOf(SUDO_PROGRAMS, left('`become_exe`')),
  become_flags: () => differs('`become_flags` is lost: commands start without a login shell'),
  become_method: unlessOneOf(['sudo', 'su', 'community.general.doas'], left('`become_method`')),
  become_user: converted,
  block: converted,
  changed_when: converted,
  check_mode: checkMode,
  collections: irrelevant,
  connection: unlessOneOf(['ssh', 'smart', 'paramiko', 'paramiko_ssh'], left('`connection` runs it somewhere else')),
  debugger: irrelevant,
  delay: converted,
  delegate_facts: irrelevant,
  delegate_to: (value) =>
    /^\{\{\s*inventory_hostname\s*\}\}$/.test(String(value)) ? undefined : left('`delegate_to`'),
  diff: (value) =>
    isNo(value) ? differs('`diff: false` is lost: plan --diff shows the content', 'value_in_plain_text') : undefined,
  environment: onContainers('`environment` reaches commands and Ansible modules, but not package installations'),
  fact_path: () => differs('`fact_path` is lost: `ansible_local` is not available', 'none'),
  failed_when: converted,
  force_handlers: unlessOff(differs('after a failure, notified handlers wait for the next apply')),
  gather_facts: irrelevant,
  gather_subset: irrelevant,
  gather_timeout: irrelevant,
  handlers: converted,
  hosts: converted,
  ignore_errors: onContainers('`ignore_errors` only covers commands: any other failure stops the host'),
  ignore_unreachable: unlessOff(differs('`ignore_unreachable` is lost: the apply waits for offline hosts')),
  listen: converted,
  local_action: () => left('`local_action`'),
  loop: converted,
  loop_control: loopControl,
  max_fail_percentage: (_, { isInStep }) =>
    isInStep
      ? undefined
      : differs(
          '`max_fail_percentage` becomes `maxFailed` of a rollout, which counts the failures of all batches together. ' +
            'Hosts that have started the play finish it, and later plays do not start after any failure',
          'between hosts',
        ),
  module_defaults: () => left('`module_defaults`'),
  name: converted,
  no_log: noLog,
  notify: converted,
  order: (value) =>
    value === 'shuffle' ? differs('`order: shuffle` becomes the order of the inventory', 'none') : undefined,
  poll: converted,
  port: irrelevant,
  post_tasks: converted,
  pre_tasks: converted,
  register: (value) => (typeof value === 'string' ? undefined : left('`register` with several variables')),
  remote_user: converted,
  rescue: (_, { hasHostTasks }) => (hasHostTasks ? undefined : left('a block with `rescue`')),
  retries: converted,
  roles: converted,
  run_once: (value, { isInStep }) =>
    isNo(value) || isInStep
      ? undefined
      : differs(
          'the other hosts do not wait for `run_once` tasks, and compute their own facts. With --limit, the tasks are skipped unless it includes the first host',
          'between hosts',
        ),
  serial,
  strategy: unlessOneOf(
    ['linear', 'free', 'host_pinned', 'debug', 'mitogen_linear', 'mitogen_free'],
    left('`strategy`'),
  ),
  tags,
  tasks: converted,
  throttle,
  timeout: converted,
  until: converted,
  validate_argspec: unlessOff(differs("the play's arguments are not validated", 'check_skipped')),
  vars,
  vars_files: converted,
  // The play checks whether extra variables answer the prompts.
  vars_prompt: converted,
  when: converted,
};

const PLAY_ONLY = new Set(
  `accelerate accelerate_ipv6 accelerate_port fact_path force_handlers gather_facts gather_subset gather_timeout handlers hosts
  max_fail_percentage order post_tasks pre_tasks roles serial strategy tasks validate_argspec vars_files vars_prompt`.split(
    /\s+/,
  ),
);

/** Returns true if a key of a task is a keyword and not a module. `gather_facts`, for one, is both. */
export const isTaskKeyword = (name: string): boolean =>
  name.startsWith('with_') || (Object.hasOwn(KEYWORDS, name) && !PLAY_ONLY.has(name));

/** The keywords that tasks inherit at run time. */
const INHERITED = 'become become_user remote_user environment ignore_errors no_log notify run_once timeout'.split(' ');

/** Returns true if `ignore_errors` only applies in check mode, which doesn't exist here. */
export const isOnlyForChecks = (value: unknown): boolean => /^\{\{\s*ansible_check_mode\s*\}\}$/.test(String(value));

/** Returns the keywords that an entry passes on to its tasks. */
export const inheritedFrom = (entry: Dict): Dict =>
  Object.fromEntries(
    INHERITED.flatMap((name) => {
      const value = entry[name];
      return value === undefined || value === null || isOnlyForChecks(value) ? [] : [[name, value]];
    }),
  );

/** Returns the verdicts for the keywords of an entry. If it is omitted, nothing else about it matters. */
export function verdictsOn(surroundings: Surroundings): readonly Verdict[] {
  const verdicts = Object.entries(surroundings.entry).flatMap(([name, value]) => {
    if (name.startsWith('with_')) return [];
    return (
      (Object.hasOwn(KEYWORDS, name) ? KEYWORDS[name]?.(value, surroundings) : left(`unknown keyword \`${name}\``)) ??
      []
    );
  });
  const omitted = verdicts.find(({ is }) => is === 'omitted');
  if (omitted !== undefined) return [omitted];
  return surroundings.obstacle === undefined ? verdicts : [left(surroundings.obstacle), ...verdicts];
}
