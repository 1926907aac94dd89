import {
  act,
  ask,
  diagnostic,
  type Members,
  type Recipe,
  refuse,
  type Step,
  type StoredBackup,
  step,
} from '@rolecall/roles';
import { repositoryLocation } from '@rolecall/roles/backup-repository';
import { OPT_OUT } from './decide.ts';
import type { Use } from './program.ts';
import { configHeader } from './settings.ts';

export interface Stored {
  readonly stored?: StoredBackup | undefined;
}

/** Returns the last argument of restorable.sh. */
export const expectedHeader = ({ backups }: Use): string =>
  backups === undefined ? '' : configHeader(repositoryLocation(backups.native));

export function refuseControllerCopy({ use, backups }: Use): void {
  if (backups === undefined) return;
  refuse(
    `${use} has its backups in the site's repository. For a copy on the controller's disk, set the role's \`backups\` parameter, and ${OPT_OUT}`,
  );
}

/** Downloads the manifest of a backup from the catalog, where shared/check-restore.sh looks up its label. */
export function withManifest({ use, members, stored }: Use & Members & Stored, recipe: Recipe): Recipe {
  if (stored === undefined) return recipe;
  const path = `/var/lib/rolecall-pgbackrest/${use}.${stored.id}`;
  const test = (...args: readonly string[]) => ask.command(['test', ...args], { reads: 'everything' });
  const download = members.map(
    (on, index): Step =>
      step.run(`manifest-${index + 1}`, `download the manifest to ${on.name}`, {
        on,
        run: [stored.download(path, { file: 'manifest' })],
        done: test('-e', path),
      }),
  );
  const remove = members.map((on, index) =>
    step.run(`remove-manifest-${index + 1}`, `delete the manifest from ${on.name}`, {
      on,
      run: [act.command(['rm', '-f', path])],
      done: test('!', '-e', path),
    }),
  );
  const start = recipe.steps.findIndex(({ does }) => does !== 'require');
  return {
    ...recipe,
    steps: recipe.steps.toSpliced(start, 0, ...download),
    finally: [...(recipe.finally ?? []), ...remove],
  };
}

export const restoreNotes = ({ stored }: Stored): readonly string[] =>
  stored === undefined
    ? []
    : [
        diagnostic(
          'restore_discards_changes',
          '--from discards the archived changes after this backup. After this restore, only --with time can reach them',
        ),
      ];
