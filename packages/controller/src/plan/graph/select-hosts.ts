import type { HostName, Selector } from '@rolecall/protocol';
import type { SiteHosts } from './graph.ts';

/**
 * Returns the hosts of a site that match a selector, sorted by name. Names that the site does not declare are ignored.
 */
export function selectHosts(
  selector: Exclude<Selector, { readonly by: 'facts' }>,
  { site, labelsOf }: Pick<SiteHosts, 'site' | 'labelsOf'>,
): readonly HostName[] {
  const declared = Object.keys(site.hosts) as HostName[];
  const chosen = selector.by === 'name' ? named(selector.hosts) : labelled(selector.labels, labelsOf);
  return declared.filter(chosen).sort();
}

function named(hosts: readonly string[]): (host: HostName) => boolean {
  const required = new Set(hosts);
  return (host) => required.has(host);
}

function labelled(
  labels: Readonly<Record<string, string>>,
  labelsOf: SiteHosts['labelsOf'],
): (host: HostName) => boolean {
  const required = Object.entries(labels);
  return (host) => {
    const own = labelsOf(host);
    return required.every(([name, value]) => own[name] === value);
  };
}
