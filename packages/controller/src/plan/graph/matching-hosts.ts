import type { Finding, HostName, UseDocument } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { evaluate } from '../../query/evaluate.ts';
import type { Expression } from '../../query/expression.ts';
import { pathNodesIn } from '../../query/path-nodes.ts';
import { checkedQuery, pathsIn } from '../../query/select.ts';
import { formsCluster } from './forms-cluster.ts';
import type { SiteHosts } from './graph.ts';

/**
 * Facts that no role changes and that preflight also knows. Only these may select hosts, so that applying a use cannot
 * deselect its own host.
 */
const STABLE_FACTS = /^(host|address|hostname|label\..+|(os|virtualisation|cpu|disks|net|hardware)(\..+)?|mem\.total)$/;

export interface Fitting {
  readonly hosts: readonly HostName[];
  readonly findings: readonly Finding[];
}

/**
 * Returns the hosts of a site that match an expression, sorted by name. A host that may or may not match is an error,
 * because leaving it out would remove the use from it.
 */
export function hostsMatchingFacts(use: UseDocument, query: string, from: SiteHosts): Fitting {
  const fail = (code: string, message: string): Fitting => ({
    hosts: [],
    findings: [{ code, message: `${use.use} ${message}`, at: use.source }],
  });
  const role = from.site.roles.find(({ name }) => name === use.role);
  if (role !== undefined && formsCluster({ role })) {
    return fail(
      'bad_selection',
      'is a cluster, so its members must not change automatically: select its hosts by name or label',
    );
  }
  const expression = tryParseQuery(query);
  if (expression instanceof ControllerError)
    return fail('bad_query', [expression.message, expression.hint].filter(Boolean).join('; '));
  const unstable = pathNodesIn(expression).find(({ path }) => !STABLE_FACTS.test(path));
  if (unstable !== undefined) {
    return fail(
      'bad_selection',
      `selects hosts by ${unstable.path}, which roles can change: use a stable fact instead`,
    );
  }
  const declared = (Object.keys(from.site.hosts) as HostName[]).sort();
  const verdicts = declared.map((host) => {
    const documentFor = from.documentFor(host);
    return documentFor && evaluate(expression, documentFor);
  });
  const undecided = declared.filter((_, index) => verdicts[index] === undefined);
  if (undecided.length > 0) {
    const who = undecided.length === 1 ? `${undecided[0]} has` : `${undecided.length} hosts have`;
    const among = undecided.length === 1 ? '' : ` (including ${undecided[0]})`;
    return fail('not_known', `selects hosts by ${query}, but ${who} not reported the required facts${among}`);
  }
  return { hosts: declared.filter((_, index) => verdicts[index] === true), findings: [] };
}

/** Returns the facts by which a use selects its hosts. An invalid query has none, and is reported with the graph. */
export function selectingPaths({ select }: UseDocument): readonly string[] {
  if (select.by !== 'facts') return [];
  const expression = tryParseQuery(select.query);
  return expression instanceof ControllerError ? [] : pathsIn(expression);
}

function tryParseQuery(query: string): Expression | ControllerError {
  try {
    return checkedQuery(query);
  } catch (error) {
    if (error instanceof ControllerError) return error;
    throw error;
  }
}
