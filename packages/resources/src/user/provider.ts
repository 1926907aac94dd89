import type { Json } from '@rolecall/protocol';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Prior } from '../contract/prior.ts';
import type { Observed, PlannedWrite, Provider, Write } from '../contract/provider.ts';
import { usedOnce } from '../contract/used-once.ts';
import { ACCOUNT_TIMEOUT_MS, type Account, type GroupEntry, readAccounts, readGroups } from '../host/accounts.ts';
import { runChecked, runInTurn } from '../host/checked.ts';
import { requireRootOwnedPath } from '../host/own-path.ts';
import { readTogether } from '../host/read-each.ts';
import { isNonEmptyDirectory } from '../host/remove-tree.ts';
import { createMissingHome, isHomeMissing, requiredHome } from './home.ts';
import { expiredUsers, expiryFor, lockedUsers, sessionsAfterLock } from './lock.ts';
import { isNoLoginShell, loginsOf } from './logins.ts';
import { comparePasswordHash, passwordsOf, setPasswords } from './passwords.ts';
import type { UserParams } from './resource.ts';
import { sharedGroups, type UserSpec } from './sharing.ts';

export interface UserState {
  readonly name: string;
  readonly uid: number;
  readonly group: string;
  readonly groups: readonly string[];
  readonly home: string;
  /** Read only if the home directory must exist. */
  readonly homeExists?: boolean;
  readonly shell: string;
  /** Omitted if empty. */
  readonly comment?: string;
  /** How the password compares with the declared one. Hashes are never shown. */
  readonly password?: 'as declared' | 'another' | 'none';
  /** Read only if it is declared. */
  readonly locked?: boolean;
  /** The day on which an account with `locked: false` expired. Never compared, because an operator chose that date. */
  readonly expired?: string;
}

function stateOf(account: Account | undefined, all: readonly GroupEntry[]): Observed<UserState> {
  if (account === undefined) return { is: 'absent' };
  const { name, uid, home, shell, comment } = account;
  const group = all.find(({ gid }) => gid === account.gid)?.name ?? String(account.gid);
  const groups = all.filter(({ members }) => members.includes(name)).map((entry) => entry.name);
  return {
    is: 'present',
    state: { name, uid, group, groups: groups.sort(), home, shell, ...(comment === '' ? {} : { comment }) },
  };
}

/** Placeholder state for a missing user who only has to leave groups. */
const placeholderUser = (name: string): UserState => ({
  name,
  uid: -1,
  group: '',
  groups: [],
  home: '',
  shell: '',
});

async function read(host: Host, wanted: readonly UserSpec[]): Promise<readonly Observed<UserState>[]> {
  const [accounts, groups] = [await readAccounts(host), await readGroups(host)];
  const byName = new Map(accounts.map((account) => [account.name, account]));
  const hashes = wanted.some(({ password }) => password !== undefined) ? await passwordsOf(host) : new Map();
  const locked = wanted.some((params) => params.locked !== undefined) ? await lockedUsers(host) : new Set();
  const expired = wanted.some((params) => params.locked === false) ? await expiredUsers(host) : undefined;
  const missingHomes = await Promise.all(wanted.map((params) => isHomeMissing(host, params)));
  return wanted.map((params, index) => {
    const found = stateOf(byName.get(params.name), groups);
    const { password, append, groups: named = [], leaves = [], onlyLeaves } = params;
    if (found.is === 'absent' && onlyLeaves) return { is: 'present', state: placeholderUser(params.name) };
    if (found.is !== 'present') return found;
    const managedGroups = append
      ? { groups: found.state.groups.filter((group) => [...named, ...leaves].includes(group)) }
      : {};
    const passwordState =
      password === undefined ? {} : { password: comparePasswordHash(hashes.get(params.name), password) };
    const lock = params.locked === undefined ? {} : { locked: locked.has(params.name) };
    const day = params.locked === false ? expired?.get(params.name) : undefined;
    const expiry = day === undefined ? {} : { expired: day };
    const home = requiredHome(params) === undefined ? {} : { homeExists: !missingHomes[index] };
    return {
      is: 'present',
      state: { ...found.state, ...managedGroups, ...passwordState, ...lock, ...expiry, ...home },
    };
  });
}

