import type { Fault } from '@rolecall/protocol';
import { MIN_REDACTED_LENGTH } from '@rolecall/protocol/limits';
import { shellLine } from '@rolecall/protocol/shell-quote';
import { ResourceError } from '@rolecall/resources/error';
import { AgentError, codeOf, messageOf } from './error.ts';

const HIDDEN = '‹secret›';

/** Returns the values to redact from reports, longest first. */
export const hiddenValues = (secrets: Iterable<string>): readonly string[] =>
  [...new Set(secrets)].filter((value) => value.length >= MIN_REDACTED_LENGTH).sort((a, b) => b.length - a.length);

/** Replaces secret values in a text. */
export const redact = (text: string, hide: readonly string[]): string =>
  hide.reduce((redacted, value) => redacted.replaceAll(value, HIDDEN), text);

/** Converts a thrown value to a reportable error, with secrets redacted and fields truncated. */
export function faultOf(thrown: unknown, hide: readonly string[] = []): Fault {
  const detail = thrown instanceof ResourceError ? thrown : undefined;
  const sanitize = (text: string, maxLength: number) => redact(text, hide).slice(0, maxLength);
  const command = detail?.argv
    ? shellLine(detail.argv, (text) => redact(text, hide))
    : detail?.command && redact(detail.command, hide);
  return {
    code: faultCode(thrown).slice(0, 64) as Fault['code'],
    message: sanitize(messageOf(thrown), 4096),
    ...(command === undefined ? {} : { command: command.slice(0, 4096) }),
    ...(detail?.lastLines === undefined
      ? {}
      : { lastLines: detail.lastLines.slice(-20).map((line) => sanitize(line, 2048)) }),
    ...hintOf(thrown),
  };
}

function faultCode(thrown: unknown): string {
  const code = codeOf(thrown);
  if (code === 'ENOSPC' || code === 'EDQUOT') return 'disk_full';
  return code ?? 'internal';
}

function hintOf(thrown: unknown): { hint?: string } {
  const hint = thrown instanceof ResourceError || thrown instanceof AgentError ? thrown.hint : undefined;
  if (hint !== undefined) return { hint: hint.slice(0, 2048) };
  return faultCode(thrown) === 'disk_full' ? { hint: 'free some space on the host, then resume the run' } : {};
}
