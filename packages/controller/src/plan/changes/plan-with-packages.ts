import type { HostName } from '@rolecall/protocol';
import type { HostPlanRequest, Planned } from '../../contract/hub.ts';
import type { Services } from '../../contract/services.ts';
import { exclusiveRulesFor, removesUnmanagedFiles } from '../conflicts/exclusive-rules.ts';
import { DeclaredPackages, hasTransactions, touchesAny } from '../conflicts/package-rules.ts';
import type { Prepared } from '../prepared.ts';
import { instancesOn } from './siblings.ts';

const lookups = new WeakMap<Prepared, DeclaredPackages>();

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
  const packages =
    lookups.get(prepared) ?? new DeclaredPackages(services, prepared.site.name, prepared.unselectedPackages);
  lookups.set(prepared, packages);
  const onHost = instancesOn(prepared, host);
  const declared = await packages.besides(request.instance, onHost);
  const exclusive = removesFiles ? exclusiveRulesFor(request.instance, onHost, []) : undefined;
  if (exclusive === undefined && !touchesAny(planned.changes, declared)) return planned;
  return services.hub.plan(host, { ...request, packages: { declared }, ...(exclusive && { exclusive }) });
}
