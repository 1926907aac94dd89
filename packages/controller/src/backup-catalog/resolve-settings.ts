import type { HostName, RunEventOf, SiteDocument, UseName } from '@rolecall/protocol';
import { BACKUPS_PARAM, type BackupSettings } from '@rolecall/protocol/backups/settings';
import type { PlanDeps } from '../plan/deps.ts';
import type { Evaluator } from '../plan/evaluator/evaluator.ts';
import { buildGraph } from '../plan/graph/build-graph.ts';
import { neededFor } from '../plan/graph/references.ts';
import { lastGiven } from '../plan/outputs.ts';
import { paramsOf, prepareUse } from '../plan/prepare-use.ts';
import type { PreparedUse } from '../plan/prepared.ts';
import { factsAccessorFor, labelsFor } from '../plan/selection/members.ts';

/** Resolves the references in a use's `backups`. It queries no host, and works even if the use's own hosts are gone. */
export async function resolveSettings(
  deps: PlanDeps,
  evaluator: Evaluator,
  name: UseName,
  recorded?: readonly RunEventOf<'decided'>[],
): Promise<BackupSettings> {
  const { services } = deps;
  const site: SiteDocument = await evaluator.ask({ call: 'site' });
  const labelsOf = (host: HostName) => labelsFor(services, site, host);
  const graph = buildGraph({ site, labelsOf, documentFor: await factsAccessorFor(services, site) });
  const uses = new Map<string, PreparedUse>();
  const given = lastGiven(services.database, site.name, (host) => !services.hub.isLinked(host));
  const known = { site, graph, uses, given, recorded, observes: false, asked: true, like: null };
  const needed = neededFor(site, name);
  for (const use of graph.uses.filter((other) => other !== name && needed.has(other)))
    uses.set(use, await prepareUse(deps, evaluator, known, use));
  const written = site.uses.find(({ use }) => use === name)?.params ?? {};
  return (await paramsOf(deps, evaluator, known, name, written))[BACKUPS_PARAM] as unknown as BackupSettings;
}
