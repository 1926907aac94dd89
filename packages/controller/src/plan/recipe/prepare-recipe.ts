import {
  type Fault,
  type Given,
  type HostName,
  partsOfInstance,
  type RecipeRequest,
  type RunEventOf,
  type Sha256,
  type SiteDocument,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { packsOf } from '../../agents/packs/site-packs.ts';
import { appliedOf } from '../../store/applied/applied.ts';
import { departedMembers } from '../../store/applied/departed-members.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { Claims } from '../conflicts/conflicts.ts';
import type { PlanDeps } from '../deps.ts';
import { buildGraph } from '../graph/build-graph.ts';
import type { Graph } from '../graph/graph.ts';
import { neededFor } from '../graph/references.ts';
import { loadSite } from '../load-site.ts';
import { noted } from '../notes.ts';
import { lastGiven } from '../outputs.ts';
import { prepareUse } from '../prepare-use.ts';
import type { Prepared, PreparedUse, UseContext } from '../prepared.ts';
import { scopeLocks } from '../scope-locks.ts';
import { makeSecrets } from '../secrets/make-secrets.ts';
import { factsAccessorFor, labelsFor } from '../selection/members.ts';
import { type AffectedHosts, affectedHostsOf, departingHostOf, sourceOf, withMembers } from './affected-hosts.ts';
import { backupNotes } from './backup-notes.ts';
import { asDrill, drilledSite, isCleanupOnly, withoutRevokedHosts } from './drill.ts';
import { type RestoreAttempt, withoutMetRequirements } from './met-requirements.ts';
import { refuseOutdatedSite } from './outdated-site.ts';
import { roleWithRecipe, validateRecipeRequest } from './refusals.ts';
import { prepareSteps, type RecipeContext } from './steps.ts';

export interface RecipeInput {
  readonly bundle: Sha256;
  readonly request: RecipeRequest;
  readonly attempts: readonly RestoreAttempt[];
  /** See `PrepareRequest`. */
  readonly recorded?: readonly RunEventOf<'decided'>[];
  readonly asked?: boolean;
  readonly isAway?: (host: HostName) => boolean;
}

/**
 * Prepares a recipe: the affected hosts, the cluster decisions and a node for each step. Hosts are queried but not
 * changed.
 * @throws ControllerError if the request is rejected
 */
export async function prepareRecipe(deps: PlanDeps, input: RecipeInput): Promise<Prepared> {
  const { services } = deps;
  const { bundle } = input;
  const request = input.request.recipe === 'drill' ? withoutRevokedHosts(services, input.request) : input.request;
  const evaluator = deps.evaluatorOf(bundle);
  const { site: written, graph: declared } = await loadSite(deps, evaluator);
  roleWithRecipe(written, request);
  if (request.recipe === 'upgrade' || request.recipe === 'restore') await refuseOutdatedSite(deps, written, declared);
  const named = declared.hosts.get(request.use) ?? [];
  const { listed, applied } = await membersOf(deps, written, request, named);
  // Validate only at the start. A resumed run must not be rejected halfway through.
  if (input.recorded === undefined) await validateRecipeRequest(services, written, request, { listed, applied });
  const concerned = affectedHostsOf(listed, applied, request);
  const site = withMembers(written, request.use, concerned.everybody);
  const graph = buildGraph({
    site,
    labelsOf: (host) => labelsFor(services, site, host),
    documentFor: await factsAccessorFor(services, site),
  });
  await makeSecrets(deps, site);
  const uses = await usesFor(deps, { ...input, request }, site, graph);
  const use = uses.get(request.use);
  const context = use?.context;
  if (use === undefined || context == null) throw unresolvedError(request, use);
  const drill = request.recipe === 'drill';
  const evaluate = (given: Given) => evaluator.ask({ call: 'recipe', ...context, wish: { ...request, given } });
  const asked = await evaluate(request.given);
  const whole = drill ? asDrill(asked, request, sourceOf(site, request.use)) : asked;
  const document = await withoutMetRequirements(whole, request, input.attempts, evaluate);
  const own = drill ? drilledSite(site, request.use) : site;
  const cast: RecipeContext = {
    ...{ services, evaluator, site: own, graph, request, use, document },
    packs: await packsOf(services, bundle, site),
    claims: new Claims(),
    afterwards: onlyWith(context, concerned.afterwards),
  };
  const { instances, notes } = await prepareSteps(cast);
  const decisions = [...uses.values()].flatMap(({ decision }) => decision ?? []);
  return {
    site: own,
    graph,
    evaluator,
    uses,
    decisions,
    instances: scopeLocks(own, instances),
    notes: [
      ...(await backupNotes(services, request, { site: site.name, hosts: applied, params: context.params })),
      ...document.notes.map((note) => noted(request.use, note)),
      ...notes,
      ...siteUpdateNotes(request, named, concerned),
    ],
  };
}

/**
 * Returns the hosts that the site lists for a use and the hosts on which it is applied. Both exclude hosts that a
 * recipe removed, and revoked hosts that are no longer named anywhere.
 */
async function membersOf(
  { services: { database } }: PlanDeps,
  { name }: SiteDocument,
  { use, host: subject }: RecipeRequest,
  named: readonly HostName[],
) {
  const left = new Set((await departedMembers(database, name, use)).map(({ host }) => host));
  const isLost = (host: HostName): boolean =>
    host !== subject && !named.includes(host) && findHost(database, host)?.revoked === true;
  const applied = [...(await appliedOf(database, name)).keys()].map(partsOfInstance);
  const hosts = applied.filter((parts) => parts.use === use).map(({ host }) => host);
  return {
    listed: named.filter((host) => !left.has(host)),
    applied: hosts.filter((host) => !left.has(host) && !isLost(host)),
  };
}

/** Prepares the recipe's use, preceded by the uses whose outputs it needs. */
async function usesFor(
  deps: PlanDeps,
  { bundle, request, recorded, asked, isAway }: RecipeInput,
  site: SiteDocument,
  graph: Graph,
): Promise<ReadonlyMap<string, PreparedUse>> {
  const { database, hub } = deps.services;
  const evaluator = deps.evaluatorOf(bundle);
  const uses = new Map<string, PreparedUse>();
  const known = {
    site,
    graph,
    uses,
    given: lastGiven(database, site.name, isAway ?? ((host) => !hub.isLinked(host))),
    recorded,
    // A cleanup needs no decisions, and answers from a half-built cluster could block it.
    observes: !isCleanupOnly(request),
    asked: asked ?? false,
    like: null,
    departing: departingHostOf(request),
    anew: request.recipe === 'restore' || request.recipe === 'drill' ? request.use : undefined,
    throwaway: request.recipe === 'drill' ? request.use : undefined,
  };
  const required = neededFor(site, request.use);
  for (const name of graph.uses.filter((use) => required.has(use))) {
    uses.set(name, await prepareUse(deps, evaluator, known, name));
  }
  return uses;
}

const onlyWith = (context: UseContext, hosts: readonly HostName[]): UseContext => ({
  ...context,
  peers: context.peers.filter(({ name }) => hosts.includes(name)),
});

function unresolvedError({ use, recipe }: RecipeRequest, prepared: PreparedUse | undefined): ControllerError {
  const why: Partial<Fault> = prepared?.why ?? {};
  const { code = 'not_known', message = 'no information is available', hint } = why;
  return new ControllerError(code, `cannot plan ${recipe} for ${use}: ${message}`, { hint });
}

/** Reminds the operator to update the site if it does not list the final members yet. */
function siteUpdateNotes(
  { use, host }: RecipeRequest,
  listed: readonly HostName[],
  { afterwards }: AffectedHosts,
): Prepared['notes'] {
  if (host === null || listed.join() === afterwards.join()) return [];
  const note = `afterwards, assign ${use} to ${afterwards.join(', ')} in the site; it cannot be applied until you do`;
  return [{ event: 'noted', about: use, note }];
}
