import type { Answer, Ask, HostName, MeasuredHost } from '@rolecall/protocol';
import { familyOfOs } from '@rolecall/protocol/os-family';
import { z } from 'zod';
import { compareVersions } from '../../query/debian-version.ts';
import { notMeasured } from './not-measured.ts';
import { type Check, type Found, factOf, hostsOf, placeOf, type Subject, usesOn } from './subject.ts';

/** Timeout for `apt-cache policy`. It reads all package lists, which is slow on a small host. */
const POLICY_MS = 20_000;

/** Returns the packages for which a role on this host requires a minimum version. */
export const packagesOn = (subject: Pick<Subject, 'uses'>, host: HostName): readonly string[] => [
  ...new Set(usesOn(subject, host).flatMap(({ role }) => Object.keys(role.needs.packages ?? {}))),
];

export const policyOf = (name: string): Ask => ({
  ask: 'command',
  argv: ['apt-cache', 'policy', name],
  timeoutMs: POLICY_MS,
});

const Succeeded = z.object({ exitCode: z.literal(0), stdout: z.string() });

/**
 * Returns the installed version, or else the candidate. Reads the second and third lines, so that it works in any
 * locale.
 */
export function versionFrom(answer: Answer | undefined): NonNullable<MeasuredHost['packages']>[string] {
  if (answer === undefined) return { unknown: 'no response' };
  if (answer.is !== 'value') return { unknown: answer.reason };
  const read = Succeeded.safeParse(answer.value);
  if (!read.success) return { unknown: 'apt-cache failed' };
  const versions = read.data.stdout.split('\n').slice(1, 3);
  return versions.flatMap((line) => /^\s+[^:]+: *(\d\S*)$/.exec(line)?.[1] ?? [])[0] ?? null;
}

/** Reports packages whose installed or candidate version is older than a role requires. */
export const olderPackages: Check = (subject) =>
  hostsOf(subject).flatMap(([host, known]) =>
    usesOn(subject, host).flatMap(({ use, role }) =>
      Object.entries(role.needs.packages ?? {}).flatMap(([name, minimum]): Found[] => {
        const version = known?.packages?.[name];
        if (typeof version !== 'string' || compareVersions(version, minimum) >= 0) return [];
        return [
          {
            code: 'package_old',
            host,
            use,
            what: `package ${name}`,
            measured: `${version} on ${factOf(known, 'os')?.name ?? 'its OS release'}`,
            wanted: `${minimum} or later`,
            todo: `assign ${use} to a host with a newer OS release, or add a repository with that version to ${host}`,
            at: placeOf(subject, host),
          },
        ];
      }),
    ),
  );

/** The versions come from apt. A role that declares the RHEL family is expected to check them there by other means. */
export const uncheckedPackages: Check = (subject) =>
  notMeasured(
    'minimum package versions',
    hostsOf(subject)
      .filter(([, known]) => familyOfOs(factOf(known, 'os')?.id ?? '') === 'rhel')
      .map(([host]) => host)
      .filter((host) => usesOn(subject, host).some(({ role: { needs } }) => needs.packages && !needs.families)),
    'on the RHEL family, use pkg(NAME, { atLeast }) instead of needs.packages',
  );
