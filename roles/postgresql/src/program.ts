import { programText, shellScript, withLocationCheck } from '@rolecall/roles';
import type { Server } from './settings.ts';

export const PROGRAM = '/usr/local/lib/rolecall/postgresql';
/** The functions that the programs of the single server and of Patroni share. */
export const SHARED_FUNCTIONS = [
  programText(new URL('./shared/cluster.sh', import.meta.url)),
  programText(new URL('./shared/repository.sh', import.meta.url)),
  programText(new URL('./shared/backup.sh', import.meta.url)),
  programText(new URL('./shared/previous-data.sh', import.meta.url)),
  withLocationCheck(programText(new URL('./shared/check-restore.sh', import.meta.url))),
].join('\n');
export const INSPECT_REPOSITORIES = programText(new URL('./repository/inspect.sh', import.meta.url));
const SERVER_FUNCTIONS = [
  SHARED_FUNCTIONS,
  programText(new URL('./check-settings.sh', import.meta.url)),
  programText(new URL('./upgrade.sh', import.meta.url)),
  programText(new URL('./restore.sh', import.meta.url)),
];
const MAIN = programText(new URL('./postgresql.sh', import.meta.url));
export const PROGRAM_TEXT = shellScript(...SERVER_FUNCTIONS, new URL('./functions-debian.sh', import.meta.url), MAIN);
export const RHEL_PROGRAM_TEXT = shellScript(
  ...SERVER_FUNCTIONS,
  new URL('./functions-rhel.sh', import.meta.url),
  MAIN,
);

const argumentsOf = ({ use, decided: { version, name, port, data } }: Server): readonly string[] => [
  ...[use, `${version}`, name, `${port}`, data],
];

/** Returns the command for a task of the role's program. */
export const task = (server: Server, ...args: readonly string[]): string[] => [
  PROGRAM,
  ...argumentsOf(server),
  ...args,
];

/** Like `task`, for a host that may have no program yet, or that of an earlier release. */
export const inlineTask = (server: Server, ...args: readonly string[]): string[] => [
  ...['bash', '-c', PROGRAM_TEXT, 'postgresql', ...argumentsOf(server), ...args],
];

/** A host can have several uses. postgresql.sh derives the same name. */
export const dataSetName = (use: string): string => (use === 'postgresql' ? use : `postgresql-${use.slice(0, 37)}`);
