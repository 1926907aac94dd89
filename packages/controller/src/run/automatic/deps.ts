import type { Handlers } from '../../contract/handler.ts';
import type { PlanDeps } from '../../plan/index.ts';
import type { Notice } from '../notify/notify.ts';

/** The operator of automatic changes, in runs and in the audit log. */
export const OPERATOR = 'schedule';

export interface AutomaticDeps {
  readonly planning: PlanDeps;
  readonly verbs: Handlers<'runs.start' | 'runs.events'>;
  /** Tells operators about something that needs them. */
  readonly report: (notice: Extract<Notice, { readonly event: 'automatic-blocked' | 'expiry-blocked' }>) => void;
  readonly signal: AbortSignal;
}
