import type { WarningCode } from '../codes/warnings.ts';

/** A problem and its suggested fix. */
export interface Finding {
  readonly what: string;
  readonly todo: string;
  /** The path of the web console's page about it. */
  readonly page?: string;
}

/** A problem that does not make `controller doctor` fail. */
export interface MinorFinding extends Finding {
  readonly code: WarningCode;
  readonly subject: string;
}

const MAX_NAMES = 5;

/** Joins the first few names, and counts the rest. */
export const list = (names: readonly string[]): string =>
  names.length <= MAX_NAMES
    ? names.join(', ')
    : `${names.slice(0, MAX_NAMES).join(', ')} and ${names.length - MAX_NAMES} more`;
