import type { Input, RunEventOf, RunId } from '@rolecall/protocol';
import { PLAN_DEFAULTS } from '../../parts/open-plan.ts';
import type { Act } from '../../parts/use-api-action.ts';

type Created = RunEventOf<'created'>;

export const runbookOf = ({ intent, site }: Created): Input<'runbooks.plan'> | undefined =>
  intent.is === 'recipe' && intent.recipe === 'runbook'
    ? { name: intent.use, site, parameters: intent.given }
    : undefined;

/** Returns a function that plans the same request again, or undefined if only the command line can. */
export function planAgain(
  created: Created,
  { call }: Act,
): (() => Promise<{ readonly run: RunId } | undefined>) | undefined {
  const { run, intent, bundle, limit, rollout } = created;
  const runbook = runbookOf(created);
  if (runbook !== undefined) return () => call('runbooks.plan', runbook);
  if (intent.is === 'patch')
    return () => call('runs.start', { ...PLAN_DEFAULTS, intent: { ...intent, ticket: null }, bundle, limit, rollout });
  return intent.is === 'recipe' || intent.is === 'check' ? undefined : () => call('plans.again', { plan: run });
}