function want(params: UserParams): Partial<UserState> {
  const { name, uid, group, groups, home, shell, comment, password, locked } = params;
  const wanted = {
    ...{ name, uid, group, groups: groups && [...new Set(groups)].sort(), home, shell, comment, locked },
    password: password === undefined ? undefined : 'as declared',
    homeExists: requiredHome(params) === undefined ? undefined : true,
  };
  return Object.fromEntries(Object.entries(wanted).filter(([, value]) => value !== undefined));
}

const option = (name: string, value: string | number | undefined): readonly string[] =>
  value === undefined ? [] : [name, String(value)];

/** Returns the arguments that useradd and usermod share. */
const properties = ({ uid, group, groups, home, shell, comment, locked }: Partial<UserState>): string[] => [
  ...option('--uid', uid),
  ...option('--gid', group),
  ...option('--groups', groups?.join(',')),
  ...option('--home-dir', home),
  ...option('--shell', shell),
  ...option('--comment', comment),
  ...option('--expiredate', expiryFor(locked)),
];

function useraddCommand(params: UserParams, groups: readonly GroupEntry[]): readonly string[] {
  const wanted = want(params);
  // useradd creates a group with the user's name, and fails if it already exists.
  const groupExists = groups.some(({ name }) => name === params.name);
  const group = wanted.group ?? (groupExists ? params.name : undefined);
  const shell = wanted.shell ?? (params.system ? '/usr/sbin/nologin' : undefined);
  return [
    'useradd',
    ...(params.system ? ['--system'] : []),
    // Some versions of useradd reject capitals and dots without this flag.
    ...(/[A-Z.]/.test(params.name) ? ['--badname'] : []),
    (params.createHome ?? !params.system) ? '--create-home' : '--no-create-home',
    ...(group === undefined ? ['--user-group'] : []),
    ...properties({ ...wanted, ...(group && { group }), ...(shell && { shell }) }),
    params.name,
  ];
}

/** Returns the user's full group list after leaving the groups in `leaves`. */
function remainingGroups(
  { name, groups: named = [], leaves = [] }: UserSpec,
  all: readonly GroupEntry[],
): readonly string[] {
  const now = all.filter(({ members }) => members.includes(name)).map((group) => group.name);
  return [...new Set([...now.filter((group) => !leaves.includes(group)), ...named])].sort();
}

/**
 * Passes only the properties that differ, because usermod rejects some changes while the user has running processes.
 */
function usermodCommand(params: UserSpec, found: UserState, all: readonly GroupEntry[]): readonly string[] {
  const differing = Object.fromEntries(
    Object.entries(want(params)).filter(
      ([property, value]) => JSON.stringify(value) !== JSON.stringify(found[property as keyof UserState]),
    ),
  );
  const isLeaving = params.leaves !== undefined && differing.groups !== undefined;
  const args = properties({ ...differing, ...(isLeaving ? { groups: remainingGroups(params, all) } : {}) });
  if (params.append && !isLeaving && args.includes('--groups')) args.push('--append');
  return ['usermod', ...args.map((arg) => (arg === '--home-dir' ? '--home' : arg)), params.name];
}

async function write(host: Host, changes: readonly Write<UserParams, UserState>[]): Promise<void> {
  const groups = await readGroups(host);
  for (const { params, found } of changes) {
    const { home, system, createHome = !system } = params;
    if (found.is === 'absent' && createHome && home !== undefined) await requireRootOwnedPath(host, home);
  }
  const parts = changes.map(({ params, found }) => ({
    argv: found.is === 'present' ? usermodCommand(params, found.state, groups) : useraddCommand(params, groups),
    what: `failed to set up the user ${params.name}`,
    params,
  }));
  await runInTurn(
    host,
    parts.filter(({ argv }) => !changesNothing(argv)),
    ACCOUNT_TIMEOUT_MS,
  );
  for (const { params, found } of changes) if (found.is === 'present') await createMissingHome(host, params);
  const needPassword = changes.filter(({ found }) => found.is === 'absent' || found.state.password !== 'as declared');
  await setPasswords(
    host,
    needPassword.map(({ params }) => params),
  );
}

/** Returns true for a bare `usermod NAME`. */
const changesNothing = (argv: readonly string[]): boolean => argv.length === 2;

async function remove(host: Host, { name }: UserParams): Promise<void> {
  if (!(await readAccounts(host)).some((account) => account.name === name)) return;
  const what = `failed to remove the user ${name}`;
  await runChecked(host, what, { argv: ['userdel', name], timeoutMs: ACCOUNT_TIMEOUT_MS });
}

