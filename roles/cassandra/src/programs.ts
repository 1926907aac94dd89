import { BACKUP, MEMBERSHIP_CHECK, NODE, NODETOOL, PROVE } from './places.ts';
import { INSPECT_PROGRAM } from './program-texts.ts';

/** nodetool is a program of Java: on a busy host its start alone takes seconds. */
export const NODETOOL_MS = 30_000;

/** The words of one of the tasks of the program on a member. */
export const task = (...words: readonly string[]): readonly [string, ...string[]] => [NODE, ...words];

/** The words of one of the tasks of the program that keeps and takes in. */
export const backupTask = (...words: readonly string[]): readonly [string, ...string[]] => [BACKUP, ...words];

/** The words of one of the tasks of the program that proves. */
export const proveTask = (...words: readonly string[]): readonly [string, ...string[]] => [PROVE, ...words];

/** The arguments that run a task of `membership.sh`. */
export const membershipTask = (...args: readonly string[]): readonly [string, ...string[]] => [
  MEMBERSHIP_CHECK,
  ...args,
];

/** Asks the server of the host. */
export const nodetool = (word: string): readonly [string, ...string[]] => [NODETOOL, word];

/** The arguments that run a query of `inspect.sh`. */
export const inspect = (query: 'keyspaces' | 'serving'): readonly string[] => [
  'sh',
  '-c',
  INSPECT_PROGRAM,
  'inspect',
  query,
];
