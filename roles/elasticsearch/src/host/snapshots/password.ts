// The password of `elastic` is cluster data, so both a change and a restore can invalidate the one on disk.
import { ProgramError } from '@rolecall/roles/program';
import { PASSWORD } from '../../paths.ts';
import { type Client, runningVersion } from '../api/client.ts';
import { failureOf, hasStatus, isRequestError, type RequestError } from '../api/errors.ts';
import { PASSWORD_ADVICE, readPassword } from '../api/login.ts';
import type { SnapshotSession } from './api.ts';

/** Returns undefined if the node accepts the client's credentials. */
export const tryLogin = (client: Client): Promise<RequestError | undefined> =>
  failureOf(client.send('GET', '/_nodes/_local/http?filter_path=cluster_name'));

async function sitePassword(session: SnapshotSession): Promise<string> {
  const password = await readPassword(session);
  if (password === undefined) throw new ProgramError(`${PASSWORD} is missing: apply the site`);
  return password;
}

/** Every node is queried, because each accepts the password in its own keystore until one is stored in the cluster. */
export async function checkPassword(session: SnapshotSession): Promise<void> {
  const { name, peers } = session.settings;
  const client = session.client.as('elastic', await sitePassword(session));
  const failure = await tryLogin(client);
  if (failure !== undefined)
    throw new ProgramError(hasStatus(failure, 401) ? 'the cluster has another password' : `${name} is not responding`);
  if ((await readPassword(session, `${PASSWORD}.previous`)) === undefined) return;
  for (const url of peers)
    if (hasStatus(await tryLogin(client.at(url)), 401)) throw new ProgramError(`${url} has another password`);
}

async function storePassword({ api }: SnapshotSession, password: string): Promise<void> {
  const prefix = Number.parseInt(await runningVersion(api), 10) < 7 ? '/_xpack/security' : '/_security';
  await api.change('POST', `${prefix}/user/elastic/_password`, { password });
}

export async function changePassword(session: SnapshotSession): Promise<void> {
  // A missing file also fails the login, and needs other advice.
  const password = await sitePassword(session);
  if (hasStatus(await tryLogin(session.client), 401)) {
    throw new ProgramError(
      `the cluster accepts neither the site's password for elastic nor the previous one. ${PASSWORD_ADVICE}`,
    );
  }
  await storePassword(session, password);
  session.print('changed the password of elastic');
}

/** Call this as the temporary user. Waits because the cluster may still be loading the restored users. */
export async function reinstatePassword(session: SnapshotSession): Promise<void> {
  const password = await readPassword(session);
  if (password === undefined) return;
  await session.retry(() => storePassword(session, password), { timeout: '2m', interval: '2s', when: isRequestError });
}
