import type { Fault } from '@rolecall/protocol';

/** https://sqlite.org/rescode.html */
const SQLITE_FULL = 13;

export const DISK_FULL: Fault = {
  code: 'disk_full',
  message: "The controller's disk is full, so it cannot store anything.",
  hint: 'Free some space on the disk that holds its data folder.',
};

/** Runs a write that is only bookkeeping. Skipping it keeps read-only calls working on a full disk. */
export function unlessDiskFull(write: () => unknown): void {
  try {
    write();
  } catch (error) {
    if (!isDiskFullError(error)) throw error;
  }
}

/** Whether an error of SQLite or of the file system means that the disk or a quota is full. */
export function isDiskFullError(error: unknown): boolean {
  const { code, errcode } = (error ?? {}) as { readonly code?: unknown; readonly errcode?: unknown };
  return errcode === SQLITE_FULL || code === 'ENOSPC' || code === 'EDQUOT';
}
