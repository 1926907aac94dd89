import { act, ask, check, command, type Declared, programText } from '@rolecall/roles';
import { securityOf } from './config.ts';
import { snapshotProgram } from './host-programs.ts';
import type { Params } from './params.ts';
import { QUERY, successOrReason } from './snapshots/resources.ts';

const PROGRAM = programText(new URL('./password.sh', import.meta.url));
const CLIENT = programText(new URL('./client.sh', import.meta.url));

/** Returns the command line for a task of password.sh. */
export const passwordTask = (task: 'keep' | 'kept'): readonly string[] => [
  'sh',
  '-c',
  PROGRAM,
  'elasticsearch-password',
  task,
  CLIENT,
];

/**
 * Must precede the password file. The cluster's password changes only after every node has the new one, and until then
 * the role's scripts fall back to the previous one.
 */
export function keepPreviousPassword(params: Params): readonly Declared[] {
  const security = securityOf(params);
  if (security === undefined) return [];
  return [
    command('keep the previous password of elastic until the cluster has the new one', {
      argv: passwordTask('keep'),
      unless: passwordTask('kept'),
      environment: { PASSWORD: security.password },
      onInterrupted: 'rerun',
    }),
  ];
}

/** Changes the password of `elastic` to the site's. */
export const passwordChecks = (params: Params) =>
  securityOf(params) === undefined
    ? []
    : [
        check('password', {
          needsAllMembers: true,
          done: ask.command(snapshotProgram.argv('has-password'), { ...QUERY, until: successOrReason }),
          run: [
            act.command(snapshotProgram.argv('set-password'), {
              name: 'change the password of elastic',
              deadline: '10m',
            }),
          ],
        }),
      ];
