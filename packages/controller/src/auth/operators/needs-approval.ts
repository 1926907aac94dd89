import type { Input } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Caller } from '../../contract/handler.ts';

/**
 * Rejects an unapproved apply by an operator who needs approval. Plans are always allowed.
 * @throws ControllerError `needs_approval`
 */
export function refuseUnapproved(
  { operator, approvedBy }: Pick<Caller, 'operator' | 'approvedBy'>,
  { mode, plan }: Pick<Input<'runs.start'>, 'mode' | 'plan'>,
): void {
  if (mode === 'plan' || approvedBy !== undefined) return;
  throw new ControllerError('needs_approval', `${operator} can only apply plans approved by another operator`, {
    hint:
      plan == null ? 'request approval with --ask-approval' : `request approval with: controller approvals ask ${plan}`,
  });
}
