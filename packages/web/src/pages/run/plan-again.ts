import type { Input, RunEventOf } from '@rolecall/protocol';
import { useLocation } from 'preact-iso/router';
import { useOpenPlan } from '../../parts/open-plan.ts';
import { urlOf } from '../../parts/text.ts';
import type { Act } from '../../parts/use-api-action.ts';

type Created = RunEventOf<'created'>;

export const runbookOf = ({ intent, site }: Created): Input<'runbooks.plan'> | undefined =>
  intent.is === 'recipe' && intent.recipe === 'runbook'
    ? { name: intent.use, site, parameters: intent.given }
    : undefined;

/** Returns a function that leads to a new plan of the same request, or undefined if only the command line can make one. */
export function usePlanAgain(created: Created, { call }: Act): (() => void) | undefined {
  const [openPlan, { route }] = [useOpenPlan(), useLocation()];
  const { run, intent, limit } = created;
  const runbook = runbookOf(created);
  if (runbook !== undefined) return () => call('runbooks.plan', runbook).then(openPlan);
  // Its form offers to refresh the package lists.
  if (intent.is === 'patch')
    return () =>
      route(urlOf('/patch', { where: limit ?? '*', cve: intent.cve, only: intent.only, reboot: intent.reboot }));
  return intent.is === 'recipe' || intent.is === 'check' || intent.is === 'ansible'
    ? undefined
    : () => call('plans.again', { plan: run }).then(openPlan);
}
