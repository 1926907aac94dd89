import { programText } from '@rolecall/roles';

const CLIENT = programText(new URL('./client.sh', import.meta.url));
const EVIDENCE = programText(new URL('./evidence.sh', import.meta.url));

/** The helper program that is installed on each node. member.sh lists its tasks. */
export const MEMBER_PROGRAM: string = [
  CLIENT,
  EVIDENCE,
  programText(new URL('./health.sh', import.meta.url)),
  programText(new URL('./allocation.sh', import.meta.url)),
  programText(new URL('./membership.sh', import.meta.url)),
  programText(new URL('./member.sh', import.meta.url)),
].join('\n');

/** Without comments and indentation, because an argument of a question is limited to 4,096 characters. */
const QUESTIONS = `${CLIENT}${EVIDENCE}"$@"`.replace(/^ *(#.*\n|\n)?/gm, '');

type Question = 'lost' | 'gone' | 'available' | 'emptied' | 'admitted' | 'retired' | 'overview';

/**
 * Returns the command for one of the questions in evidence.sh. It carries its own code, because the program on a node
 * is only as new as the last apply, and older versions took a crashed node for an empty one.
 */
export const evidence = (question: Question, ...args: readonly string[]): readonly string[] => [
  'sh',
  '-c',
  QUESTIONS,
  'elasticsearch-evidence',
  question,
  ...args,
];
