import type { Change, Warning } from '@rolecall/protocol';
import {
  type DiagnosticText,
  fitDiagnostics,
  joinDiagnostics,
  splitDiagnostics,
  warningAbout,
  withDefaultCode,
} from '@rolecall/protocol/diagnostic';
import { redact } from '../../fault.ts';

/** The limit of `Change.reason`. */
const MAX_REASON_LENGTH = 1_024;

/** A custom kind or an `assert` may give a plain sentence. Plans and results code it alike, so that it is shown once. */
const codedWarnings = (texts: readonly string[]): readonly DiagnosticText[] =>
  texts
    .flatMap((text) => splitDiagnostics(text))
    .filter((text) => text !== '')
    .map((text) => withDefaultCode('resource_warning', text));

/** Converts a provider's warnings for a plan. */
export const planWarnings = (subject: Pick<Warning, 'kind' | 'key'>, texts: readonly string[]): readonly Warning[] =>
  codedWarnings(texts).map((text) => warningAbout(subject, text));

/** Adds a provider's warnings to the result of an apply. */
export function withWarnings(change: Change, texts: readonly string[], hide: readonly string[]): Change {
  const joined = joinDiagnostics(codedWarnings(texts.map((text) => redact(text, hide))));
  return joined === '' ? change : { ...change, reason: fitDiagnostics(joined, MAX_REASON_LENGTH) };
}
