import { ConnectionError, ProgramError } from '@rolecall/roles/program';
import { failureOf, hasStatus, ifRequestFails, isRequestError } from '../api/errors.ts';
import { PASSWORD_ADVICE } from '../api/login.ts';
import type { Session } from '../session.ts';

const MAX_RESTARTS = 3;

/** Returns NaN if systemd does not answer. The count only serves to fail early. */
const countRestarts = ({ run }: Session): Promise<number> =>
  run(['systemctl', 'show', '--property=NRestarts', '--value', 'elasticsearch'], { timeout: '30s' }).then(
    ({ stdout }) => Number.parseInt(stdout, 10),
    () => Number.NaN,
  );

async function lastErrors({ run }: Session): Promise<string> {
  const { stdout } = await run(['journalctl', '-u', 'elasticsearch', '-n', '200', '-o', 'cat'], { check: false });
  const errors = stdout.split('\n').filter((line) => /error|exception/i.test(line) && !/^\s*at /.test(line));
  return errors.slice(-3).join('\n');
}

/** Repeats a request while the server starts. `failure` follows the node's name in the error. */
export async function waitForServer<T>(session: Session, failure: string, request: () => Promise<T>): Promise<T> {
  const { name } = session.settings;
  const restarts = await countRestarts(session);
  // A server that rejects its settings restarts forever.
  const checkCrashes = ifRequestFails(async (error) => {
    if ((await countRestarts(session)) >= restarts + MAX_RESTARTS)
      throw new ProgramError(`${name} keeps crashing: ${await lastErrors(session)}`);
    throw error;
  });
  return session
    .retry(() => request().catch(checkCrashes), { timeout: '5m', interval: '2s', when: isRequestError })
    .catch(
      ifRequestFails((error) => {
        // A node without a master may reject the right password too, so this cannot fail any earlier.
        const detail = hasStatus(error, 401)
          ? `It rejects the password of elastic. If it has a master, that password was changed by hand. ${PASSWORD_ADVICE}`
          : error.message;
        throw new ProgramError(`${name} ${failure} within five minutes: see journalctl -u elasticsearch\n${detail}`);
      }),
    );
}

/** With security enabled, a node without a master may reject the password. That also counts as a response. */
export const waitForResponse = (session: Session): Promise<void> =>
  waitForServer(session, 'did not respond', async () => {
    const failure = await failureOf(session.client.send('GET', '/'));
    if (failure instanceof ConnectionError) throw failure;
  });
