import { type DiagnosticText, diagnostic } from '@rolecall/roles';
import { DIRECTORY, isLockedOut, listsExcluding, loginMethodsOf, type Person } from './logins.ts';
import type { Ssh } from './params.ts';

/** Joins names for use in a sentence, truncating long lists. */
export const joinNames = (names: readonly string[]): string =>
  names.length > 6
    ? `${names.slice(0, 5).join(', ')} and ${names.length - 5} more`
    : names.join(', ').replace(/, ([^,]*)$/, ' and $1');

/** Returns true if the account has a login shell. */
export const hasLoginShell = ({ shell }: Person): boolean => !/\/(nologin|false)$/.test(shell);

/** Returns the account's display name. */
export const accountLabel = ({ name, groups }: Person): string =>
  name === DIRECTORY ? `members of ${groups[0]}` : name;

/** Explains why an account could not log in. */
export function loginDenialReason(person: Person): string {
  if (person.name === DIRECTORY) return `${accountLabel(person)} log in with a password`;
  const lists = listsExcluding(person, person.after);
  if (!hasLoginShell(person)) return `${person.name} has the shell ${person.shell}`;
  if (isLockedOut(person, person.after)) return `${person.name} is locked, and sshd has "UsePAM no"`;
  if (lists.length > 0) return `${person.name} is blocked by sshd's ${lists.join(' and ')}`;
  if (person.name === 'root' && person.after.permitrootlogin?.[0] === 'no') return 'root login is disabled';
  if (person.keys === 0) return `${person.name} uses a password and has no SSH key`;
  return `sshd accepts none of ${person.name}'s keys`;
}

/**
 * Returns warnings about accounts that lose access, accounts that keep password login, and admins who cannot log in.
 */
export function accessWarnings(
  lost: readonly Person[],
  kept: readonly Person[],
  shut: readonly Person[],
  later: string,
): readonly DiagnosticText[] {
  const why = (people: readonly Person[]): string => people.slice(0, 5).map(loginDenialReason).join('; ');
  const about = (people: readonly Person[], warning: (names: string) => DiagnosticText) =>
    people.length === 0 ? [] : [warning(joinNames(people.map(accountLabel)))];
  return [
    ...about(lost, (names) =>
      diagnostic(
        'ssh_access_lost',
        `${names} will lose SSH access: ${why(lost)}. After this change, ${later} can log in`,
      ),
    ),
    ...about(kept, (names) =>
      diagnostic('ssh_passwords_kept', `password login stays enabled for ${names}, who cannot log in any other way`),
    ),
    ...about(shut, (names) => diagnostic('admin_cannot_log_in', `${names} cannot log in: ${why(shut)}`)),
  ];
}

/**
 * Warns about restrictions that do not stop some of the accounts that can log in. sshd combines all `AllowUsers` lines,
 * and a `Match` block overrides the role's settings.
 */
export function bypassWarnings(
  admitted: readonly Person[],
  { users = [], passwords, root }: Ssh,
): readonly DiagnosticText[] {
  const usesPassword = (person: Person): boolean => loginMethodsOf(person, person.after).includes('password');
  const bypasses: Record<string, (person: Person) => boolean> = {
    users: (person) => listsExcluding(person, { allowusers: users }).length > 0,
    passwords: (person) => passwords === false && usesPassword(person),
    root: (person) => person.name === 'root' && (root === 'no' || (root === 'key' && usesPassword(person))),
  };
  return Object.entries(bypasses).flatMap(([parameter, isExempt]) => {
    const names = admitted.filter(isExempt).map(accountLabel);
    if (names.length === 0) return [];
    return diagnostic('ssh_restriction_bypassed', `ssh.${parameter} is not in effect for ${joinNames(names)}`);
  });
}

export const NO_FORWARDING = diagnostic(
  'ssh_forwarding_disabled',
  'SSH port forwarding will be disabled. Jump hosts need it',
);
