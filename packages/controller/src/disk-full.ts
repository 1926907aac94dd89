import type { Fault } from '@rolecall/protocol';

/** https://sqlite.org/rescode.html */
const SQLITE_FULL = 13;
const POSTGRES_DISK_FULL = '53100';

export const DISK_FULL: Fault = {
  code: 'disk_full',
  message: "the controller's disk is full, so it cannot store anything.",
  hint: 'Free some space on the disk that holds its data directory or its database.',
};

/** Performs a nonessential write, ignoring a full disk so that read-only calls keep working. */
export async function unlessDiskFull(write: () => Promise<unknown>): Promise<void> {
  try {
    await write();
  } catch (error) {
    if (!isDiskFullError(error)) throw error;
  }
}

/** Returns whether a database or file system error means that the disk is full or a quota is exceeded. */
export function isDiskFullError(error: unknown): boolean {
  const { code, errcode } = (error ?? {}) as { readonly code?: unknown; readonly errcode?: unknown };
  return errcode === SQLITE_FULL || code === POSTGRES_DISK_FULL || code === 'ENOSPC' || code === 'EDQUOT';
}
