import { type Host, hostPort, refuse } from '@rolecall/roles';
import type { Params, Site } from './params.ts';

/** The words that inspect.sh printed on one host. */
export type Findings = readonly string[];

export const valuesOf = (findings: Findings, name: string): readonly string[] =>
  findings.filter((finding) => finding.startsWith(`${name}=`)).map((finding) => finding.slice(name.length + 1));

/** Whether the role disables the package's welcome page. It must not open port 80 further than the sites do. */
export function replacesDefault(params: Params, findings: Findings): boolean {
  if (findings.includes('edited-default')) return false;
  const ports = portsOf(params);
  const isUnwanted = ports.length > 0 && !ports.includes(80) && !findings.includes('welcome-page');
  return isUnwanted || restrictedPorts(params).includes(80) || Object.values(params.sites).some((site) => site.default);
}

export const portsOfSite = ({ port, tls, tlsPort }: Site): readonly number[] =>
  tls === undefined ? [port] : [port, tlsPort];

export const portsOf = ({ sites }: Params): readonly number[] => [
  ...new Set(Object.values(sites).flatMap(portsOfSite)),
];

/** Returns the ports on which no site listens on all addresses. */
export function restrictedPorts(params: Params): readonly number[] {
  const open = Object.values(params.sites).flatMap((site) => (site.listen === undefined ? portsOfSite(site) : []));
  return portsOf(params).filter((port) => !open.includes(port));
}

/** Returns the `address:port` pairs of a site with `listen`. */
export const pairsOf = (site: Site, host: Pick<Host, 'address'>): readonly string[] => [
  ...new Set(
    (site.listen ?? []).flatMap((address) =>
      portsOfSite(site).map((port) => hostPort(address === 'host' ? host.address : address, port)),
    ),
  ),
];

/** For its address, `listen ADDRESS:PORT` hides every site that only has `listen PORT`. */
export function refuseHidingSites(params: Params, host: Pick<Host, 'name' | 'address'>, findings: Findings): void {
  for (const pair of Object.values(params.sites).flatMap((site) => pairsOf(site, host))) {
    if (/^(127\.|\[::1\])/.test(pair) || findings.includes(`listen=${pair}`)) continue;
    if (othersListen(params, findings, pair.startsWith('[') ? 'ipv6' : 'ipv4', Number(pair.split(':').at(-1))))
      refuse(`hand-made sites on ${host.name} would get no more requests on ${pair}. Add "listen ${pair};" to them`);
  }
}

const othersListen = (params: Params, findings: Findings, family: 'ipv4' | 'ipv6', port: number): boolean =>
  findings.includes(`${family}=${port}`) ||
  (!replacesDefault(params, findings) && findings.includes(`default-${family}=${port}`));

/** Returns the role's ports on which other sites listen, but none with IPv6. Ours would get their IPv6 requests. */
export function ipv4OnlyPorts(params: Params, findings: Findings): readonly number[] {
  return portsOf(params).filter(
    (port) => othersListen(params, findings, 'ipv4', port) && !othersListen(params, findings, 'ipv6', port),
  );
}

/** Returns the ports on which the role's sites also listen with IPv6. */
export function ipv6Ports(params: Params, findings: Findings): readonly number[] {
  if (!(params.ipv6 ?? findings.includes('ipv6'))) return [];
  const excluded = params.ipv6 === true ? [] : ipv4OnlyPorts(params, findings);
  return portsOf(params).filter((port) => !excluded.includes(port));
}
