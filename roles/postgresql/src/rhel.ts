import {
  type Declared,
  directory,
  distributionOf,
  dnfModule,
  file,
  type Host,
  pkg,
  programText,
  refuse,
  selinuxPort,
  withSelinux,
} from '@rolecall/roles';
import type { Params } from './params.ts';

export const RHEL_DATA = '/var/lib/pgsql/data';
export const INSPECT_ON_RHEL = programText(new URL('./inspect-rhel.sh', import.meta.url));
const KEPT = { remove: 'keep' } as const;

/** The version that each release installs without a module stream. RHEL 8 has 10, which is too old for this role. */
const DEFAULT_VERSIONS: Readonly<Record<number, number>> = { 9: 13, 10: 16 };

export const defaultVersionOn = (host: Host): number | undefined => DEFAULT_VERSIONS[distributionOf(host).major];

/** These features rely on Debian's cluster tools, or on packages that the RHEL family lacks. */
export function refuseUnsupportedOnRhel(host: Host, params: Params, isUpgrade: boolean): void {
  const features = {
    '`backups`': params.backups !== undefined,
    '`metrics`': params.metrics,
    'another `cluster` than main': (params.cluster ?? 'main') !== 'main',
    [`another \`data\` than ${RHEL_DATA}`]: (params.data ?? RHEL_DATA) !== RHEL_DATA,
    "another `version` than the system's on RHEL 10":
      distributionOf(host).major >= 10 && params.version !== undefined && params.version !== defaultVersionOn(host),
    'a major upgrade': isUpgrade,
  };
  const used = Object.entries(features).flatMap(([feature, isUsed]) => (isUsed ? feature : []));
  if (used.length > 0)
    refuse(`${host.name} is of the RHEL family, where this role does not support ${used.join(', ')}`);
}

export function rhelPackages(host: Host, { version }: Params, port: number): readonly Declared[] {
  const needsStream = version !== undefined && version !== defaultVersionOn(host) && distributionOf(host).major < 10;
  return [
    ...(needsStream ? [dnfModule('postgresql', { stream: `${version}` })] : []),
    pkg('postgresql-server', KEPT),
    pkg('postgresql-contrib', KEPT),
    ...withSelinux(host, port === 5432 ? [] : [selinuxPort(`${port}/tcp`, { type: 'postgresql_port_t', ...KEPT })]),
  ];
}

/** Debian's clusters come with a conf.d. */
export const includeDirectory = (): readonly Declared[] => [
  directory(`${RHEL_DATA}/conf.d`, { owner: 'postgres', group: 'postgres', mode: 0o700, ...KEPT }),
  file(`${RHEL_DATA}/postgresql.conf`, { lines: [{ line: "include_dir = 'conf.d'" }], ...KEPT }),
];
