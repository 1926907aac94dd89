import { type HostName, instanceId, type RecipeRequest, type SiteDocument } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Services } from '../../contract/services.ts';
import { sitesWith } from '../../store/applied/applied.ts';
import { rolesOfHosts } from '../../store/hosts/host-roles.ts';
import { isCleanupOnly, siteOfRecipe } from './drill.ts';
import { refuseAbsent } from './refuse-absent.ts';

/**
 * Validates a drill's hosts without querying them. `members` are the members of the real cluster.
 * @throws ControllerError if the hosts are unsuitable
 */
export async function refuseDrill(
  services: Services,
  site: SiteDocument,
  request: RecipeRequest,
  members: readonly HostName[],
): Promise<void> {
  const on = request.on ?? [];
  if (isCleanupOnly(request)) return;
  if (on.length === 0) {
    throw new ControllerError('no_host', 'a drill needs disposable hosts: specify them with --on spare-1,spare-2');
  }
  refuseSize(site, request, new Set(on).size);
  for (const host of on) {
    refuseAbsent(services, host, 'is needed for the drill');
    await refuseHostInUse(services, site, request, { host, members });
  }
}

/** The number of hosts must be a valid cluster size for the role. */
function refuseSize(site: SiteDocument, { use }: RecipeRequest, count: number): void {
  const role = site.uses.find((document) => document.use === use)?.role;
  const cluster = site.roles.find(({ name }) => name === role)?.cluster;
  const sizes = cluster?.drillSize === undefined ? (cluster?.sizes ?? []) : [cluster.drillSize];
  if (sizes.length === 0 || sizes.includes(count)) return;
  throw new ControllerError('bad_size', `a drill of ${use} needs ${sizes.join(' or ')} hosts, got ${count}`);
}

/** A drill removes everything that it installs, so the host must not already run the same role. */
async function refuseHostInUse(
  { database }: Services,
  site: SiteDocument,
  { use }: RecipeRequest,
  { host, members }: { readonly host: HostName; readonly members: readonly HostName[] },
): Promise<void> {
  const instance = instanceId(use, host);
  const role = site.uses.find((document) => document.use === use)?.role ?? use;
  const own = siteOfRecipe(site.name, { recipe: 'drill', use });
  const runsRole =
    members.includes(host) ||
    rolesOfHosts(database).get(host)?.includes(role) === true ||
    (await sitesWith(database, instance)).some((other) => other !== own);
  if (!runsRole) return;
  throw new ControllerError('carries_it', `cannot use ${host} for the drill: it already runs ${role}`, {
    hint: 'choose a spare host; list hosts with: controller hosts',
  });
}
