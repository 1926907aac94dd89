import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';

/** Returns the warning for a write that a plan expects to fail. */
export const predictedFailure = (reason: string): DiagnosticText =>
  diagnostic('apply_would_fail', `an apply would fail here: ${reason}`);
