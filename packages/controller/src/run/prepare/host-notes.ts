import type { HostName, RunEventOf } from '@rolecall/protocol';
import { shortList } from '../../plan/preflight/not-measured.ts';

type Note = RunEventOf<'noted'>;

/** A warning about one host. */
export interface HostNote {
  readonly host: HostName;
  readonly about: string;
  readonly problem: string;
  readonly remedy: string;
}

const MAX_NOTES = 20;

/** If there are too many warnings, a last one counts the rest under `others`. */
export function limitNotes(notes: readonly Note[], others: string): readonly Note[] {
  const firstOmitted = notes[MAX_NOTES];
  if (firstOmitted === undefined) return notes;
  const note = `warning: ${others} (${notes.length - MAX_NOTES} more)`;
  return [...notes.slice(0, MAX_NOTES), { ...firstOmitted, note }];
}

/** Merges the warnings that several hosts have in common. */
export function mergeNotes(found: readonly HostNote[], others: string): readonly Note[] {
  const notes = [...Map.groupBy(found, ({ problem }) => problem).values()].flatMap((same) => {
    const hosts = shortList([...new Set(same.map(({ host }) => host))].sort());
    return same.slice(0, 1).map(({ about, problem, remedy }): Note => {
      return { event: 'noted', about, note: `warning: on ${hosts}, ${problem}. ${remedy}` };
    });
  });
  return limitNotes(notes, others);
}
