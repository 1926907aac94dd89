import { authorizedKey, type Declared, pkg, sudoers, user } from '@rolecall/roles';
import type { Access } from './access.ts';
import { type Locks, recordAdmins } from './former-admins.ts';
import type { Admin, Params } from './params.ts';

/** Quotes an all-uppercase user name, which sudo would otherwise parse as an alias. */
const sudoersName = (name: string): string => (/^[A-Z][A-Z0-9_]*$/.test(name) ? `"${name}"` : name);
const rule = ({ name, sudo }: Admin): string =>
  `${sudoersName(name)} ALL=(ALL:ALL) ${sudo === 'without-password' ? 'NOPASSWD: ' : ''}ALL\n`;

/**
 * Declares an admin's keys. The last resource removes undeclared keys, so that all declared keys are in place by then.
 */
const keysOf = ({ name, keys, exclusiveKeys }: Admin): readonly Declared[] =>
  keys.map((key, index) => {
    const isExclusive = exclusiveKeys && index === keys.length - 1;
    return authorizedKey(name, { key, ...(isExclusive && { exclusive: { except: keys.slice(0, -1) } }) });
  });

/** Declares the admins' accounts, SSH keys and sudo rules. */
export function people(
  { admins }: Pick<Params, 'admins'>,
  on: Pick<Access, 'accounts' | 'toOpen'> & Locks,
): readonly Declared[] {
  const { accounts, lock = [], unlock = [] } = on;
  const sudoAdmins = admins.filter(({ sudo }) => sudo !== 'none');
  const account = ({ name }: Admin): Declared =>
    user(name, {
      // Existing accounts keep their shell.
      ...(!accounts.includes(name) && { shell: '/bin/bash' }),
      ...(unlock.includes(name) && { locked: false }),
      // No password matches this hash either.
      ...(on.toOpen?.includes(name) && { password: '*' }),
    });
  return [
    ...admins.map(account),
    ...admins.flatMap(keysOf),
    ...lock.map((name) => user(name, { locked: true })),
    ...unlock
      .filter((name) => !admins.some((admin) => admin.name === name))
      .map((name) => user(name, { locked: false })),
    // Must run before the sudoers file is rewritten, which loses the previous list of admins.
    ...recordAdmins({ admins }, on),
    ...(sudoAdmins.length === 0
      ? []
      : [pkg('sudo'), sudoers('rolecall-admins', { content: sudoAdmins.map(rule).join('') })]),
  ];
}
