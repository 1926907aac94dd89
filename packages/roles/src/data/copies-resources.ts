import { localCopiesPath } from '@rolecall/protocol/backups/local-copies';
import { BACKUPS_DIRECTORY } from '@rolecall/protocol/backups/record';
import type { Declared } from '../declared.ts';
import { RoleError } from '../error.ts';
import { command, directory, file, link, timer } from '../kinds.ts';
import { copiesProgram, type DataSet } from './data-set.ts';
import { copiesReport, copiesScript } from './scripts.ts';

/**
 * Returns the timers and the report for the `localCopies` of a use's valid data sets.
 * @throws RoleError `bad_role` if several data sets have them
 */
export function copiesResources(use: string, sets: readonly DataSet[]): readonly Declared[] {
  const [set, second] = sets.filter(({ localCopies }) => localCopies !== undefined);
  if (second !== undefined) throw new RoleError('bad_role', `only one data set of ${use} may have \`localCopies\``);
  if (set?.localCopies === undefined) return [];
  const program = copiesProgram(set.name);
  const script = file(program, { content: copiesScript(set.name, set.localCopies), mode: 0o755 });
  return [
    directory(BACKUPS_DIRECTORY, { remove: 'keep' }),
    script,
    command(`list the local copies of ${set.name}`, {
      argv: [program, 'report'],
      runOn: [script],
      onInterrupted: 'rerun',
    }),
    // The link is removed with the timers, so the controller never reads an abandoned report.
    link(localCopiesPath(use), { target: copiesReport(set.name) }),
    ...Object.entries(set.localCopies.timers).map(([name, options]) =>
      timer(name, { ...options, argv: [program, 'take', name, ...options.argv] }),
    ),
  ];
}
