import type { HostName, UseName } from '@rolecall/protocol';
import type { PlanDeps } from '../deps.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import { buildGraph } from '../graph/build-graph.ts';
import { neededFor } from '../graph/references.ts';
import type { PastApply } from '../history/past-applies.ts';
import { lastGiven } from '../outputs.ts';
import { prepareUse } from '../prepare-use.ts';
import type { PreparedUse } from '../prepared.ts';
import { withMembers } from '../recipe/affected-hosts.ts';
import { confinedTo } from '../scope/confined.ts';
import { factsAccessorFor, labelsFor } from '../selection/members.ts';

/** One version of a use, with the evaluator of the site that declares it. */
export interface UseVersion {
  readonly evaluator: Evaluator;
  readonly use: PreparedUse;
}

/**
 * Evaluates a use as an earlier run applied it, without querying any host. `members` replaces the hosts of that site,
 * because a recipe adds members that its site does not list yet.
 */
export async function appliedUse(
  unscoped: PlanDeps,
  { created, decided, source }: PastApply,
  name: UseName,
  members: readonly HostName[],
): Promise<UseVersion | undefined> {
  const deps = confinedTo(unscoped, source, new Set(members));
  const { services } = deps;
  const evaluator = deps.evaluatorOf(created.bundle);
  const written = await evaluator.ask({ call: 'site' });
  const site = created.intent.is === 'recipe' ? withMembers(written, name, members) : written;
  const labelsOf = (host: HostName) => labelsFor(services, site, host);
  const graph = buildGraph({ site, labelsOf, documentFor: await factsAccessorFor(services, site) });
  const uses = new Map<string, PreparedUse>();
  const given = lastGiven(services.database, site.name, (host) => !services.hub.isLinked(host));
  const known = { site, graph, uses, given, recorded: decided, observes: false, asked: true, like: null };
  const needed = neededFor(site, name);
  for (const use of graph.uses.filter((other) => needed.has(other))) {
    uses.set(use, await prepareUse(deps, evaluator, known, use));
  }
  const use = uses.get(name);
  return use && { evaluator, use };
}
