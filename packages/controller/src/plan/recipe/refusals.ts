import {
  type HostName,
  instanceId,
  type RecipeRequest,
  type RoleDocument,
  recipeHolder,
  SINGLE_MEMBER_RECIPES,
  type SiteDocument,
} from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { recipeTitle, titleOfHolder } from '@rolecall/protocol/recipe-title';
import type { Services } from '../../contract/services.ts';
import { departedMembers } from '../../store/applied/departed-members.ts';
import { heldLocks } from '../../store/runs/locks.ts';
import { fillUse } from '../evaluator/fill-use.ts';
import { isRecipe } from './holder.ts';
import { refuseAbsent } from './refuse-absent.ts';
import { refuseDrill } from './refuse-drill.ts';

const refuse = (code: FaultCode, message: string, hint?: string): never => {
  throw new ControllerError(code, message, hint === undefined ? {} : { hint });
};

/** Returns the role's own reason for never supporting this request, if it has one. */
const unsupportedReason = ({ cannot }: RoleDocument, { recipe, host, to }: RecipeRequest): string | undefined =>
  cannot?.[recipe] ?? (recipe === 'replace' && to !== null && to !== host ? cannot?.successor : undefined);

/**
 * Returns the role that a recipe request refers to.
 * @throws ControllerError if the site has no such use, or the role has no such recipe
 */
export function roleWithRecipe(site: SiteDocument, request: RecipeRequest): RoleDocument {
  const { use, recipe } = request;
  const document = site.uses.find((candidate) => candidate.use === use);
  const role = site.roles.find(({ name }) => name === document?.role);
  if (role === undefined) {
    const known = site.uses.map((candidate) => candidate.use).join(', ');
    return refuse('unknown_use', `site ${site.name} does not use ${use} (available: ${known})`);
  }
  const why = unsupportedReason(role, request);
  if (why !== undefined)
    return refuse('no_recipe', `cannot run "${recipeTitle(request)}": ${fillUse(why, use, request.host)}`);
  const recipes = role.recipes ?? [];
  if (recipes.includes(recipe)) return role;
  const known = recipes.length === 0 ? 'it defines no recipes' : `available: ${recipes.join(', ')}`;
  return refuse('no_recipe', `role ${role.name} has no ${recipe} recipe (${known})`);
}

/**
 * Validates a recipe request as far as possible without querying hosts.
 * @throws ControllerError if the request is invalid
 */
export async function validateRecipeRequest(
  services: Services,
  site: SiteDocument,
  request: RecipeRequest,
  { listed, applied }: { readonly listed: readonly HostName[]; readonly applied: readonly HostName[] },
): Promise<void> {
  const { recipe, use, host, to } = request;
  if ((host !== null) !== SINGLE_MEMBER_RECIPES.includes(recipe)) {
    if (host === null) refuse('no_instance', `${recipe} applies to a single member: specify it as ${use}@HOST`);
    refuse('one_member', `${recipe} applies to all of ${use}, not just ${instanceId(use, host ?? '')}`);
  }
  if (recipe === 'move' && to === null) refuse('no_host', `move requires a destination host for ${use}@${host}`);
  if (to !== null && recipe !== 'move' && recipe !== 'replace') {
    refuse('no_successor', `${recipe} does not take a destination host (got ${to})`);
  }
  if (recipe === 'drill') {
    await refuseDrill(services, site, request, [...listed, ...applied]);
    return;
  }
  if (request.on !== undefined) refuse('no_drill', `${recipe} cannot run on separate hosts; only a drill can`);
  await refuseUnfinished(services, site, request);
  if (host === null) return;
  await refuseNonMember(services, site, request, { listed, applied });
  if (to !== null) refuseSuccessor(services, request, { listed, applied });
}

/** A failed recipe must be resumed before another recipe may change the same cluster. */
async function refuseUnfinished({ database }: Services, site: SiteDocument, request: RecipeRequest): Promise<void> {
  const holder = recipeHolder(request);
  const own = `cluster:${request.use}:`;
  const other = (await heldLocks(database)).find(
    (lock) =>
      lock.site === site.name &&
      lock.kept &&
      !lock.open &&
      lock.name.startsWith(own) &&
      lock.holder !== holder &&
      isRecipe(lock.holder),
  );
  if (other === undefined) return;
  refuse(
    'recipe_unfinished',
    `${titleOfHolder(other.holder)} from run ${other.run} is unfinished: concurrent membership changes could break quorum`,
    `rerun that command to resume it, or abandon it with: controller locks release ${other.name}`,
  );
}

interface Members {
  readonly listed: readonly HostName[];
  readonly applied: readonly HostName[];
}

async function refuseNonMember(
  { database }: Services,
  { name }: SiteDocument,
  { use, host, former }: RecipeRequest,
  { listed, applied }: Members,
): Promise<void> {
  if (host === null || former === 'passed') return;
  const left = (await departedMembers(database, name, use)).find((member) => member.host === host);
  if (left !== undefined) refuse('left_before', `${host} already left ${use} in run ${left.run}`);
  if (!listed.includes(host) && !applied.includes(host)) {
    const known = [...new Set([...listed, ...applied])].sort().join(', ');
    refuse('no_instance', `${host} is not a member of ${use} (members: ${known})`);
  }
}

function refuseSuccessor(services: Services, request: RecipeRequest, { applied }: Members): void {
  const { use, host, to, former } = request;
  if (to === null) return;
  if (to === host) refuse('same_host', `${use}@${host} is already on ${to}`);
  // When resuming, the successor may already be a member.
  if (applied.includes(to) && former === 'none') {
    refuse('member_already', `${to} cannot replace ${host}: it is already a member of ${use}`);
  }
  refuseAbsent(services, to, `is needed for "${recipeTitle(request)}"`);
}
