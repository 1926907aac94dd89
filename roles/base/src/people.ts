import { authorizedKey, type Declared, pkg, sudoers, user } from '@rolecall/roles';
import type { Access } from './access.ts';
import { type Locks, recordAdmins } from './former-admins.ts';
import type { Admin, Params } from './params.ts';

/** sudo takes a word of capitals for an alias. */
const inRules = (name: string): string => (/^[A-Z][A-Z0-9_]*$/.test(name) ? `"${name}"` : name);
const rule = ({ name, sudo }: Admin): string =>
  `${inRules(name)} ALL=(ALL:ALL) ${sudo === 'without-password' ? 'NOPASSWD: ' : ''}ALL\n`;

/** The last key removes the undeclared ones, so all declared keys are in place by then. */
const keysOf = ({ name, keys, exclusiveKeys }: Admin): readonly Declared[] =>
  keys.map((key, index) => {
    const isExclusive = exclusiveKeys && index === keys.length - 1;
    return authorizedKey(name, { key, ...(isExclusive && { exclusive: { except: keys.slice(0, -1) } }) });
  });

/** Accounts of those who work on the hosts, with their keys and what they may do as root. */
export function people({ admins }: Pick<Params, 'admins'>, on: Pick<Access, 'accounts'> & Locks): readonly Declared[] {
  const { accounts, lock = [], unlock = [] } = on;
  const mayAll = admins.filter(({ sudo }) => sudo !== 'none');
  const account = ({ name }: Admin): Declared =>
    user(name, {
      // Whoever has an account already keeps the shell of it.
      ...(!accounts.includes(name) && { shell: '/bin/bash' }),
      ...(unlock.includes(name) && { locked: false }),
    });
  return [
    ...admins.map(account),
    ...admins.flatMap(keysOf),
    ...lock.map((name) => user(name, { locked: true })),
    ...unlock
      .filter((name) => !admins.some((admin) => admin.name === name))
      .map((name) => user(name, { locked: false })),
    // Before the sudoers file forgets who was an admin.
    ...recordAdmins({ admins }, on),
    ...(mayAll.length === 0 ? [] : [pkg('sudo'), sudoers('rolecall-admins', { content: mayAll.map(rule).join('') })]),
  ];
}
