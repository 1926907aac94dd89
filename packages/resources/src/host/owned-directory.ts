import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { readAccounts } from './accounts.ts';

/** Creates a directory that belongs to `user` and that user's primary group. An existing one is left as it is. */
export async function makeOwnedDirectory(host: Host, path: string, user = 'root'): Promise<void> {
  if ((await host.stat(path)) !== undefined) return;
  const account = (await readAccounts(host)).find(({ name, uid }) => name === user || `${uid}` === user);
  if (account === undefined) {
    throw new ResourceError('no_user', `cannot create ${path}, because the user ${user} does not exist.`, {
      hint: 'Declare the user before this resource.',
    });
  }
  await host.makeDirectory(path, { owner: account.name, group: `${account.gid}`, mode: 0o755 });
}
