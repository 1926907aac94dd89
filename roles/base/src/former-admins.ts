import { type Declared, file } from '@rolecall/roles';
import type { Params } from './params.ts';
import type { ExistingSettings } from './take-over.ts';

const RECORD = '/etc/rolecall-admins';

/** The accounts that the role locks or unlocks on a host. Empty lists are omitted. */
export interface Locks {
  readonly lock?: readonly string[];
  readonly unlock?: readonly string[];
}

/** Locks former admins, and unlocks only the accounts that the role itself locked. */
export function locksFor({ admins, keepUnlocked }: Params, { accounts }: ExistingSettings): Locks {
  if (accounts === undefined) return {};
  const allowed = new Set(['root', ...keepUnlocked, ...admins.map(({ name }) => name)]);
  const lock = [...new Set([...accounts.admins, ...accounts.locked])].filter((name) => !allowed.has(name)).sort();
  const unlock = accounts.locked.filter((name) => allowed.has(name));
  return { ...(lock.length > 0 && { lock }), ...(unlock.length > 0 && { unlock }) };
}

/** Records the accounts that are not in the role's sudoers file. `existing-settings.sh` reads both files. */
export function recordAdmins({ admins }: Pick<Params, 'admins'>, { lock = [] }: Locks): readonly Declared[] {
  const lines = [
    ...admins.filter(({ sudo }) => sudo === 'none').map(({ name }) => `admin ${name}\n`),
    ...lock.map((name) => `locked ${name}\n`),
  ];
  return lines.length === 0 ? [] : [file(RECORD, { content: lines.join(''), remove: 'always' })];
}
