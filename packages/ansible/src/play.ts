import { diagnostic } from '@rolecall/protocol/diagnostic';
import { placeOf } from '@rolecall/roles/declare';
import { type Calls, type Command, type HostCalls, titleOf } from './calls.ts';
import { conditionCalls } from './condition-calls.ts';
import { assertSkipped } from './direct/unconverted.ts';
import type { Place } from './items.ts';
import { JinjaError } from './jinja/error.ts';
import { namesInCondition } from './jinja/names.ts';
import { runLocalTask } from './local-tasks.ts';
import { COMMANDS, type ModuleName, modules } from './modules/index.ts';
import type { ModuleParams } from './modules/values.ts';
import type { TaskOptions } from './role-assets.ts';
import { attemptTask } from './task-errors.ts';
import { type Play, type PlayState, Tasks } from './tasks.ts';

const OUT_OF_STEP = diagnostic(
  'playbook_differs',
  'an include runs more often than its loop has shown, so the hosts do not wait for each other inside it',
);

/** Creates the `Play` for a role: the task helpers plus one function per module. */
export function playOf(state: PlayState): Play {
  const tasks = new Tasks(state);
  const run: Tasks['run'] = (...args) => attemptTask(() => tasks.run(...args));
  const names = Object.keys(modules) as readonly ModuleName[];
  const calls = names.map((name) => {
    const command = (title: string, given: ModuleParams = {}, options: TaskOptions = {}): void =>
      run(name, title, given, options, placeOf(command));
    const call = (given: ModuleParams = {}, options: TaskOptions = {}): void =>
      run(name, titleOf(name, given), given, options, placeOf(call));
    return [name, COMMANDS.includes(name as Command) ? command : call] as const;
  });
  return Object.assign(
    tasks,
    Object.fromEntries(calls) as unknown as Calls,
    hostCalls(state),
    conditionCalls(state.runner, state.variables),
  );
}

function hostCalls({ runner, hostTasks, parts, variables, current, warn }: PlayState): HostCalls {
  const located = <Args extends readonly unknown[]>(work: (at: Place, ...args: Args) => void) => {
    const call = (...args: Args): void => {
      const at = placeOf(call);
      attemptTask(() => runner.at(at, () => work(at, ...args)));
    };
    return call;
  };
  return {
    onHost: located((at, name, task) => hostTasks.run(name, task, at)),
    inProject: located((_, task) => {
      runner.assertPlanned(task.module);
      if (runner.isGuarded)
        throw new JinjaError('on_host', `a local ${task.module} cannot depend on a result or a change`);
      runLocalTask(task, variables, current.role, !runner.isSkipped);
    }),
    whenOnHost: located((at, conditions, then) => hostTasks.when(conditions, then, at)),
    unconverted: located((at, task) => {
      hostTasks.skip(task.registers, at, assertSkipped(task, { runner, variables, role: current.role }));
    }),
    endHost: located((at, options?: { readonly affectsOthers: boolean }) =>
      hostTasks.end(options?.affectsOthers === true, at),
    ),
    recover: located((at, block) => hostTasks.recover(block, at)),
    delegate: located((_, { id, to }, then) => {
      runner.assertPlanned('a delegated task');
      if (runner.isGuarded) throw new JinjaError('on_host', 'a delegated task cannot depend on a result or a change');
      parts.delegate(id, () => runner.withKeywords({ delegate_to: to }, then));
    }),
    reach(id) {
      if (!parts.reach(id, runner.loopItems.length)) warn?.(OUT_OF_STEP);
    },
    skippedUnless: located((at, when, names) => {
      // Skipping one task can make the condition true for the next, so the host must evaluate it for each.
      const read = variables.closure(when.flatMap(namesInCondition));
      hostTasks.record(names.filter((name) => read.has(name)));
      let isReached = false;
      runner.withKeywords({ when }, () => {
        isReached = true;
      });
      if (!isReached) hostTasks.skip(names, at);
    }),
    register: located((_, { name, hasLoop = false }, task) => runner.results.collect(name, hasLoop, task)),
  };
}
