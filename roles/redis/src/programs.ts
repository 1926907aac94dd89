import { programText } from '@rolecall/roles';

/**
 * What a member does for itself, beside Redis. The part of the primary is handed on without losing what was acknowledged: writes wait
 * until every replica has all of it, and only then another member takes over. The wait ends by itself 5 s after this program does.
 */
export const MEMBER_PROGRAM = programText(new URL('./member.sh', import.meta.url));
/** What a member does about its data: it is taken over, put aside and restored. */
export const DATA_PROGRAM = programText(new URL('./data.sh', import.meta.url));
/** Makes and verifies a backup. */
export const BACKUP_PROGRAM = programText(new URL('./backup.sh', import.meta.url));
/** Decides how a member starts, and keeps one without data from leading. */
export const START_PROGRAM = programText(new URL('./start.sh', import.meta.url));
/** The shell functions that those three share. */
export const COMMON_FUNCTIONS = programText(new URL('./common.sh', import.meta.url));
/** Asks a host what it has of Redis before the role came. */
export const LOOK = programText(new URL('./look.sh', import.meta.url));
/** Whether what a host had before it is a member is taken over. */
export const TAKEN = programText(new URL('./taken.sh', import.meta.url));
/** Whether the kernel lets as many connections wait as are asked for. */
export const WAITING = programText(new URL('./backlog.sh', import.meta.url));
/** Whether the files of Redis and Sentinel can hold the passwords of a site. */
export const PASSWORD_SIGNS = programText(new URL('./password-signs.sh', import.meta.url));
