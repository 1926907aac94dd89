import type { Finding, HostName, SiteDocument } from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { acceptanceFindings } from './acceptances.ts';
import type { PlanDeps } from './deps.ts';
import type { Evaluator } from './evaluator/evaluator.ts';
import { buildGraph } from './graph/build-graph.ts';
import type { Graph } from './graph/graph.ts';
import { moveFindings } from './history/moved-names.ts';
import { factsAccessorFor, labelsFor } from './selection/members.ts';

/** A site, its graph, and the problems found in either. */
export interface CheckedSite {
  readonly site: SiteDocument;
  readonly graph: Graph;
  readonly findings: readonly Finding[];
}

export async function checkSite({ services }: PlanDeps, evaluator: Evaluator): Promise<CheckedSite> {
  const site = await evaluator.ask({ call: 'site' });
  const labelsOf = (host: HostName) => labelsFor(services, site, host);
  const graph = buildGraph({ site, labelsOf, documentFor: await factsAccessorFor(services, site) });
  return {
    site,
    graph,
    findings: [...graph.findings, ...moveFindings(site), ...acceptanceFindings(site)],
  };
}

/** Returns the site and its graph. Throws a `ControllerError` for the first problem found. */
export async function loadSite(deps: PlanDeps, evaluator: Evaluator): Promise<Omit<CheckedSite, 'findings'>> {
  const { site, graph, findings } = await checkSite(deps, evaluator);
  const [finding] = findings;
  if (finding === undefined) return { site, graph };
  throw new ControllerError(finding.code as FaultCode, finding.message, finding.at === null ? {} : { at: finding.at });
}
