import { type Declared, file } from '@rolecall/roles';
import type { Params } from './params.ts';
import type { There } from './there.ts';

const RECORD = '/etc/rolecall-admins';

/** Which accounts of a host the role locks or unlocks. Each list is omitted if it is empty. */
export interface Locks {
  readonly lock?: readonly string[];
  readonly unlock?: readonly string[];
}

/** Locks whoever was an admin and no longer is, and unlocks only accounts that the role locked itself. */
export function locksFor({ admins, keepUnlocked }: Params, { accounts }: There): Locks {
  if (accounts === undefined) return {};
  const allowed = new Set(['root', ...keepUnlocked, ...admins.map(({ name }) => name)]);
  const lock = [...new Set([...accounts.admins, ...accounts.locked])].filter((name) => !allowed.has(name)).sort();
  const unlock = accounts.locked.filter((name) => allowed.has(name));
  return { ...(lock.length > 0 && { lock }), ...(unlock.length > 0 && { unlock }) };
}

/** Lets the host remember the accounts that the role's sudoers file does not name. `there.sh` reads both. */
export function recordAdmins({ admins }: Pick<Params, 'admins'>, { lock = [] }: Locks): readonly Declared[] {
  const lines = [
    ...admins.filter(({ sudo }) => sudo === 'none').map(({ name }) => `admin ${name}\n`),
    ...lock.map((name) => `locked ${name}\n`),
  ];
  return lines.length === 0 ? [] : [file(RECORD, { content: lines.join(''), remove: 'always' })];
}
