import { programText, shellScript } from '@rolecall/roles';

const RUN_ARGUMENTS = shellScript(new URL('./run-arguments.sh', import.meta.url));
const CLIENT = programText(new URL('./client.sh', import.meta.url));
const EVIDENCE = programText(new URL('./evidence.sh', import.meta.url));
const EMPTIED = programText(new URL('./emptied.sh', import.meta.url));

/** The helper script that is installed on each node. member.sh lists its tasks. */
export const MEMBER_PROGRAM: string = shellScript(
  CLIENT,
  EVIDENCE,
  new URL('./reinstalled.sh', import.meta.url),
  new URL('./membership.sh', import.meta.url),
  new URL('./setup.sh', import.meta.url),
  new URL('./hand-over.sh', import.meta.url),
  new URL('./member.sh', import.meta.url),
);

/** Returns a command that runs scripts in one shell. Each is an argument, which a query limits to 4,096 characters. */
export const inlineScripts = (name: string, scripts: readonly string[], args: readonly string[]): readonly string[] => [
  ...['sh', '-c', RUN_ARGUMENTS, name],
  ...scripts,
  '--',
  ...args,
];

/** Returns a command that runs `script` after client.sh. */
export const withClient = (script: string, ...args: readonly string[]): readonly string[] =>
  inlineScripts('elasticsearch-evidence', [CLIENT, script], args);

type Question = 'lost' | 'gone' | 'available' | 'emptied' | 'admitted' | 'retired' | 'overview';

/**
 * Returns the command for a check in evidence.sh. The code is sent inline, because the script on a node is only as new
 * as the last apply, and older versions mistake a crashed node for an empty one.
 */
export const evidence = (question: Question, ...args: readonly string[]): readonly string[] =>
  inlineScripts(
    'elasticsearch-evidence',
    [CLIENT, question === 'emptied' ? EMPTIED : EVIDENCE, '"$@"'],
    [question, ...args],
  );
