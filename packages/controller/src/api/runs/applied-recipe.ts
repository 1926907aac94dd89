import { type Input, partsOfInstance, type RecipeRequest } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { PlanDeps } from '../../plan/deps.ts';
import { isOfDrill } from '../../plan/recipe/drill.ts';
import { appliedSiteForRecipe } from '../../run/prepare/recipe-site.ts';
import { PLAN_DEFAULTS } from '../../run/unattended/runs.ts';
import { appliedStates, sitesOnHosts } from '../../store/applied/applied-state.ts';

/** Returns the request that plans a runbook, backup or drill from the applied version of its site. */
export async function appliedRecipe(
  planning: PlanDeps,
  recipeRequest: Pick<RecipeRequest, 'recipe' | 'use' | 'given' | 'on'>,
  site: string | undefined,
  operator: string,
): Promise<Input<'runs.start'>> {
  const { database } = planning.services;
  const { recipe, use, on = [] } = recipeRequest;
  const members = [];
  for (const name of await sitesOnHosts(database)) {
    if (isOfDrill(name) || (site ?? name) !== name) continue;
    const member = (await appliedStates(database, name))
      .map(({ instance }) => partsOfInstance(instance))
      .find((parts) => parts.use === use);
    if (member !== undefined) members.push(member);
  }
  const [member, another] = members;
  if (member === undefined)
    throw new ControllerError(
      'no_site',
      `${use} is not applied${site === undefined ? '' : ` in the site ${site}`}. Add it to the site, and apply.`,
    );
  if (another !== undefined)
    throw new ControllerError('ambiguous', `${use} exists in more than one site. Choose one with --site-name.`);
  const request = { recipe, use, host: member.host, joining: on };
  const { bundle } = await appliedSiteForRecipe(planning, request, operator);
  return {
    ...PLAN_DEFAULTS,
    bundle,
    intent: { is: 'recipe', ...recipeRequest, host: null, to: null, ticket: null, former: 'none' },
  };
}
