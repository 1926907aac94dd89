import { pbkdf2Sync, randomBytes } from 'node:crypto';
import { ProgramError } from '@rolecall/roles/program';
import { CONFIG, PASSWORD } from '../../paths.ts';
import type { Client } from '../api/client.ts';
import { hasStatus, ifRequestFails, isRequestError } from '../api/errors.ts';
import { readPassword } from '../api/login.ts';
import { withCleanup } from '../session.ts';
import { type SnapshotSession, withClient } from './api.ts';
import { tryLogin } from './password.ts';

const USER = 'rolecall-restore';
const ROLE_LINE = `superuser:${USER}`;
/** The password is random, so more would not make it harder to guess. */
const ITERATIONS = 1000;

/** Since version 6.4, the file realm recognizes a hash's algorithm by its prefix. */
function hashOf(password: string): string {
  const salt = randomBytes(32);
  const key = pbkdf2Sync(password, salt, ITERATIONS, 32, 'sha512');
  return [`{PBKDF2}${ITERATIONS}`, salt.toString('base64'), key.toString('base64')].join('$');
}

/** Replaces this program's lines in a file of the file realm. Other lines and the permissions are kept. */
async function editRealm({ files, run }: SnapshotSession, name: string, ...own: readonly string[]): Promise<void> {
  const path = `${CONFIG}/${name}`;
  const content = await files.read(path);
  if (content === undefined && own.length === 0) return;
  const lines = content ? content.replace(/\n$/, '').split('\n') : [];
  const others = lines.filter((line) => !line.startsWith(`${USER}:`) && line !== ROLE_LINE);
  const reference = `--reference=${content === undefined ? PASSWORD : path}`;
  await files.write(`${path}.part`, [...others, ...own, ''].join('\n'));
  await run(['chown', reference, `${path}.part`]);
  await run(['chmod', reference, `${path}.part`]);
  await run(['mv', `${path}.part`, path]);
}

async function addUser(session: SnapshotSession): Promise<Client> {
  const password = randomBytes(24).toString('hex');
  session.redact(password);
  await editRealm(session, 'users_roles', ROLE_LINE);
  await editRealm(session, 'users', `${USER}:${hashOf(password)}`);
  const client = session.client.as(USER, password);
  const logIn = async (): Promise<void> => {
    const failure = await tryLogin(client);
    if (failure !== undefined) throw failure;
  };
  await session.retry(logIn, { timeout: '2m', when: isRequestError }).catch(
    ifRequestFails((error) => {
      if (!hasStatus(error, 401, 403)) throw error;
      throw new ProgramError(
        `${session.settings.name} does not accept the users in ${CONFIG}/users. A restore needs the file realm: enable it in the settings`,
      );
    }),
  );
  return client;
}

/** Runs `work` as a superuser that exists only in this node's files, and therefore survives a restore of the users. */
export async function asTemporaryUser<T>(
  session: SnapshotSession,
  work: (session: SnapshotSession) => Promise<T>,
): Promise<T> {
  if ((await readPassword(session)) === undefined) return work(session);
  return withCleanup(
    async () => work(withClient(session, await addUser(session))),
    async () => {
      await editRealm(session, 'users');
      await editRealm(session, 'users_roles');
    },
  );
}
