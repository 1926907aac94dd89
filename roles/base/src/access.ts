import { type DiagnosticText, RoleError } from '@rolecall/roles';
import {
  accessWarnings,
  accountLabel,
  bypassWarnings,
  hasLoginShell,
  joinNames,
  loginDenialReason,
  NO_FORWARDING,
} from './access-warnings.ts';
import {
  DIRECTORY,
  hasExternalKeys,
  isLockedOut,
  type Listens,
  type Logins,
  listensAt,
  listsExcluding,
  loginMethodsOf,
  type Person,
} from './logins.ts';
import type { Admin, Params } from './params.ts';
import { type Moved, movedPort } from './ssh-port.ts';

/** SSH access to one host after the role's sshd config is installed, and the settings that this requires. */
export interface Access {
  readonly listens: readonly Listens[];
  /** Omitted while sshd has the port that the host gave it. */
  readonly moved?: Moved;
  /**
   * Admins, and their groups, that the host's allow lists would exclude. The role's config adds them to those lists.
   */
  readonly allowUsers: readonly string[];
  readonly allowGroups: readonly string[];
  /** Users who keep password login because they have no other way in and the site does not disable it. */
  readonly byPassword: readonly string[];
  /** Admins whose accounts already exist. */
  readonly accounts: readonly string[];
  /** Admins without a password, whom sshd would take for locked. */
  readonly toOpen?: readonly string[];
  /** Warnings to show before the apply. */
  readonly says: readonly DiagnosticText[];
}

type AccessParams = Pick<Params, 'admins' | 'ssh'>;

/** Checks whether sshd reads ~/.ssh/authorized_keys. If it doesn't, the site's keys have no effect. */
const readsHome = ({ after: { authorizedkeysfile = [] } }: Person): boolean =>
  authorizedkeysfile.some((files) => /(^|\s)(%h\/)?\.ssh\/authorized_keys(\s|$)/.test(files));

/** Returns an admin's account as it will be after the apply. A new account gets its own group. */
function asAdmin({ name, keys }: Admin, { people, now, after }: Logins): Person {
  const newAccount = { name, password: false, keys: 0, shell: '/bin/bash', groups: [name], now, after };
  const person = people.find((account) => account.name === name) ?? newAccount;
  const opened = needsOpening(name, { people, after }) ? { ...person, lock: undefined } : person;
  return readsHome(person) ? { ...opened, keys: person.keys + keys.length } : opened;
}

/** A new account has no password either. */
function needsOpening(admin: string, { people, after }: Pick<Logins, 'people' | 'after'>): boolean {
  const { lock } = people.find(({ name }) => name === admin) ?? { lock: 'unset' as const };
  return lock === 'unset' && isLockedOut({ lock }, after);
}

/** Adds the allow-list entries from the role's config to an account's settings. */
function withLists(person: Person, { users = [] }: Params['ssh'], { allowUsers, allowGroups }: Lists): Person {
  const { allowusers = [], allowgroups = [] } = person.after;
  const after = {
    ...person.after,
    allowusers: [...allowusers, ...users, ...allowUsers],
    allowgroups: [...allowgroups, ...allowGroups],
  };
  return { ...person, after };
}

type Lists = Pick<Access, 'allowUsers' | 'allowGroups'>;

/** Finds the admins with a key whom the host's allow lists would exclude. If the site sets `users`, nobody is added. */
function listsFor(admins: readonly Person[], { users }: Params['ssh']): Lists {
  const out = (list: string) =>
    users === undefined
      ? admins.filter((account) => account.keys > 0 && listsExcluding(account, account.after).includes(list))
      : [];
  const names = (all: readonly Person[]) => all.map(({ name }) => name);
  return {
    allowUsers: names(out('AllowUsers')),
    allowGroups: names(out('AllowGroups').filter(({ name, groups }) => groups[0] === name)),
  };
}

/**
 * Checks whether a user keeps password login: they have no other way in, and the site does not configure it explicitly.
 */
function keepsPassword(person: Person, { passwords, root }: Params['ssh']): boolean {
  const isExplicit = passwords !== undefined || (person.name === 'root' && root !== undefined);
  return !isExplicit && canNow(person) && !canAfter(person) && canAfter(withPassword(person));
}

const withPassword = (person: Person): Person => ({
  ...person,
  after: {
    ...person.after,
    passwordauthentication: ['yes'],
    ...(person.name === 'root' && { permitrootlogin: ['yes'] }),
  },
});

