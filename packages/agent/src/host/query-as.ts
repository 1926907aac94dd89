import type { Asker, Completed } from '@rolecall/resources';
import { codeOf } from '../error.ts';
import type { Accounts, User } from './accounts.ts';
import { environmentFor } from './commands/environment.ts';
import { QUERY_TIMEOUT_MS, query } from './query.ts';

/** What shells answer where something cannot be started. */
const NOT_STARTED = 127;

/** With all groups of the user, as its commands run. */
const words = ({ uid, gid }: User, argv: readonly string[]): readonly string[] => [
  ...['/usr/bin/setpriv', `--reuid=${uid}`, `--regid=${gid}`, '--init-groups', '--'],
  ...argv,
];

/**
 * Asks a program as a command would run: as its user, in its folder, with its environment. A user that is not there yet, as in the plan of a role
 * that makes it, can be asked nothing: the answer is that of a program that is not there. `prefix` is a wrapper that runs first, as root.
 */
export async function queryAs(
  accounts: Accounts,
  argv: readonly string[],
  { user: name = 'root', directory, environment, input }: Asker,
  prefix: readonly string[] = [],
): Promise<Completed> {
  const user = await accounts.user(name).catch((cause: unknown) => {
    if (codeOf(cause) === 'unknown_user') return undefined;
    throw cause;
  });
  if (user === undefined) {
    const stderr = `there is no user ${name}`;
    return { exitCode: NOT_STARTED, signal: null, timedOut: false, stdout: '', stderr };
  }
  const asked = user.uid === process.geteuid?.() ? argv : words(user, argv);
  return query([...prefix, ...asked], QUERY_TIMEOUT_MS, environmentFor(user, environment), input, directory);
}
