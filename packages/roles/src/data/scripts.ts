import { BACKUPS_DIRECTORY } from '@rolecall/protocol/backups/record';
import {
  DATA_PROGRAM,
  GUARD_VOLUMES,
  LOCAL_COPIES,
  LOCATION,
  MANIFEST,
  RETENTION,
  START_GUARD,
} from '../generated/programs.ts';
import { prependHelpers, shellScript } from '../shell-script.ts';
import { copiesProgram, type DataSet, dataProgram, startGuardProgram } from './data-set.ts';
import type { LocalCopies } from './local-copies.ts';

/** Timeouts of the role's commands. A plan allows a check 30 s, and systemd allows a start 90 s by default. */
const TIMEOUT_SECONDS = {
  directories: 10,
  has_data: 15,
  is_member: 30,
  rejoin: 45,
  print_identity: 300,
  print_position: 300,
  print_counts: 21_600,
  print_copies: 120,
} as const;

const quote = (arg: string): string => `'${arg.replaceAll("'", `'\\''`)}'`;

/** Closes the guard's lock for the command, so that a process it leaves behind cannot hold it. */
function shellFunction(name: keyof typeof TIMEOUT_SECONDS, argv: readonly string[] | undefined, fallback = ''): string {
  if (argv === undefined) return `${name}() { ${fallback}; }`;
  return `${name}() { timeout -k 2 ${TIMEOUT_SECONDS[name]} ${argv.map(quote).join(' ')} "$@" 9>&- </dev/null; }`;
}

const directoriesFunction = ({ paths }: DataSet): string =>
  'printedBy' in paths
    ? shellFunction('directories', paths.printedBy)
    : `directories() { printf '%s\\n' ${paths.map(quote).join(' ')}; }`;

/** Returns the part of the guard's script that decides whether the data is intact. */
export const dataChecks = (set: DataSet): string =>
  `${directoriesFunction(set)}\n${shellFunction('has_data', set.hasData, 'has_any_file')}`;

/**
 * Adds the function `check_location PATH` to a shell script. It fails with a message if the path leads through a dangling
 * link, or through an unmounted volume that has a mount unit or a line in /etc/fstab.
 * Call it before a restore writes anything.
 *
 * @example
 *   act.command(['sh', '-c', withLocationCheck('check_location "$1"'), 'check', '/var/lib/ledger'])
 */
export const withLocationCheck = (script: string): string => prependHelpers(LOCATION, script);

export const adviceOf = ({ advice, unit }: DataSet): string =>
  advice ?? `Mount the data disk again, or restore a backup. Then apply the site, or start ${unit}.`;

export function guardScript(set: DataSet): string {
  const settings = [
    `name=${quote(set.name)}`,
    `unit=${quote(set.unit)}`,
    `advice=${quote(adviceOf(set).replace(/\s+/g, ' '))}`,
    `can_rejoin=${set.rejoin === undefined ? 'no' : 'yes'}`,
    dataChecks(set),
    shellFunction('is_member', set.isMember, 'true'),
    shellFunction('rejoin', set.rejoin, 'false'),
  ];
  return shellScript(...settings, LOCATION, GUARD_VOLUMES, START_GUARD);
}

export function dataScript(set: DataSet): string {
  const settings = [
    `name=${quote(set.name)}`,
    `guard=${startGuardProgram(set.name)}`,
    `copies_program=${copiesProgram(set.name)}`,
    `has_position=${set.position === undefined ? 'no' : 'yes'}`,
    directoriesFunction(set),
    shellFunction('print_identity', set.identify, 'stored_identity'),
    shellFunction('print_position', set.position, 'true'),
    shellFunction('print_counts', set.count, 'count_bytes'),
  ];
  return shellScript(...settings, LOCATION, MANIFEST, RETENTION, DATA_PROGRAM);
}

export const copiesReport = (name: string): string => `${BACKUPS_DIRECTORY}/.${name}.copies`;

export function copiesScript(name: string, copies: LocalCopies): string {
  const storage =
    'list' in copies
      ? ["directory=''", shellFunction('print_copies', copies.list)]
      : [
          `directory=${quote(copies.directory)}`,
          `pattern=${quote(copies.pattern)}`,
          `keep=${copies.keep}`,
          `delete=(${(copies.delete ?? []).map(quote).join(' ')})`,
        ];
  const settings = [
    `name=${quote(name)}`,
    `data_program=${dataProgram(name)}`,
    `report=${copiesReport(name)}`,
    `timers=(${Object.keys(copies.timers).map(quote).join(' ')})`,
  ];
  return shellScript(...settings, ...storage, LOCATION, LOCAL_COPIES);
}
