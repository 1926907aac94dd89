import { BACKUPS_DIRECTORY } from './record.ts';

/** The file in which a host lists the copies that it keeps of a use's data. */
export const localCopiesPath = (use: string): string => `${BACKUPS_DIRECTORY}/${use}.local`;

export interface LocalCopy {
  readonly name: string;
  /** Unix milliseconds. */
  readonly taken: number;
  readonly bytes: number | null;
  /** The reason for its hold, if any. */
  readonly held: string | null;
}

export interface LocalCopiesReport {
  /** Newest first. */
  readonly copies: readonly LocalCopy[];
  /** The number of older copies that did not fit in the report. */
  readonly omitted: number;
  /** One for each timer whose last run failed, and one if `copies` could not be updated. */
  readonly failures: readonly { readonly at: number; readonly message: string }[];
}

const COPY = /^copy\t([^\t]+)\t(\d{1,11})\t(\d{0,15})\t([^\t]*)$/;
const FAILURE = /^failure\t[^\t]+\t(\d{1,11})\t([^\t]+)$/;
const OMITTED = /^omitted\t(\d{1,9})$/;

/** Returns undefined if the report is damaged or from a newer release. */
export function parseLocalCopies(text: string): LocalCopiesReport | undefined {
  const [format, ...lines] = text.split('\n').filter((line) => line !== '');
  const find = (pattern: RegExp) => lines.map((line) => pattern.exec(line)).filter((match) => match !== null);
  const [copies, failures, omitted] = [find(COPY), find(FAILURE), find(OMITTED)];
  if (format !== 'format\t1' || copies.length + failures.length + omitted.length !== lines.length) return undefined;
  return {
    copies: copies.map(([, name = '', seconds, bytes, held]) => ({
      name,
      taken: Number(seconds) * 1000,
      bytes: bytes ? Number(bytes) : null,
      held: held || null,
    })),
    omitted: Number(omitted[0]?.[1] ?? 0),
    failures: failures.map(([, seconds, message = '']) => ({ at: Number(seconds) * 1000, message })),
  };
}
