import { programText } from '@rolecall/roles';

const CLIENT = programText(new URL('./client.sh', import.meta.url));
const RUN_ARGUMENT = programText(new URL('./run-argument.sh', import.meta.url));
const EVIDENCE = programText(new URL('./evidence.sh', import.meta.url));

/** The helper program that is installed on each node. member.sh lists its tasks. */
export const MEMBER_PROGRAM: string = [
  CLIENT,
  EVIDENCE,
  programText(new URL('./health.sh', import.meta.url)),
  programText(new URL('./allocation.sh', import.meta.url)),
  programText(new URL('./reinstalled.sh', import.meta.url)),
  programText(new URL('./membership.sh', import.meta.url)),
  programText(new URL('./setup.sh', import.meta.url)),
  programText(new URL('./quorum.sh', import.meta.url)),
  programText(new URL('./hand-over.sh', import.meta.url)),
  programText(new URL('./scroll.sh', import.meta.url)),
  programText(new URL('./reindex.sh', import.meta.url)),
  programText(new URL('./member.sh', import.meta.url)),
].join('\n');

/** Strips comments and indentation, because a query argument is limited to 4,096 characters. */
export const compact = (script: string): string => script.replace(/^ *(#.*\n|\n)?/gm, '');

/** Returns a command that runs `script` after client.sh. Each is an argument of its own, to stay within that limit. */
export const withClient = (script: string, ...args: readonly string[]): readonly string[] => [
  'sh',
  '-c',
  compact(CLIENT + RUN_ARGUMENT),
  'elasticsearch-evidence',
  compact(script),
  ...args,
];

type Question = 'lost' | 'gone' | 'available' | 'emptied' | 'admitted' | 'retired' | 'overview';

/**
 * Returns the command for a check in evidence.sh. The code is sent inline, because the script on a node is only as new
 * as the last apply, and older versions mistake a crashed node for an empty one.
 */
export const evidence = (question: Question, ...args: readonly string[]): readonly string[] =>
  withClient(`${EVIDENCE}"$@"`, question, ...args);
