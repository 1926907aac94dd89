import { BACKUP, CQL, MEMBERSHIP_CHECK, NODE, NODETOOL, PROVE } from './places.ts';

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

/** Lists the keyspaces with their replication. It works with the programs of every release, and never outlasts a question. */
export const LIST_KEYSPACES = [
  'sh',
  '-c',
  'echo "SELECT keyspace_name, replication FROM system_schema.keyspaces" | timeout 10 "$1" --consistency ONE',
  'sh',
  CQL,
] as const;

/** A member that is drained, or has stopped after a disk error, still lists itself as up. It no longer accepts clients. */
export const STATUS_IF_SERVING = [
  'sh',
  '-c',
  'timeout 10 "$1" --ping && exec "$2" status',
  'sh',
  CQL,
  NODETOOL,
] as const;
