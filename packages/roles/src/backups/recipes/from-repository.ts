import { HostName } from '@rolecall/protocol';
import { BACKUP_ID } from '@rolecall/protocol/backups/record';
import { refuse } from '../../error.ts';
import type { Recipe } from '../../recipe.ts';
import { type Step, step } from '../../step.ts';
import type { StoredBackup } from '../stored-backup.ts';
import { installTools, type Operation, onEach, removeTools, runTool, toolOf } from './tools.ts';

/** Returns the values of the `part-N` options that `--from` adds. */
export const givenParts = ({ given }: Operation): readonly string[] =>
  Object.entries(given).flatMap(([key, value]) => (/^part-\d+$/.test(key) ? value : []));

/** Returns `--from` if it names a backup in the repository. */
export const backupIdOf = ({ given: { from = '' } }: Operation): string | undefined =>
  BACKUP_ID.test(from) ? from : undefined;

export function storedBackup(operation: Operation, id: string): StoredBackup {
  const members = givenParts(operation).toSorted();
  const [first] = members;
  if (first === undefined || !members.every((name) => HostName.safeParse(name).success))
    return refuse(`the members of the backup ${id} are unknown: select it with --from`);
  return {
    id,
    members,
    program: toolOf(operation).path,
    download: (target, { member = first, file = '' } = {}) => runTool(operation, 'download', id, member, file, target),
    manifest: (target, { member = first } = {}) => runTool(operation, 'manifest', id, member, target),
    extract: (directory, { member = first } = {}) => runTool(operation, 'extract', id, member, directory),
    native: (argv) => runTool(operation, 'native', id, first, ...argv),
  };
}

/** Fails on a wrong key or a missing backup before anything is changed. */
export function openingSteps(operation: Operation, { id, members: original }: StoredBackup): readonly Step[] {
  const { members, recipe } = operation;
  const run = [runTool(operation, 'confirm', id, ...original)];
  const verify = { on: members, run: [runTool(operation, 'verify', id)] };
  return [
    ...onEach(members, (on, number) => step.run(`open-${number}`, `open the backup ${id} on ${on.name}`, { on, run })),
    ...(recipe === 'drill' ? [step.run('read-repository', 'check the repository for damage', verify)] : []),
  ];
}

/** A scheduled backup of half-restored data would become the newest one. */
function withBackupsPaused(operation: Operation, steps: readonly Step[]): readonly Step[] {
  // The backup that `pause` has waited for may have been deleting this one.
  const id = backupIdOf(operation);
  const confirm = id === undefined ? [] : [runTool(operation, 'confirm', id)];
  const onAll = (task: 'pause' | 'resume'): readonly Step[] =>
    onEach(operation.members, (on, number) =>
      step.run(`${task}-backups-${number}`, `${task} the backups on ${on.name}`, {
        on,
        run: [runTool(operation, task), ...(task === 'pause' ? confirm : [])],
      }),
    );
  const first = steps.findIndex((next) => next.does === 'apply' || ('noReturn' in next && next.noReturn !== null));
  return [...steps.toSpliced(Math.max(first, 0), 0, ...onAll('pause')), ...onAll('resume')];
}

/** Adds the backup tools to a restore or drill. `opening` runs once they are installed. */
export function withTools(operation: Operation, recipe: Recipe, opening: readonly Step[] = []): Recipe {
  const steps = operation.recipe === 'restore' ? withBackupsPaused(operation, recipe.steps) : recipe.steps;
  const start = steps.findIndex(({ does }) => does !== 'require');
  return {
    ...recipe,
    steps: steps.toSpliced(start, 0, ...installTools(operation), ...opening),
    finally: [...(recipe.finally ?? []), ...removeTools(operation)],
  };
}
