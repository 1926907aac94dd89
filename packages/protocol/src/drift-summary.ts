import type { SiteDrift } from '@rolecall/protocol';
import type { Verdict } from './run-result.ts';

/** Sets `why` if no drift was found but something is unknown, so that clients that read only this field notice. */
export function withSummary({ why: _, ...drift }: SiteDrift): SiteDrift {
  const hosts = new Set(drift.unknown.map(({ host }) => host)).size;
  if (hosts === 0 || drift.drifted.length > 0) return drift;
  return { ...drift, why: `${hosts} ${hosts === 1 ? 'host' : 'hosts'} could not be checked completely` };
}

/** Returns the part of a site's drift that concerns the selected hosts. */
export const driftOnHosts = (drift: SiteDrift, isSelected: (host: string) => boolean): SiteDrift =>
  withSummary({
    ...drift,
    away: drift.away.filter((host) => isSelected(host)),
    drifted: drift.drifted.filter(({ host }) => isSelected(host)),
    unknown: drift.unknown.filter(({ host }) => isSelected(host)),
    ...(drift.warnings && {
      warnings: drift.warnings
        .map((warning) => ({ ...warning, hosts: warning.hosts.filter((host) => isSelected(host)) }))
        .filter(({ hosts }) => hosts.length > 0),
    }),
  });

/** A check has failed if a result is unknown for another reason than an offline host. */
export function driftVerdict(sites: readonly SiteDrift[]): Verdict {
  const hasFailed = ({ away, unknown, why }: SiteDrift): boolean => {
    const offline = new Set(away);
    return unknown.length === 0 ? why !== undefined : unknown.some(({ host }) => !offline.has(host));
  };
  return {
    changed: sites.some(({ drifted }) => drifted.length > 0),
    failed: sites.some(hasFailed),
    unreachable: sites.some(({ away }) => away.length > 0),
  };
}
