import type { Handlers } from '../contract/handler.ts';
import { Approvals } from './approvals/approvals.ts';
import type { Parts } from './parts.ts';
import type { Plans } from './sites/plans.ts';

/** API methods for requesting and granting plan approvals. */
export function approvalHandlers(
  { database, operators }: Pick<Parts, 'database' | 'operators'>,
  plans: Plans,
  start: Handlers<'runs.start'>['runs.start'],
): Handlers<'approvals.ask' | 'approvals.list' | 'approvals.approve' | 'approvals.refuse' | 'approvals.withdraw'> {
  // The access of an OIDC user is unknown until their next sign-in, so assume that they may apply. Requests expire
  // within a day anyway.
  const mayApply = async (name: string): Promise<boolean> =>
    name.includes('@') || ((await operators.named(name))?.access ?? 'view') !== 'view';
  const approvals = new Approvals({ database, plans, mayApply, start });
  return {
    'approvals.ask': (input, caller) => approvals.ask(input, caller),
    'approvals.list': async (input) => approvals.list(input),
    'approvals.approve': (input, caller) => approvals.approve(input, caller),
    'approvals.refuse': async (input, caller) => approvals.refuse(input, caller),
    'approvals.withdraw': async (input, caller) => approvals.withdraw(input, caller),
  };
}
