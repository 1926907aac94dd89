// A warning travels as one line of text, because scripts, probes and older agents can carry nothing else. This module
// writes and reads that line. It imports only types, so that agents and host programs stay small.
import type { Warning } from './change.ts';
import type { WarningCode } from './codes/warnings.ts';

/** The result of `diagnostic`: `MESSAGE [code: CODE]` or `MESSAGE [hint: HINT] [code: CODE]`. */
export type DiagnosticText = string & { readonly __diagnostic: true };

declare global {
  /** Rolecall's own sources declare `requiresCodes` here, in `strict.d.ts`. */
  interface RolecallTypeOptions {}
}

/** Selects `Strict` in Rolecall's own sources, and the released form in users' roles. */
export type IfCodesRequired<Strict, Released> = RolecallTypeOptions extends { readonly requiresCodes: true }
  ? Strict
  : Released;

/** The result of `diagnostic`. In a user's role, a plain sentence works too, and gets a default code. */
export type WarningText = IfCodesRequired<DiagnosticText, string>;

/** A code that a user's role defines, such as `shop.cache_cold`. The dot keeps it apart from Rolecall's codes. */
export type CustomCode = `${string}.${string}`;

/** The parts of a warning or a note. */
export interface DiagnosticParts {
  readonly code?: string;
  readonly message: string;
  readonly hint?: string;
}

const MAX_LENGTH = 500;
const CODE = /^[\w.-]{1,64}$/;
const CODED = /^(.*?)(?: \[hint: (.*)\])? \[code: ([\w.-]{1,64})\]$/s;

export const isCode = (code: string): boolean => CODE.test(code);

/**
 * Creates a warning. Sites can accept it by its code, and `--fail-on-warning` fails on it otherwise.
 *
 * @param code - One of Rolecall's codes, or your own with a dot in it. Keep it stable.
 * @param hint - What the operator should do. Rolecall's codes have a default.
 * @example
 *   diagnostic('shop.no_replica', 'orders are stored on one host only', 'add a second host to the use')
 */
export function diagnostic(code: WarningCode, message: string, hint?: string): DiagnosticText;
export function diagnostic(code: CustomCode, message: string, hint: string): DiagnosticText;
export function diagnostic(code: string, message: string, hint?: string): DiagnosticText {
  if (!isCode(code)) throw new TypeError(`invalid code "${code}": use up to 64 letters, digits, "_", "." and "-"`);
  return formatDiagnostic({ code, message, ...(hint !== undefined && { hint }) });
}

export const formatDiagnostic = ({ code, message, hint }: DiagnosticParts & { readonly code: string }) =>
  `${message}${hint === undefined ? '' : ` [hint: ${hint}]`} [code: ${code}]` as DiagnosticText;

/** Splits the result of `diagnostic`. Any other text is a message without a code. */
export function parseDiagnostic(text: string): DiagnosticParts {
  const [, message, hint, code] = (text.endsWith(']') ? CODED.exec(text) : null) ?? [];
  if (message === undefined || code === undefined) return { message: text };
  return { code, message, ...(hint !== undefined && { hint }) };
}

/** Gives `code` to text that has none, such as a line that a user's script printed. */
export const withDefaultCode = (code: WarningCode, text: string): DiagnosticText =>
  formatDiagnostic({ code, ...parseDiagnostic(text) });

/** Returns a plan's warning about a resource or a use. Redact `text` first, because it may be cut off. */
export function warningAbout({ kind, key }: Pick<Warning, 'kind' | 'key'>, text: WarningText): Warning {
  const { code, message, hint } = parseDiagnostic(text);
  return {
    kind,
    key,
    sentence: message.slice(0, MAX_LENGTH),
    ...(code !== undefined && { code }),
    ...(hint !== undefined && { hint: hint.slice(0, MAX_LENGTH) }),
  };
}

/** Joins several warnings for a place that holds one text, such as the result of a write or a probe. */
export const joinDiagnostics = (texts: readonly DiagnosticText[]): DiagnosticText =>
  [...new Set(texts)].join('\n') as DiagnosticText;

/** Agents from 0.3.0 and earlier count a command's warnings, and join them with bars. */
export const splitDiagnostics = (text: string): readonly string[] =>
  /^\d+ warnings: .* \[code: /.test(text)
    ? text.replace(/^\d+ warnings: /, '').split(' | ')
    : text.split(/(?<= \[code: [\w.-]{1,64}\])\n/);

/** Shortens one or more joined warnings to `max` characters without losing a code, and counts the rest. */
export function fitDiagnostics(text: string, max: number): string {
  if (text.length <= max) return text;
  const all = splitDiagnostics(text);
  const counted = (shown: number): readonly string[] =>
    shown < all.length ? [diagnostic('more_warnings', `${all.length - shown} more warnings are not shown`)] : [];
  const room = max - counted(0).join().length - 1;
  const kept = [shorten(all[0] ?? '', room)];
  for (const next of all.slice(1)) {
    if ([...kept, next].join('\n').length > room) break;
    kept.push(next);
  }
  return [...kept, ...counted(kept.length)].join('\n');
}

function shorten(text: string, max: number): string {
  if (text.length <= max) return text;
  const { code, message } = parseDiagnostic(text);
  const suffix = code === undefined ? '' : formatDiagnostic({ code, message: '' });
  return `${message.slice(0, max - suffix.length)}${suffix}`;
}

/** Rewrites the warnings in a text, such as a program's output, as people read them: `MESSAGE; HINT [CODE]`. */
export const readable = (text: string): string =>
  text.replace(
    /(?: \[hint: (.{1,1000})\])? \[code: ([\w.-]{1,64})\]$/gm,
    (_, hint, code) => `${hint ? `; ${hint}` : ''} [${code}]`,
  );
