import type { Finding } from './api/runs.ts';
import type { WarningCode } from './codes/warnings.ts';

/** A warning from the compiler, about code that works, but perhaps not as intended. */
export interface SourceWarning extends Finding {
  readonly code: WarningCode;
  readonly hint?: string;
}
