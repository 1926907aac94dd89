import { programText, shellScript } from '@rolecall/roles';
import { INSPECT_REPOSITORIES, SHARED_FUNCTIONS } from '../program.ts';
import { directoryOf } from './decide.ts';
import type { Params } from './params.ts';

type Context = { readonly use: string; readonly params: Params };

export const PROGRAM = '/usr/local/lib/rolecall/patroni';
export const PROGRAM_TEXT = shellScript(
  SHARED_FUNCTIONS,
  new URL('./volumes.sh', import.meta.url),
  new URL('./restore.sh', import.meta.url),
  new URL('./patroni.sh', import.meta.url),
);
const INSPECT = [INSPECT_REPOSITORIES, programText(new URL('./inspect.sh', import.meta.url))].join('\n');

const argumentsOf = (context: Context): readonly string[] => [
  ...[context.use, `${context.params.version}`, `${context.params.port}`, `${directoryOf(context)}/data`],
];

/** Returns the command for a task of the role's program. */
export const task = (context: Context, ...args: readonly string[]): string[] => [
  PROGRAM,
  ...argumentsOf(context),
  ...args,
];

/** Like `task`, for a host that may have the program of an earlier release. */
export const inlineTask = (context: Context, ...args: readonly string[]): string[] => [
  'bash',
  '-c',
  PROGRAM_TEXT,
  'patroni',
  ...argumentsOf(context),
  ...args,
];

/** Returns the command that inspects a host, which may not have the program yet. */
export const inspection = (context: Context): string[] => ['bash', '-c', INSPECT, 'inspect', ...argumentsOf(context)];
