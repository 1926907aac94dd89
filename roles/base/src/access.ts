import { RoleError } from '@rolecall/roles';
import {
  asksElsewhere,
  DIRECTORY,
  keptOutBy,
  type Listens,
  type Logins,
  listensAt,
  type Person,
  waysOf,
} from './logins.ts';
import type { Admin, Params } from './params.ts';
import { called, mayStart, NO_FORWARDING, named, sentences, whyNot } from './words.ts';

/** Who gets in over ssh on one host once the role's file is there, and what it takes. */
export interface Access {
  readonly listens: readonly Listens[];
  /** Admins that lists of the host would keep out, and groups of theirs: named in the role's file, which adds to those lists. */
  readonly allowUsers: readonly string[];
  readonly allowGroups: readonly string[];
  /** Those who get in by a password alone, where the site does not say that this ends. */
  readonly byPassword: readonly string[];
  /** Admins whose accounts are there already. */
  readonly accounts: readonly string[];
  /** What people should know before it is applied. */
  readonly says: readonly string[];
}

type Wanted = Pick<Params, 'admins' | 'ssh'>;

/** Keys of the site count only where sshd looks for them. */
const readsHome = ({ after: { authorizedkeysfile = [] } }: Person): boolean =>
  authorizedkeysfile.some((files) => /(^|\s)(%h\/)?\.ssh\/authorized_keys(\s|$)/.test(files));

/** An admin as the account will be: one that is not there yet has a group of its own. */
function asAdmin({ name, keys }: Admin, { people, now, after }: Logins): Person {
  const nobody = { name, password: false, keys: 0, shell: '/bin/bash', groups: [name], now, after };
  const person = people.find((one) => one.name === name) ?? nobody;
  return readsHome(person) ? { ...person, keys: person.keys + keys.length } : person;
}

/** With the names that the role's file adds to the lists. */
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

/** Admins with a key whom lists of the host would keep out; a site that says who may log in is taken at its word. */
function listsFor(admins: readonly Person[], { users }: Params['ssh']): Lists {
  const out = (list: string) =>
    users === undefined ? admins.filter((one) => one.keys > 0 && keptOutBy(one, one.after).includes(list)) : [];
  const names = (all: readonly Person[]) => all.map(({ name }) => name);
  return {
    allowUsers: names(out('AllowUsers')),
    allowGroups: names(out('AllowGroups').filter(({ name, groups }) => groups[0] === name)),
  };
}

/** Whoever does not get in without a password keeps that way, unless the site says that it ends. */
function keepsPassword(person: Person, { passwords, root }: Params['ssh']): boolean {
  const isSaid = passwords !== undefined || (person.name === 'root' && root !== undefined);
  return !isSaid && canNow(person) && !canAfter(person) && canAfter(withPassword(person));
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
  mayStart(person) && keptOutBy(person, person.now).length === 0 && waysOf(person, person.now).length > 0;

const canAfter = (person: Person): boolean =>
  mayStart(person) && keptOutBy(person, person.after).length === 0 && waysOf(person, person.after).length > 0;

/** Refuses what sshd would not go by, in the words of sshd. */
function refuseUnread(
  host: string,
  { refused, after }: Logins,
  { port, maxAuthTries }: Params['ssh'],
  at: readonly Listens[],
) {
  if (refused !== undefined) {
    throw new RoleError(
      'bad_params',
      `sshd on ${host} does not take its configuration, so nothing is changed: ${refused}`,
    );
  }
  if (after.maxauthtries?.[0] !== String(maxAuthTries)) {
    const line = 'Include /etc/ssh/sshd_config.d/*.conf';
    throw new RoleError(
      'bad_params',
      `sshd on ${host} would not go by what is written: put "${line}" at the top of /etc/ssh/sshd_config`,
    );
  }
  if (port !== undefined && !at.some((one) => one.port === port)) {
    const found = [...new Set(at.map((one) => one.port))].join(' and ');
    throw new RoleError(
      'bad_params',
      `sshd on ${host} listens on ${found}, not on ${port}: leave \`ssh.port\` out, or move sshd first`,
    );
  }
}

const forwards = ({ allowtcpforwarding = [] }: Logins['now']): boolean => allowtcpforwarding[0] === 'yes';
/** What holds for a directory holds for everybody but root. */
const fewest = (names: readonly string[]): readonly string[] =>
  names.includes(DIRECTORY) ? [DIRECTORY, ...names.filter((name) => name === 'root')] : names;

const namesOf = (people: readonly Person[]): readonly string[] => people.map(({ name }) => name);

/**
 * Works out who can log in before and after, from what sshd itself says.
 * @throws RoleError where nobody could any more, or sshd would not go by the role's file
 */
export function accessTo(
  host: string,
  logins: Logins,
  { admins, ssh }: Wanted,
  locked: readonly string[] = [],
): Access {
  const listens = listensAt(logins);
  refuseUnread(host, logins, ssh, listens);
  const asAdmins = admins.map((admin) => asAdmin(admin, logins));
  const lists = listsFor(asAdmins, ssh);
  const others = logins.people.filter(
    ({ name }) => !locked.includes(name) && !admins.some((admin) => admin.name === name),
  );
  const judged = [...asAdmins, ...others].map((one) => withLists(one, ssh, lists));
  const kept = judged.filter((one) => keepsPassword(one, ssh));
  const all = judged.map((one) => (kept.includes(one) ? withPassword(one) : one));
  const before = logins.people.filter(canNow);
  const later = all.filter(canAfter);
  const out = all.filter((one) => !later.includes(one));
  const lost = out.filter(({ name }) => namesOf(before).includes(name));
  if (later.length === 0 && !asksElsewhere(logins.after) && (before.length > 0 || !ssh.passwords)) {
    const why = out.length === 0 ? 'nobody has a key there' : out.slice(0, 5).map(whyNot).join('; ');
    const who = before.length === 0 ? '' : ` (now ${named(before.map(called))} can)`;
    throw new RoleError(
      'bad_params',
      `on ${host} nobody could log in over ssh any more${who}: ${why}. Name an admin with a key, or say \`ssh: { passwords: true }\``,
    );
  }
  const shut = out.filter(
    (one) => !lost.includes(one) && asAdmins.some(({ name, keys }) => keys > 0 && name === one.name),
  );
  return {
    ...lists,
    listens,
    byPassword: fewest(namesOf(kept)),
    accounts: namesOf(logins.people.filter(({ name }) => admins.some((admin) => admin.name === name))),
    says: [
      ...sentences(lost, kept, shut, later.length === 0 ? 'nobody of this host' : named(later.map(called))),
      ...(ssh.forwarding === undefined && forwards(logins.now) && !forwards(logins.after) ? [NO_FORWARDING] : []),
    ],
  };
}
