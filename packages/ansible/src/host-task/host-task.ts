import type { Dict } from '../jinja/values.ts';
import type { Keywords } from '../keywords.ts';
import type { Extended } from '../loop-variables.ts';

/**
 * A task that the host evaluates when it reaches it, because it depends on what earlier tasks have found. Its strings
 * are Jinja, as in the playbook.
 *
 * @example
 *   t.onHost('Find the latest tag', { module: 'command', args: { cmd: 'git describe' }, register: 'tag' });
 *   t.onHost('Build it', { module: 'command', args: { cmd: 'make {{ tag.stdout }}' }, when: ['tag.stdout != current'] });
 */
export interface HostTask extends Keywords {
  readonly module: string;
  readonly args?: Dict;
  readonly loop?: unknown;
  /** A keyword such as `with_dict`, if `loop` is not a plain list. */
  readonly loop_with?: string;
  /** @default 'item' */
  readonly loop_var?: string;
  readonly index_var?: string;
  /** These three come from `loop_control`. */
  readonly extended?: Extended;
  readonly pause?: unknown;
  readonly break_when?: readonly string[];
  readonly register?: string;
  /** The variables that the module sets without `register`, such as `getent_passwd`. */
  readonly sets?: readonly string[];
  /** The host stops if the module returns one of these facts, because other tasks would not see it. */
  readonly mustNotSet?: readonly string[];
  /** The results of ordinary tasks that it reads. Only `changed` is known of them. */
  readonly watches?: readonly string[];
  /** Marks a command that changes nothing, although its result counts as changed. */
  readonly readOnly?: true;
  /** Lets plans and drift checks run the module in check mode. Otherwise every plan lists the task. */
  readonly check?: true;
  /**
   * Follows Ansible in more details: `ansible_python_interpreter` applies, and `raw` and `script` keep their final line
   * break. The plan fails if the task is certain to fail, or has Jinja that the host cannot evaluate.
   */
  readonly exact?: true;
  /** These apply to every run, and need `exact`. In a list, the first value other than `omit` wins. */
  readonly check_mode?: unknown;
  readonly diff?: unknown;
  readonly async?: unknown;
  readonly changed_when?: readonly string[];
  readonly failed_when?: readonly string[];
  readonly until?: readonly string[];
  readonly retries?: unknown;
  /** In seconds. */
  readonly delay?: unknown;
}

/** The parts of a block that handles failures. All their tasks must be host tasks. */
export interface RecoverableBlock {
  readonly block: () => void;
  /** Runs if a task of `block` has failed. If it succeeds, the play continues. */
  readonly rescue?: () => void;
  /** Runs whether or not a task has failed. */
  readonly always?: () => void;
}

/** The loop of a skipped task, whose result has an entry for each item. */
export interface SkippedLoop {
  readonly iterations: readonly Dict[];
  /** The same loop, for the host. */
  readonly task: Pick<HostTask, 'loop' | 'loop_with' | 'loop_var' | 'index_var' | 'extended'>;
}
