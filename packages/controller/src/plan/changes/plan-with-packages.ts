import type { HostName } from '@rolecall/protocol';
import type { HostPlanRequest, Planned } from '../../contract/hub.ts';
import type { Services } from '../../contract/services.ts';
import { exclusiveRulesFor, removesUnmanagedFiles } from '../conflicts/exclusive-rules.ts';
import { DeclaredPackages, hasTransactions, touchesAny } from '../conflicts/package-rules.ts';
import type { Prepared, PreparedInstance } from '../prepared.ts';

interface Lookup {
  readonly packages: DeclaredPackages;
  readonly byHost: ReadonlyMap<HostName, readonly PreparedInstance[]>;
}

const lookups = new WeakMap<Prepared, Lookup>();

/**
 * Has an agent plan a catalog. If a transaction touches a package of another role on the host, plans again with those
 * declarations. Collecting them for every request would slow down the common plan that changes no package. The same
 * goes for files that `exclusive` would remove.
 */
export async function planWithPackages(
  services: Services,
  prepared: Prepared,
  host: HostName,
  request: HostPlanRequest,
): Promise<Planned> {
  const planned = await services.hub.plan(host, request);
  const removesFiles = planned.changes.some(removesUnmanagedFiles);
  if (!removesFiles && !hasTransactions(planned.changes)) return planned;
  const lookup = lookups.get(prepared) ?? {
    packages: new DeclaredPackages(services, prepared.site.name, prepared.unselectedPackages),
    byHost: Map.groupBy(prepared.instances, (node) => node.host),
  };
  lookups.set(prepared, lookup);
  const onHost = lookup.byHost.get(host) ?? [];
  const declared = await lookup.packages.besides(request.instance, onHost);
  const exclusive = removesFiles ? exclusiveRulesFor(request.instance, onHost, []) : undefined;
  if (exclusive === undefined && !touchesAny(planned.changes, declared)) return planned;
  return services.hub.plan(host, { ...request, packages: { declared }, ...(exclusive && { exclusive }) });
}
