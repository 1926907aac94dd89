import { PROGRAMS_DIRECTORY } from '@rolecall/protocol/host-programs';
import { act } from '../../act.ts';
import { ask } from '../../ask.ts';
import type { Host } from '../../context.ts';
import type { Declared } from '../../declared.ts';
import type { ErasedDefinition } from '../../definition.ts';
import { REMOVE_TOOLS } from '../../generated/programs.ts';
import type { Members, RecipeContext } from '../../recipe.ts';
import { alongside, installStep, type Step, step } from '../../step.ts';
import { declarationOf, isDerived } from '../declaration.ts';
import { homeOf } from '../program-settings.ts';
import { backupProgram, installProgram, LONGEST_MS } from '../resources.ts';

/** One evaluation of a backup, restore, drill or upgrade. */
export interface Operation extends RecipeContext<unknown, unknown>, Members {
  readonly recipe: 'backup' | 'restore' | 'drill' | 'upgrade';
  readonly definition: ErasedDefinition;
  readonly ticket: string;
}

// A recipe installs its own copy of the backup program, because it needs one before the role is applied.
const toolName = (use: string): string => `recipe-${use}`;
export const toolOf = ({ use }: Operation): ReturnType<typeof backupProgram> => backupProgram(toolName(use));

export type Action = Parameters<ReturnType<typeof backupProgram>['act']>[0];
export const runTool = (operation: Operation, task: Action, ...args: readonly string[]): Declared<'command'> =>
  toolOf(operation).act(task, { args, name: [task, ...args].join(' ').slice(-200), deadline: LONGEST_MS });

export const testPath = (...args: readonly string[]) => ask.command(['test', ...args], { reads: 'everything' });

/** Returns one step for each host. They run at the same time. */
export const onEach = (hosts: readonly Host[], make: (host: Host, number: number) => Step): readonly Step[] =>
  hosts.map((host, index) => (index === 0 ? make(host, 1) : alongside(make(host, index + 1))));

export function installTools(operation: Operation): readonly Step[] {
  const { definition, members, use } = operation;
  return onEach(members, (host, number) => {
    const context = { ...operation, host };
    const declaration = isDerived(definition) ? declarationOf(definition, context) : { source: {}, data: [] };
    // Tools that an earlier recipe could not remove may have other settings.
    const stamp = `${PROGRAMS_DIRECTORY}/${toolName(use)}.${operation.ticket}`;
    return installStep(`tools-${number}`, `install the backup tools on ${host.name}`, {
      on: host,
      resources: installProgram(toolName(use), context, declaration),
      run: [act.command(['touch', stamp])],
      done: testPath('-e', stamp),
    });
  });
}

export function removeTools(operation: Operation): readonly Step[] {
  const { members, use, recipe } = operation;
  const argv = ['sh', '-c', REMOVE_TOOLS, 'remove-tools', toolName(use), homeOf(use), recipe];
  return onEach(members, (host, number) =>
    step.run(`remove-tools-${number}`, `remove the backup tools from ${host.name}, except restic`, {
      on: host,
      run: [act.command(argv, { name: 'remove the backup tools', deadline: '1d' })],
      done: testPath('!', '-e', toolOf(operation).path, '-a', '!', '-e', `${PROGRAMS_DIRECTORY}/${toolName(use)}.json`),
    }),
  );
}
