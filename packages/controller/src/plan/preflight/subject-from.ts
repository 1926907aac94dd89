import type { HostName, Json, JsonObject, Measured, RoleDocument, SiteDocument, UseDocument } from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { DocumentFor } from '../../query/evaluate.ts';
import { nested } from '../../query/select.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import { buildGraph } from '../graph/build-graph.ts';
import { labelsOf, type PlacedUse, type Subject } from './subject.ts';

/**
 * Builds the input for the checks.
 * @throws ControllerError if the site's uses cannot be placed on its hosts
 */
export async function subjectFrom(evaluator: Evaluator, site: SiteDocument, measured: Measured): Promise<Subject> {
  const graph = buildGraph({
    site,
    labelsOf: (host) => labelsOf(site, measured, host),
    documentFor: (host) => measuredDocument(site, measured, host),
  });
  const [finding] = graph.findings;
  if (finding !== undefined)
    throw new ControllerError(
      finding.code as FaultCode,
      finding.message,
      finding.at === null ? {} : { at: finding.at },
    );
  const roles = new Map(site.roles.map((role) => [role.name, role]));
  const uses = await Promise.all(
    site.uses.map(async (document): Promise<PlacedUse | undefined> => {
      const role = roles.get(document.role);
      if (role === undefined) return undefined;
      const hosts = graph.hosts.get(document.use) ?? [];
      return { use: document.use, document, role, hosts, params: await paramsOf(evaluator, document, role) };
    }),
  );
  return { site, measured, uses: uses.filter((use) => use !== undefined) };
}

/** Exposes a host's measurements in the form that fact queries expect. */
function measuredDocument(site: SiteDocument, measured: Measured, host: HostName): DocumentFor | undefined {
  const known = measured.hosts[host];
  if (known === undefined || known.facts === null) return undefined;
  const all = { ...known.facts, host, address: known.address } as Json;
  return (path) => (path.startsWith('label.') ? nested(path, labelsOf(site, measured, host)[path.slice(6)]) : all);
}

/**
 * Fills in parameter defaults if a requirement refers to a parameter and no value is resolved later. Otherwise returns
 * the parameters as written.
 */
async function paramsOf(
  evaluator: Evaluator,
  { use, params }: UseDocument,
  { needs }: RoleDocument,
): Promise<JsonObject> {
  const { memoryFor, cpusFor, listens } = needs;
  const needsParams =
    (memoryFor ?? cpusFor) !== undefined || listens?.some(({ param }) => param !== undefined) === true;
  if (!needsParams || /"\$(output|host)"/.test(JSON.stringify(params))) return params;
  return evaluator.ask({ call: 'params', use, params });
}
