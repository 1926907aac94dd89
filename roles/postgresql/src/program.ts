import { programText } from '@rolecall/roles';
import type { Server } from './settings.ts';

export const PROGRAM = '/usr/local/lib/rolecall/postgresql';
export const PREVIOUS_DATA = programText(new URL('./previous-data.sh', import.meta.url));
export const PROGRAM_TEXT = [
  PREVIOUS_DATA,
  programText(new URL('./restore.sh', import.meta.url)),
  programText(new URL('./postgresql.sh', import.meta.url)),
].join('\n');

const argumentsOf = ({ use, decided: { version, name, port, data } }: Server): readonly string[] => [
  ...[use, `${version}`, name, `${port}`, data],
];

/** Returns the command for a task of the role's program. */
export const task = (server: Server, ...args: readonly string[]): string[] => [
  PROGRAM,
  ...argumentsOf(server),
  ...args,
];

/** Like `task`, for a host that may not have the program yet. */
export const inlineTask = (server: Server, ...args: readonly string[]): string[] => [
  ...['bash', '-c', PROGRAM_TEXT, 'postgresql', ...argumentsOf(server), ...args],
];
