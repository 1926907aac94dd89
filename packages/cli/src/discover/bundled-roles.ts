import type { Discovered } from '@rolecall/protocol/discovery';

/** A bundled role that can take the place of a package. */
export interface BundledRole {
  readonly identifier: string;
  readonly module: string;
}

interface Candidate extends BundledRole {
  readonly packages: RegExp;
  /** Whether the role would leave a host with these findings unchanged. Omitted if it writes its own configuration. */
  readonly fits?: (findings: readonly Discovered[]) => boolean;
}

const isServing = (findings: readonly Discovered[], unit: string): boolean =>
  findings.some(({ kind, detail }) => kind === 'listener' && detail.endsWith(`, ${unit}`)) &&
  !findings.some(({ kind, name }) => kind === 'unit' && name.includes(unit));

const CANDIDATES: readonly Candidate[] = [
  {
    identifier: 'nodeExporter',
    module: '@rolecall/node-exporter',
    packages: /^prometheus-node-exporter$/,
    // With other flags, the role's health check may not reach it.
    fits: (findings) =>
      isServing(findings, 'prometheus-node-exporter.service') &&
      !findings.some(({ name }) => name === '/etc/default/prometheus-node-exporter'),
  },
  { identifier: 'docker', module: '@rolecall/docker', packages: /^docker(\.io|-ce)$/ },
  { identifier: 'mariadb', module: '@rolecall/mariadb', packages: /^mariadb-server$/ },
  { identifier: 'nginx', module: '@rolecall/nginx', packages: /^nginx(-full|-light)?$/ },
  { identifier: 'postgresql', module: '@rolecall/postgresql', packages: /^postgresql(-\d+|-server)?$/ },
  { identifier: 'prometheus', module: '@rolecall/prometheus', packages: /^prometheus$/ },
  { identifier: 'redis', module: '@rolecall/redis', packages: /^redis(-server)?$/ },
  { identifier: 'timeSync', module: '@rolecall/time-sync', packages: /^chrony$/ },
  { identifier: 'wireguard', module: '@rolecall/wireguard', packages: /^wireguard(-tools)?$/ },
];

/** Returns the bundled role for a package, and whether it can be used without changing the host. */
export function bundledRoleFor(
  { kind, name, resources = [] }: Discovered,
  onHost: readonly Discovered[],
): (BundledRole & { readonly fits: boolean }) | undefined {
  const role = kind === 'package' ? CANDIDATES.find(({ packages }) => packages.test(name)) : undefined;
  const isHeld = resources.some(({ params }) => params.hold);
  return role && { ...role, fits: !isHeld && role.fits?.(onHost) === true };
}