/** Strips the password and group-sharing parameters. Password hashes are never copied into a snapshot. */
const baseParams = ({ append: _, password: __, leaves: ___, onlyLeaves: ____, ...params }: UserSpec): UserParams =>
  params;

/** Also records the primary GID, because a user's private group is removed with the user and must be restored too. */
async function capture(host: Host, params: UserParams): Promise<Prior> {
  const [found] = await read(host, [baseParams(params)]);
  if (found?.is !== 'present') return { state: { user: null } };
  const gid = (await readAccounts(host)).find(({ name }) => name === params.name)?.gid ?? null;
  const { expired: _, homeExists: __, ...user } = found.state;
  return { state: { user, gid } };
}

async function restoreGroup(host: Host, { group }: UserState, gid: Json | undefined): Promise<void> {
  if (typeof gid !== 'number' || group === String(gid) || (await readGroups(host)).some(({ name }) => name === group))
    return;
  const argv = ['groupadd', '--gid', String(gid), group];
  await runChecked(host, `the group ${group} could not be recreated`, { argv, timeoutMs: ACCOUNT_TIMEOUT_MS });
}

/** Restores the UID, groups, home and shell. Never creates or removes the home directory. */
async function restore(host: Host, params: UserParams, { state = {} }: Prior): Promise<void> {
  const user = stateIn(state.user);
  if (user === undefined) return remove(host, params);
  const before: UserParams = {
    ...baseParams(params),
    ...user,
    password: undefined,
    groups: [...user.groups],
    createHome: false,
  };
  const [found = { is: 'absent' }] = await read(host, [baseParams(params)]);
  if (found.is === 'unknown') throw new ResourceError('unknown_state', found.reason);
  if (found.is === 'present' && changesNothing(usermodCommand(before, found.state, []))) return;
  await restoreGroup(host, user, state.gid);
  await write(host, [{ params: before, found }]);
}

/** Returns the state recorded by `capture`, or undefined if the user did not exist. */
const stateIn = (value: Json | undefined): UserState | undefined =>
  typeof value === 'object' && value !== null ? (value as unknown as UserState) : undefined;

type Planned = PlannedWrite<UserParams, UserState>;

async function loginWarnings(
  host: Host,
  { params: { name, shell, locked }, state, going }: Planned,
): Promise<readonly DiagnosticText[]> {
  if (!going && locked === true && state?.locked === false) return sessionsAfterLock(host, name);
  const losesShell = shell !== undefined && isNoLoginShell(shell) && !isNoLoginShell(state?.shell ?? shell);
  // During a removal, `state` only says that the user exists.
  const account = going || losesShell ? (await readAccounts(host)).find((entry) => entry.name === name) : undefined;
  return account === undefined ? [] : loginsOf(host, account);
}

async function homeWarnings(
  host: Host,
  { params: { home }, state, going, back }: Planned,
): Promise<readonly DiagnosticText[]> {
  if (going || back !== undefined || home === undefined || state === undefined || state.home === home) return [];
  return (await isNonEmptyDirectory(host, state.home))
    ? [diagnostic('existing_files_unchanged', `the files in ${state.home} are not moved to ${home}`)]
    : [];
}

/** Manages local users. Reads /etc/passwd and /etc/group, and makes changes with useradd and usermod. */
export const userProvider: Provider<UserParams, UserState> = {
  simulates: true,
  want,
  read: (host, wanted) => readTogether(wanted, (all) => read(host, all)),
  write,
  together: true,
  shared: sharedGroups,
  warningsAboutEdit: usedOnce('system', 'to give it another ID, set `uid`'),
  footprint: ({ name, home = `/home/${name}` }) => ({ trees: [home] }),
  holdsData: true,
  warnings: ({ name }, state) =>
    state?.expired === undefined
      ? []
      : [
          diagnostic(
            'account_expired',
            `the account expired on ${state.expired}`,
            `to allow logins, run: chage -E -1 ${name}`,
          ),
        ],
  affects: async (host, planned) => [...(await loginWarnings(host, planned)), ...(await homeWarnings(host, planned))],
  remove,
  capture,
  async unsaved(host, { params: { name }, state, going }) {
    const isLost = going
      ? (await passwordsOf(host)).get(name)?.includes('$')
      : (state?.password ?? 'as declared') !== 'as declared';
    return isLost ? 'the previous password' : undefined;
  },
  restore,
};
