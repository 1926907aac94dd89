import { ControllerError } from '@rolecall/protocol/controller-error';
import { allScopes } from '../auth/operators/rights.ts';
import type { Handlers } from '../contract/handler.ts';
import { hostsOfSite } from '../store/hosts/host-roles.ts';
import { heldWork } from '../store/records.ts';
import { createdOf } from '../store/runs/runs.ts';
import type { Parts } from './parts.ts';
import type { Plans } from './sites/plans.ts';
import type { Sites } from './sites/site-page.ts';

/** Intents that can be planned again unchanged. A recipe has to be restarted with its own command. */
const REPEATABLE_INTENTS: ReadonlySet<string> = new Set(['converge', 'destroy', 'undo']);

/** API methods for sites and their plans. */
export function siteHandlers(
  database: Parts['database'],
  sites: Sites,
  plans: Plans,
  start: Handlers<'runs.start'>['runs.start'],
): Handlers<'sites.list' | 'sites.held' | 'sites.show' | 'plans.show' | 'plans.moved' | 'plans.again'> {
  const defaults = { plan: null, expects: null, simulate: false } as const;
  return {
    'sites.list': () => sites.list(),
    'sites.held': async (_, { reach }) =>
      (await heldWork.list(database))
        .filter(({ site }) => {
          const hosts = hostsOfSite(database, site);
          return reach === undefined || (hosts.length > 0 && hosts.every(reach.has));
        })
        .map(({ site, cause, why, since, needsOperator }) => ({ site, cause, why, since, needsOperator })),
    'sites.show': ({ site }) => sites.show(site),
    'plans.show': ({ plan, from }) => plans.show(plan, from),
    'plans.moved': async ({ plan }) => ({ moved: await plans.moved(plan) }),
    'plans.again': async ({ plan }, caller) => {
      const created = await createdOf(database, plan);
      if (created === undefined || !REPEATABLE_INTENTS.has(created.intent.is)) {
        throw new ControllerError('no_plan', `${plan} is not a repeatable plan`, {
          hint: 'rerun the original command',
        });
      }
      if (created.review === 'propose')
        throw new ControllerError('no_plan', `${plan} is the plan of a pull request`, { hint: 'rerun its CI job' });
      const { intent, bundle, limit, resumes, skips, restarts, tags, skipTags, parameters } = created;
      const { rollout, git } = created;
      // The reasons for these exceptions may have passed since an apply.
      const allowDowntime = created.mode === 'plan' ? created.allowDowntime : undefined;
      const overrideWindow = created.mode === 'plan' || created.returnsTo ? created.overrideWindow : undefined;
      const runOptions = { skips, allowDowntime, restarts, tags, skipTags, parameters, rollout, overrideWindow };
      // The bundle is still the original operator's code, so their scopes continue to apply.
      const scopes = allScopes(created.scopes, caller.scopes);
      // Planning again is not an approval.
      const isUnapproved = created.unapproved === true && created.approvedBy === undefined;
      const limited = {
        ...caller,
        scopes,
        codeFrom: created.codeFrom,
        returnsTo: created.returnsTo,
        ...(isUnapproved && { needsApproval: () => true }),
      };
      return start(
        { mode: 'plan', intent, bundle, limit, resumes, ...runOptions, ...(git && { git }), ...defaults },
        limited,
      );
    },
  };
}
