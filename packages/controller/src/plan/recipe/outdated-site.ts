import { instanceId, type SiteDocument } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { departedMembers } from '../../store/applied/departed-members.ts';
import type { PlanDeps } from '../deps.ts';
import type { Graph } from '../graph/graph.ts';

/**
 * Stops an outdated site from re-adding hosts that a recipe removed from a cluster.
 * @throws ControllerError `site_behind`
 */
export async function refuseOutdatedSite(deps: PlanDeps, { name, uses }: SiteDocument, graph: Graph): Promise<void> {
  for (const { use, source } of uses) {
    const hosts = graph.hosts.get(use) ?? [];
    const departed = (await departedMembers(deps.services.database, name, use)).find(({ host }) =>
      hosts.includes(host),
    );
    if (departed === undefined) continue;
    const { host, successor, run } = departed;
    const how = successor === null ? `was removed in run ${run}` : `was replaced by ${successor} in run ${run}`;
    const now = [
      ...new Set([...hosts.filter((member) => member !== host), ...(successor === null ? [] : [successor])]),
    ].sort();
    throw new ControllerError('site_behind', `the site still declares ${instanceId(use, host)}, which ${how}`, {
      at: source,
      hint: `update the site to assign ${use} to ${now.join(', ')}`,
    });
  }
}
