import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { ResourceError } from '@rolecall/resources/error';
import { codeOf } from '../error.ts';
import { ParsedFiles } from './parsed-files.ts';

/** One line of /etc/passwd. */
export interface User {
  readonly name: string;
  readonly uid: number;
  /** Primary group. */
  readonly gid: number;
  readonly home: string;
  readonly shell: string;
}

/** One line of /etc/group. */
export interface Group {
  readonly name: string;
  readonly gid: number;
  readonly members: readonly string[];
}

/** An unresponsive directory service must not block a run. */
const GETENT_TIMEOUT_MS = 10_000;

/**
 * Resolves users and groups by name or id. /etc/passwd and /etc/group are reparsed only when they change. Anything not
 * found there is looked up with `getent`, which covers other sources such as LDAP and systemd's dynamic users.
 */
export class Accounts {
  readonly #etc: string;
  readonly #files: ParsedFiles;

  constructor(etc = '/etc', files = new ParsedFiles()) {
    this.#etc = etc;
    this.#files = files;
  }

  get #users(): readonly User[] {
    return this.#files.get(`${this.#etc}/passwd`, parseUsers) ?? [];
  }

  get #groups(): readonly Group[] {
    return this.#files.get(`${this.#etc}/group`, parseGroups) ?? [];
  }

  /** Looks up a user by name or numeric id. Throws `unknown_user` if there is none. */
  async user(name: string): Promise<User> {
    const found = this.#users.find((user) => user.name === name) ?? (await getent('passwd', name, asUser));
    if (found !== undefined) return found;
    const uid = asNumber(name);
    if (uid !== undefined) return { name, uid, gid: uid, home: '/', shell: '/usr/sbin/nologin' };
    throw new ResourceError('unknown_user', `user "${name}" does not exist on this host`, {
      hint: 'Check the name, or declare the user before the resources that refer to it.',
    });
  }

  /** Looks up a group by name or numeric id. Throws `unknown_group` if there is none. */
  async group(name: string): Promise<Group> {
    const found = this.#groups.find((group) => group.name === name) ?? (await getent('group', name, asGroup));
    if (found !== undefined) return found;
    const gid = asNumber(name);
    if (gid !== undefined) return { name, gid, members: [] };
    throw new ResourceError('unknown_group', `group "${name}" does not exist on this host`, {
      hint: 'Check the name, or declare the group before the resources that refer to it.',
    });
  }

  /** Returns a user's name, or the uid as a string if it has none. */
  async userName(uid: number): Promise<string> {
    return (await this.userByNumber(uid))?.name ?? String(uid);
  }

  /** Returns a group's name, or the gid as a string if it has none. */
  async groupName(gid: number): Promise<string> {
    const group =
      this.#groups.find((candidate) => candidate.gid === gid) ?? (await getent('group', String(gid), asGroup));
    return group?.name ?? String(gid);
  }

  async userByNumber(uid: number): Promise<User | undefined> {
    return this.#users.find((user) => user.uid === uid) ?? getent('passwd', String(uid), asUser);
  }

  /** Returns the uids of a group's members according to /etc/passwd and /etc/group. */
  members(gid: number): readonly number[] {
    const named = this.#groups.find((group) => group.gid === gid)?.members ?? [];
    return this.#users.filter((user) => user.gid === gid || named.includes(user.name)).map((user) => user.uid);
  }
}

const records = (bytes: Uint8Array): readonly string[][] =>
  new TextDecoder()
    .decode(bytes)
    .split('\n')
    .map((line) => line.split(':'));

const parseUsers = (bytes: Uint8Array): readonly User[] => records(bytes).flatMap(asUser);
const parseGroups = (bytes: Uint8Array): readonly Group[] => records(bytes).flatMap(asGroup);

const asNumber = (text: string): number | undefined => (/^\d{1,10}$/.test(text) ? Number(text) : undefined);

function asUser([name, , uid, gid, , home, shell]: readonly string[]): User[] {
  const numbers = [asNumber(uid ?? ''), asNumber(gid ?? '')] as const;
  if (!name || numbers[0] === undefined || numbers[1] === undefined) return [];
  return [{ name, uid: numbers[0], gid: numbers[1], home: home || '/', shell: shell || '/bin/sh' }];
}

function asGroup([name, , number, members]: readonly string[]): Group[] {
  const gid = asNumber(number ?? '');
  if (!name || gid === undefined) return [];
  return [{ name, gid, members: (members ?? '').split(',').filter((member) => member !== '') }];
}

async function getent<Found>(
  database: 'passwd' | 'group',
  key: string,
  parse: (fields: readonly string[]) => Found[],
): Promise<Found | undefined> {
  try {
    const { stdout } = await promisify(execFile)('getent', ['--', database, key], { timeout: GETENT_TIMEOUT_MS });
    return parse(stdout.trim().split(':'))[0];
  } catch (cause) {
    if (isNotFound(cause)) return undefined;
    throw new ResourceError('names_unavailable', `cannot look up "${key}": getent ${database} failed`, {
      command: `getent ${database} ${key}`,
      cause,
    });
  }
}

/** getent exits with 2 for "not found". A host without getent has no other sources either. */
const isNotFound = (thrown: unknown): boolean =>
  codeOf(thrown) === 'ENOENT' ||
  (typeof thrown === 'object' && thrown !== null && 'code' in thrown && thrown.code === 2);
