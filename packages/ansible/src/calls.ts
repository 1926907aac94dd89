import type { UnconvertedTask } from './direct/unconverted.ts';
import type { HostTask, RecoverableBlock } from './host-task/host-task.ts';
import type { LocalTask } from './local-tasks.ts';
import type { COMMANDS, ModuleName } from './modules/index.ts';
import type { ModuleParams } from './modules/values.ts';
import type { TaskOptions } from './role-assets.ts';

export type Command = (typeof COMMANDS)[number];

/**
 * Ansible modules as functions of their parameters and task options. Commands also take a name as the first argument.
 */
export type Calls = {
  readonly [M in Exclude<ModuleName, Command>]: (given?: ModuleParams, options?: TaskOptions) => void;
} & { readonly [M in Command]: (name: string, given?: ModuleParams, options?: TaskOptions) => void };

/** The calls for tasks that the host evaluates, or that run on another host. */
export interface HostCalls {
  readonly onHost: (name: string, task: HostTask) => void;
  /** Runs `stat` or `find` during the plan, on the files of the project. */
  readonly inProject: (task: LocalTask) => void;
  /** Evaluates conditions once on the host, as for an include. All the tasks in `then` must be host tasks. */
  readonly whenOnHost: (conditions: readonly string[], then: () => void) => void;
  /** Fails the plan if the host reaches the task. */
  readonly unconverted: (task: UnconvertedTask) => void;
  /** Skips the rest of the play, including handlers. With `affectsOthers`, the play must have only one host. */
  readonly endHost: (options?: { readonly affectsOthers: boolean }) => void;
  /** Declares a block with `rescue` or `always`. */
  readonly recover: (parts: RecoverableBlock) => void;
  /** Runs the tasks in `then` on another host. `id` must be one of the play's `delegations`. */
  readonly delegate: (target: { readonly id: string; readonly to: string }, then: () => void) => void;
  /** Passes a waypoint of the play's `steps`. */
  readonly reach: (id: string) => void;
  /** Registers these results as skipped, if a plan finds one of the conditions false. */
  readonly skippedUnless: (conditions: readonly string[], names: readonly string[]) => void;
  /** Wraps a task with its conditions and loop. Its result then covers all items, or is marked as skipped. */
  readonly register: (result: { readonly name: string; readonly hasLoop?: boolean }, task: () => void) => void;
}

/** Returns a task title such as `file /etc/motd`. */
export const titleOf = (module: string, params: ModuleParams): string => {
  const subject = [params.dest, params.path, params.name].find((value) => typeof value === 'string');
  return subject === undefined ? module : `${module} ${subject}`;
};
