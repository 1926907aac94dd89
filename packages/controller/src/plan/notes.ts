import type { HostName, RunEventOf } from '@rolecall/protocol';
import { type DiagnosticText, diagnostic, parseDiagnostic } from '@rolecall/protocol/diagnostic';

export type Note = RunEventOf<'noted'>;

/** The `notes` of released documents mark their warnings with this. */
const PREFIX = 'warning: ';

/** Returns the event for a warning about the site, a use or an instance, optionally on certain hosts. */
export function warned(about: string, text: DiagnosticText, hosts?: readonly HostName[]): Note {
  const { message, ...coded } = parseDiagnostic(text);
  if (hosts === undefined) return { event: 'noted', about, note: `${PREFIX}${message}`, ...coded };
  return { event: 'noted', about, note: message, hosts: [...hosts], ...coded };
}

/** Returns the event for a line that may be a remark or the result of `diagnostic`, such as a recipe's note. */
export const noted = (about: string, text: string): Note =>
  parseDiagnostic(text).code === undefined
    ? { event: 'noted', about, note: text }
    : warned(about, text as DiagnosticText);

const MAX_NOTES = 20;

/** If there are too many warnings, a last one counts the rest. */
export function limitNotes(notes: readonly Note[]): readonly Note[] {
  const firstOmitted = notes[MAX_NOTES];
  if (firstOmitted === undefined) return notes;
  const text = diagnostic('more_warnings', `${notes.length - MAX_NOTES} more warnings are not shown`);
  return [...notes.slice(0, MAX_NOTES), warned(firstOmitted.about, text)];
}
