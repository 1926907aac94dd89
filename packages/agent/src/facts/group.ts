import { NOT_COLLECTED } from '@rolecall/protocol/limits';

export type Unknown = { readonly unknown: string };

/** The protocol's limits of a text of a host, in characters. */
const MAX_TEXT = 1024;
const MAX_REASON = 512;

export const unknown = (reason: string): Unknown => ({ unknown: reason.slice(0, MAX_REASON) });

/** Marks a list as incomplete because of a source that agents never read. */
export const notCollected = (what: string): Unknown => unknown(`${NOT_COLLECTED}${what}`);

/** What a group's reader gives, or why it could not. */
export async function group<T>(read: () => T | Promise<T>): Promise<T | Unknown> {
  try {
    return await read();
  } catch (error) {
    return unknown(error instanceof Error ? error.message : String(error));
  }
}

/** A text of the host, as long as one may be. */
export const said = (text: string): string => text.slice(0, MAX_TEXT);

const KIB = 1024;

/** What the lists of each group may take, in bytes of JSON: all details travel in one message of 256 KiB. */
export const ROOM = {
  updates: 24 * KIB,
  ports: 24 * KIB,
  users: 48 * KIB,
  groups: 16 * KIB,
  modules: 12 * KIB,
  containers: 24 * KIB,
  certificates: 24 * KIB,
  local: 32 * KIB,
} as const;

/** The entries that there is room for, in bytes of JSON; one more at the end says how many are missing. */
export function fitting<T>(entries: readonly T[], bytes: number): (T | Unknown)[] {
  let room = bytes;
  const kept = entries.filter((entry) => {
    const size = Buffer.byteLength(JSON.stringify(entry)) + 1;
    if (size > room) return false;
    room -= size;
    return true;
  });
  const missing = entries.length - kept.length;
  return missing === 0 ? kept : [...kept, { unknown: `${missing} more are left out: there is no room for them` }];
}