const canNow = (person: Person): boolean =>
  hasLoginShell(person) &&
  listsExcluding(person, person.now).length === 0 &&
  loginMethodsOf(person, person.now).length > 0;

const canAfter = (person: Person): boolean =>
  hasLoginShell(person) &&
  listsExcluding(person, person.after).length === 0 &&
  loginMethodsOf(person, person.after).length > 0;

/** Throws if sshd rejects its configuration, or would ignore the role's file. */
function checkSshdConfig(host: string, { refused, after }: Logins, { maxAuthTries }: Params['ssh']): void {
  if (refused !== undefined) {
    throw new RoleError(
      'bad_params',
      `sshd on ${host} rejects its configuration, so nothing was changed: ${refused}. Correct it until "sshd -t" succeeds`,
    );
  }
  if (after.maxauthtries?.[0] !== String(maxAuthTries)) {
    const line = 'Include /etc/ssh/sshd_config.d/*.conf';
    throw new RoleError(
      'bad_params',
      `sshd on ${host} would ignore the new settings: add "${line}" at the top of /etc/ssh/sshd_config`,
    );
  }
}

const forwards = ({ allowtcpforwarding = [] }: Logins['now']): boolean => allowtcpforwarding[0] === 'yes';
/** Drops the names that the directory wildcard already covers, which is all of them except root. */
const collapseToDirectory = (names: readonly string[]): readonly string[] =>
  names.includes(DIRECTORY) ? [DIRECTORY, ...names.filter((name) => name === 'root')] : names;

const namesOf = (people: readonly Person[]): readonly string[] => people.map(({ name }) => name);

/**
 * Determines who can log in before and after the apply, from sshd's effective settings.
 * @throws RoleError if nobody could log in afterwards, or if sshd would ignore the role's file
 */
export function accessTo(
  host: string,
  logins: Logins,
  { admins, ssh }: AccessParams,
  locked: readonly string[] = [],
): Access {
  checkSshdConfig(host, logins, ssh);
  const moved = movedPort(host, logins, ssh.port);
  const listens = listensAt(logins).map((place) => ({ ...place, port: moved?.port ?? place.port }));
  const asAdmins = admins.map((admin) => asAdmin(admin, logins));
  const lists = listsFor(asAdmins, ssh);
  const others = logins.people.filter(
    ({ name }) => !locked.includes(name) && !admins.some((admin) => admin.name === name),
  );
  const candidates = [...asAdmins, ...others].map((account) => withLists(account, ssh, lists));
  const kept = candidates.filter((account) => keepsPassword(account, ssh));
  const all = candidates.map((account) => (kept.includes(account) ? withPassword(account) : account));
  const before = logins.people.filter(canNow);
  const later = all.filter(canAfter);
  const out = all.filter((account) => !later.includes(account));
  const lost = out.filter(({ name }) => namesOf(before).includes(name));
  if (later.length === 0 && !hasExternalKeys(logins.after) && (before.length > 0 || !ssh.passwords)) {
    const reasons = out.length === 0 ? 'no account has an SSH key' : out.slice(0, 5).map(loginDenialReason).join('; ');
    const who = before.length === 0 ? '' : ` (currently ${joinNames(before.map(accountLabel))} can log in)`;
    throw new RoleError(
      'bad_params',
      `this change would lock everyone out of SSH on ${host}${who}: ${reasons}. ` +
        'Add an admin with a key, or set `ssh: { passwords: true }`',
    );
  }
  const blockedAdmins = out.filter(
    (account) => !lost.includes(account) && asAdmins.some(({ name, keys }) => keys > 0 && name === account.name),
  );
  const toOpen = admins.map(({ name }) => name).filter((name) => needsOpening(name, logins));
  return {
    ...lists,
    ...(toOpen.length > 0 && { toOpen }),
    listens,
    ...(moved && { moved }),
    byPassword: collapseToDirectory(namesOf(kept)),
    accounts: namesOf(logins.people.filter(({ name }) => admins.some((admin) => admin.name === name))),
    says: [
      ...accessWarnings(
        lost,
        kept,
        blockedAdmins,
        later.length === 0 ? 'no local account' : joinNames(later.map(accountLabel)),
      ),
      ...bypassWarnings(later, ssh),
      ...(ssh.forwarding === undefined && forwards(logins.now) && !forwards(logins.after) ? [NO_FORWARDING] : []),
    ],
  };
}
