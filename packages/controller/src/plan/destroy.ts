import type { Sha256 } from '@rolecall/protocol';
import type { PlanDeps } from './deps.ts';
import { emptyGraph } from './graph/graph.ts';
import { formerInstances } from './history/previous-instances.ts';
import type { Prepared } from './prepared.ts';

/** Prepares a destroy by treating the site as empty, so that everything applied from it is removed. */
export async function prepareDestroy(deps: PlanDeps, bundle: Sha256, limit: string | null): Promise<Prepared> {
  const evaluator = deps.evaluatorOf(bundle);
  const site = { ...(await evaluator.ask({ call: 'site' })), hosts: {}, uses: [] };
  const { gone, notes } = await formerInstances(deps.services, site, () => false);
  const limited = limit === null ? undefined : new Set(await deps.services.selectHosts(limit));
  const instances = gone.filter(({ host }) => limited?.has(host) ?? true);
  return { site, graph: emptyGraph, evaluator, decisions: [], notes, instances };
}
