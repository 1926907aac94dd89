import type { BigIntStats, Stats } from 'node:fs';
import { ResourceError } from '@rolecall/resources/error';
import type { Accounts } from '../accounts.ts';

/** The account that may own or write to the directories along a path. */
export interface Trusted {
  readonly uid: number;
  readonly gid: number;
  /** The user's primary group. A directory owned by `redis:redis` is safe for a file owned by `redis`. */
  readonly primaryGid: number;
}

/** Lower uids are system accounts on Debian, Ubuntu and Fedora (UID_MIN in login.defs). */
const UID_MIN = 1_000;

const GROUP_WRITE = 0o020;
const OTHER_WRITE = 0o002;
const STICKY = 0o1000;

/**
 * Rejects a directory that an untrusted user could modify while a file is written to it. Root, the agent's user and the
 * file's owner are trusted, as are groups with only system accounts (Ubuntu's /var/log belongs to `syslog`). A sticky
 * directory such as /tmp may be world-writable, since users can't move each other's entries there.
 */
export async function refuseForeign(
  folder: Stats,
  path: string,
  accounts: Accounts,
  trusted: Trusted | undefined,
): Promise<void> {
  if (!isOwn(folder.uid) && !(await isTrustedOwner(trusted, folder.uid, accounts))) {
    const owner = await accounts.userName(folder.uid);
    throw unsafe(path, `it is owned by user ${owner}`, `set \`owner: '${owner}'\``);
  }
  if (isSticky(folder)) return;
  if ((folder.mode & OTHER_WRITE) !== 0) throw unsafe(path, 'it is writable by all users');
  if ((folder.mode & GROUP_WRITE) === 0 || isTrustedGroup(folder.gid, accounts, trusted)) return;
  throw unsafe(path, `it is writable by members of group ${await accounts.groupName(folder.gid)}`);
}

/** Returns true if only root or the agent's user can replace this directory's entries. */
export const isExclusive = (folder: Stats | BigIntStats): boolean =>
  isOwn(Number(folder.uid)) && (Number(folder.mode) & (GROUP_WRITE | OTHER_WRITE)) === 0;

export const isSticky = ({ mode }: Stats): boolean => (mode & STICKY) !== 0;

/** Sentinel uid meaning that any user could move the directory. */
const ANYBODY = -1;

/** Returns the uid of a user who could replace the child directory, or undefined if only root could. */
export function moverOf(
  parent: { readonly stats: Stats; readonly movableBy: number | undefined },
  child: Stats,
): number | undefined {
  const { uid, mode } = parent.stats;
  if (!isOwn(uid)) return uid;
  const isWorldWritable = (mode & OTHER_WRITE) !== 0;
  if (isWorldWritable && !isOwn(child.uid)) return child.uid;
  return isWorldWritable && !isSticky(parent.stats) ? ANYBODY : parent.movableBy;
}

/**
 * Rejects a directory that another user could have moved into place. The owner of a parent directory can rename root's
 * or anyone else's subdirectory to a path where their own is expected.
 */
export function refuseMoved(folder: {
  readonly stats: Stats;
  readonly movableBy: number | undefined;
  readonly path: string;
}): void {
  const { stats, movableBy, path } = folder;
  if (movableBy === undefined || movableBy === stats.uid) return;
  if (isSystemAccount(stats.uid) && isSystemAccount(movableBy)) return;
  throw new ResourceError(
    'unsafe_folder',
    `refusing to make changes in ${path}: another user could have moved it there`,
    {
      hint: 'Give it the same owner as its parent directory, or make root the owner of the parent.',
    },
  );
}

const isSystemAccount = (uid: number): boolean => uid > 0 && uid < UID_MIN;

export const isOwn = (uid: number): boolean => uid === 0 || uid === process.geteuid?.();

async function isTrustedOwner(trusted: Trusted | undefined, uid: number, accounts: Accounts): Promise<boolean> {
  if (trusted === undefined) return false;
  if (trusted.uid === uid) return true;
  const owner = await accounts.userByNumber(uid);
  return owner !== undefined && owner.uid < UID_MIN && owner.gid === trusted.gid;
}

function isTrustedGroup(gid: number, accounts: Accounts, trusted: Trusted | undefined): boolean {
  if (gid === 0 || gid === process.getegid?.()) return true;
  if (gid === trusted?.gid || gid === trusted?.primaryGid) return true;
  return accounts.members(gid).every((uid) => uid < UID_MIN);
}

const unsafe = (
  path: string,
  reason: string,
  alternative = 'give the file the same owner as the directory',
): ResourceError =>
  new ResourceError('unsafe_folder', `refusing to write under ${path}: ${reason}, who could replace its contents`, {
    hint: `Make the directory owned and writable only by root, or ${alternative}.`,
  });
