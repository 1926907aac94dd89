import type { Host } from '../contract/host.ts';
import { ACCOUNT_TIMEOUT_MS } from '../host/accounts.ts';
import { runChecked } from '../host/checked.ts';
import { requireRootOwnedPath } from '../host/own-path.ts';
import type { UserParams } from './resource.ts';

/** Returns the declared home directory, if it must exist. */
export const requiredHome = ({ home, system, createHome = !system }: UserParams): string | undefined =>
  createHome && home !== '/nonexistent' ? home : undefined;

export async function isHomeMissing(host: Host, params: UserParams): Promise<boolean> {
  const home = requiredHome(params);
  return home !== undefined && (await host.stat(home)) === undefined;
}

/** Creates an existing user's home directory from /etc/skel, which usermod does not do. */
export async function createMissingHome(host: Host, params: UserParams): Promise<void> {
  const { name, home } = params;
  if (home === undefined || !(await isHomeMissing(host, params))) return;
  await requireRootOwnedPath(host, home);
  const argv = ['mkhomedir_helper', name, '0027'];
  await runChecked(host, `failed to create ${home} for the user ${name}`, { argv, timeoutMs: ACCOUNT_TIMEOUT_MS });
}
