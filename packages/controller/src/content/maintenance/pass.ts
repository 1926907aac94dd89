import type { Database } from '../../store/core/database.ts';
import { stateTables, textsOf } from '../../store/retention/references.ts';
import { nextTurn } from '../../time-slicing.ts';
import type { Blobs } from '../blobs/blobs.ts';

export const DAY_MS = 86_400_000;
/** How many rows one batch reads or deletes. */
export const BATCH_ROWS = 500;

/** The context of one pruning pass. */
export interface Pass {
  /** The data directory. */
  readonly data: string;
  readonly database: Database;
  readonly blobs: Blobs;
  /** Start time of the pass, in milliseconds since the epoch. */
  readonly now: number;
  /** Aborted when the controller stops. */
  readonly signal: AbortSignal;
}

/** Yields to the event loop between batches. Throws if the controller is stopping. */
export async function pause({ signal }: Pass): Promise<void> {
  await nextTurn();
  signal.throwIfAborted();
}

/** Repeats a batch until it returns 0. */
export async function drain(pass: Pass, batch: () => Promise<number>): Promise<void> {
  do await pause(pass);
  while ((await batch()) > 0);
}

/** Removes from `names` every match of the global `pattern` in a text. */
export function removeMentioned(names: Set<string>, pattern: RegExp, text: string): void {
  for (const name of text.match(pattern) ?? []) names.delete(name);
}

/** Removes from `names` every name that appears in the controller's state: applied instances, locks, jobs and so on. */
export async function removeMentionedInState(pass: Pass, names: Set<string>, pattern: RegExp): Promise<void> {
  for (const table of await stateTables(pass.database)) {
    for await (const text of textsOf(pass.database, table)) removeMentioned(names, pattern, text);
    await pause(pass);
  }
}
