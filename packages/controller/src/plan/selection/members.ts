import type { HostName, Json, Member, SiteDocument } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { WITHHELD_ADDRESS, WITHHELD_FACTS } from '@rolecall/protocol/withheld';
import type { Services } from '../../contract/services.ts';
import type { DocumentFor } from '../../query/evaluate.ts';
import { isNameOrLabel } from '../../query/names-only.ts';
import { documentFor, loadPaths, viewHosts } from '../../query/select.ts';
import { isAppliedOn } from '../../store/applied/applied-catalogs.ts';
import { sharedFactsOf } from '../../store/facts/facts.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { selectingPaths } from '../graph/matching-hosts.ts';
import { TYPICAL_HOST, typicalFacts } from './typical-host.ts';

/** Merges a host's labels from enrollment and from the site. The site takes precedence. */
export function labelsFor(services: Services, site: SiteDocument, host: HostName): Readonly<Record<string, string>> {
  return { ...findHost(services.database, host)?.labels, ...site.hosts[host]?.labels };
}

/** Returns an accessor for the facts by which the site's uses select hosts, with this site's labels. */
export async function factsAccessorFor(
  { database, hub, scope }: Services,
  site: SiteDocument,
): Promise<(host: HostName) => DocumentFor | undefined> {
  const usesFacts = site.uses.some(({ select }) => select.by === 'facts');
  const loaded = usesFacts ? await viewHosts(database, hub.isLinked, Object.keys(site.hosts)) : [];
  await loadPaths(loaded, site.uses.flatMap(selectingPaths));
  const views = new Map(loaded.map((view) => [view.host.name, view]));
  return (host) => {
    const view = views.get(host);
    if (view === undefined || view.host.revoked) return undefined;
    const labelled = { ...view, labels: { ...view.host.labels, ...site.hosts[host]?.labels } };
    const isVisible = scope?.sees(host) ?? true;
    return (path) => (isVisible || isNameOrLabel(path) ? documentFor(labelled, path) : unknownAt(path));
  };
}

const unknownAt = (path: string): Json => ({
  [path.split('.', 1).join()]: { unknown: 'the operator may not view this host' },
});

export interface MemberOptions {
  readonly site: SiteDocument;
  /** The host whose facts are used for hosts that have never connected. */
  readonly like: HostName | null;
  /** The host that a recipe takes out of a cluster. The cluster still counts it, even if it has been revoked. */
  readonly departing?: HostName | null;
}

/** Returns a host as roles see it, from stored facts, or undefined if it has never connected or was revoked. */
export async function memberOf(
  services: Services,
  { site, like, departing }: MemberOptions,
  name: HostName,
): Promise<Member | undefined> {
  return (
    (await seenMember(services, site, name, name === departing)) ??
    (like === null ? undefined : await modeledMember(services, site, name, like))
  );
}

/** Models a host that has never connected on the host `like`. Only for operations that do not touch the host. */
async function modeledMember(
  services: Services,
  site: SiteDocument,
  name: HostName,
  like: HostName,
): Promise<Member | undefined> {
  // Assign each host a distinct placeholder address, starting in the RFC 5737 documentation range.
  const number = Object.keys(site.hosts).sort().indexOf(name);
  const address = site.hosts[name]?.address ?? `198.51.${100 + Math.floor(number / 254)}.${(number % 254) + 1}`;
  const facts =
    like === TYPICAL_HOST
      ? (typicalFacts(name, address, number) as Json)
      : (await seenMember(services, { ...site, hosts: {} }, like))?.facts;
  return facts === undefined ? undefined : { name, address, labels: { ...site.hosts[name]?.labels }, facts };
}

async function seenMember(
  services: Services,
  site: SiteDocument,
  name: HostName,
  mayBeRevoked = false,
): Promise<Member | undefined> {
  const host = findHost(services.database, name);
  const stored = await sharedFactsOf(services.database, name);
  if (host === undefined || (host.revoked && !mayBeRevoked) || stored === undefined) return undefined;
  // Omit volatile facts and those that roles change themselves. A role's output must not vary over time, or as a result
  // of being applied.
  const { usage: _, services: __, packages: ___, ...facts } = stored;
  const declared = site.hosts[name]?.address;
  const address = declared ?? host.address;
  if (address === null) return undefined;
  if (services.scope?.sees(name) === false) return withheldMember(services, site, name, address);
  if (declared === undefined) refuseMoved(name, address, facts.net);
  return {
    name,
    address,
    labels: labelsFor(services, site, name),
    facts: { ...facts, ...services.assumedFacts?.get(name) } as Json,
  };
}

/** A host that the operator may not view has no facts. Its address and labels are only known to sites that are applied on it. */
function withheldMember(services: Services, site: SiteDocument, name: HostName, address: string): Member {
  return isAppliedOn(services.database, site.name, name)
    ? { name, address, labels: labelsFor(services, site, name), facts: WITHHELD_FACTS }
    : { name, address: WITHHELD_ADDRESS, labels: {}, facts: WITHHELD_FACTS };
}

/** Rejects a host whose address has changed, because clusters identify their members by address. */
function refuseMoved(name: HostName, known: string, net: unknown): void {
  const current = (net as { readonly address?: unknown }).address;
  if (typeof current !== 'string' || current === known) return;
  throw new ControllerError('address_changed', `the address of ${name} changed from ${known} to ${current}`, {
    hint: `if this is intended, set the address in the site: '${name}': { address: '${current}' }`,
  });
}
