import { ProgramError } from '@rolecall/roles/program';

/** A backup as pgBackRest lists it. Lists are ordered oldest first. */
export interface NativeBackup {
  readonly label: string;
  /** The backup that an incremental one builds on. */
  readonly prior: string | null;
}

const MIN_CHAIN_LENGTH = 7;

/** A chain can only be deleted from its end, so it must end regularly for space to be freed. */
export function nextType(backups: readonly NativeBackup[], keep: number): 'full' | 'incr' {
  const start = backups.findLastIndex(({ prior }) => prior === null);
  return start < 0 || backups.length - start >= Math.max(keep, MIN_CHAIN_LENGTH) ? 'full' : 'incr';
}

export interface Expiry {
  /** The labels to delete, newest first. */
  readonly expired: readonly string[];
  /** How many of the newest backups keep all later WAL. The others keep only what makes them consistent. */
  readonly withWal: number;
}

/**
 * Decides what to delete, given the labels that the catalog keeps. Everything from the last `keep` of them on stays,
 * because a point-in-time restore also needs the unlisted backup that follows each restore.
 */
export function planExpiry(backups: readonly NativeBackup[], kept: readonly string[], keep: number): Expiry {
  const labels = backups.map(({ label }) => label);
  const missing = kept.find((label) => !labels.includes(label));
  if (missing !== undefined)
    throw new ProgramError(`the repository is damaged: pgBackRest does not list ${missing}, so no backup is deleted`);
  const [oldest] = labels.filter((label) => kept.includes(label)).slice(-keep);
  const recent = oldest === undefined ? labels : labels.slice(labels.indexOf(oldest));
  const needed = new Set([...kept, ...recent]);
  for (const { label, prior } of backups.toReversed()) if (needed.has(label) && prior !== null) needed.add(prior);
  return { expired: labels.filter((label) => !needed.has(label)).reverse(), withWal: recent.length };
}
