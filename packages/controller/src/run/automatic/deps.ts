import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Handlers } from '../../contract/handler.ts';
import type { RunService } from '../../contract/services.ts';
import type { PlanDeps } from '../../plan/index.ts';
import type { Notice } from '../notify/notify.ts';

/** The operator of automatic changes, in runs and in the audit log. */
export const OPERATOR = 'schedule';

export const blocked = (message: string): ControllerError => new ControllerError('not_automatic', message);

export interface AutomaticDeps {
  readonly planning: PlanDeps;
  readonly methods: Handlers<'runs.start' | 'runs.events'>;
  readonly checkDrift: RunService['checkDrift'];
  /** Notifies operators of a problem that needs their action. */
  readonly report: (notice: Extract<Notice, { readonly event: 'automatic-blocked' | 'expiry-blocked' }>) => void;
  readonly signal: AbortSignal;
}
