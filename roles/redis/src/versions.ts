import {
  assert,
  compareVersions,
  type Declared,
  type DiagnosticText,
  diagnostic,
  parseVersion,
  refuse,
  valuesByHost,
} from '@rolecall/roles';
import { ENGINES, type Engine, otherEngine } from './engines.ts';
import type { Observed, View } from './observed.ts';
import { DEBIAN } from './packaging.ts';

export interface VersionDecision {
  /** The primary's release series, such as `8.2`. Set only while a host is joining. */
  readonly primarySeries?: string;
  readonly warnings?: readonly DiagnosticText[];
}

/** Returns the number before the colon in dpkg's notation. */
const epochOf = (version: string): number => Number(/^(\d+):/.exec(version)?.[1] ?? 0);

/** Whether a package version is from Redis's own repository, such as `6:8.2.1-1rl1~bookworm1`. */
export const isFromRedis = (version: string): boolean => /-\d+rl\d/.test(version);

const supportedVersions = (engine: Engine): string =>
  `${ENGINES[engine].title} ${ENGINES[engine].majors.join(' and ')}`;

/**
 * Rejects unsupported versions. A package that dpkg sorts below the minimum is left to preflight, which knows whether
 * the apply adds a repository with a newer one. `requireNoUpgrade` rejects that if the host has data.
 */
export function refuseUnsupported(engine: Engine, { installation }: Observed): void {
  const { title, majors, epoch } = ENGINES[engine];
  for (const [host, { version: text, installed }] of valuesByHost(installation)) {
    const version = parseVersion(text);
    if (version === undefined || majors.includes(version.major)) continue;
    if (epochOf(text ?? '') <= epoch && version.major < majors[0]) continue;
    refuse(
      `${host} ${installed ? 'has' : 'would install'} ${title} ${version.series} (${engine}-server ${text}), but this role supports ${supportedVersions(engine)}: ` +
        (installed ? 'install a supported version first' : 'pin a supported version in /etc/apt/preferences.d'),
    );
  }
}

/** Rejects a switch between Redis and Valkey. The new server would start empty, next to the data of the old one. */
export function refuseOtherEngine(engine: Engine, { record }: View, { installation }: Observed): void {
  const other = otherEngine(engine);
  const [title, otherTitle] = [ENGINES[engine].title, ENGINES[other].title];
  for (const [host, found] of valuesByHost(installation)) {
    if (found.member) continue;
    if (found.other === 'member') {
      refuse(
        `${host} is a member of a ${otherTitle} cluster, which cannot become ${title} in place: set engine: '${other}', or restore a backup to a new cluster`,
      );
    }
    if (found.other === 'data' && record?.formed !== true) {
      refuse(
        `${host} has ${otherTitle} data in /var/lib/${other}, which ${title} would not load: set engine: '${other}' to take it over, or move it elsewhere`,
      );
    }
  }
}

/**
 * Compares the members' versions. A release series may write data that the previous one cannot read.
 * @throws RoleError if a joining host is older than the primary
 */
export function decideVersions(engine: Engine, { installation }: Observed, primary: string): VersionDecision {
  const { title, majors, unmaintained, recommended } = ENGINES[engine];
  const hosts = valuesByHost(installation).flatMap(([host, found]) => {
    const version = parseVersion(found.version);
    return version !== undefined && majors.includes(version.major) ? [{ ...found, ...version, host }] : [];
  });
  const source = hosts.find(({ host }) => host === primary);
  const older = hosts.find(
    (found) => source !== undefined && !found.member && compareVersions(found.series, source.series) < 0,
  );
  if (older !== undefined) {
    refuse(
      `${older.host} ${older.installed ? 'has' : 'would install'} ${title} ${older.series}, which may be unable to read the data of ${title} ${source?.series} on the primary ${primary}: ` +
        `${older.installed ? 'upgrade it' : 'add a repository with that version'} on ${older.host} first`,
    );
  }
  const outdated = hosts.filter(({ series, version }) => unmaintained.includes(series) && isFromRedis(version ?? ''));
  const isJoining = valuesByHost(installation).some(([, { member }]) => !member);
  const isMixed = new Set(hosts.map(({ series }) => series)).size > 1;
  const listed = hosts.map(({ host, series }) => `${series} on ${host}`).join(', ');
  const warnings = [
    ...outdated.map(({ host, series }) =>
      diagnostic(
        'version_unmaintained',
        `${title} ${series} on ${host} no longer gets security fixes`,
        `upgrade to ${title} ${recommended} or later`,
      ),
    ),
    ...(isMixed
      ? [
          diagnostic(
            'redis_versions_differ',
            `the members have different versions of ${title} (${listed}). Once a newer one is primary, an older one may be unable to sync`,
          ),
        ]
      : []),
  ];
  return {
    ...(isJoining && source?.installed === true && { primarySeries: source.series }),
    ...(warnings.length > 0 && { warnings }),
  };
}

/** Checks the version again once the package is installed, before the server first starts. */
export function requireVersion(engine: Engine, { primarySeries }: VersionDecision, packaging = DEBIAN): Declared {
  const { title, majors } = ENGINES[engine];
  const limits = [packaging.minimum(engine), `${majors[0]}`, `${majors.at(-1)}`];
  return assert(`the version of ${title} is supported`, {
    command: [
      'sh',
      '-c',
      packaging.scripts.versionCheck(engine),
      'version',
      ...limits,
      ...(primarySeries === undefined ? [] : [primarySeries]),
    ],
    hint: `This role supports ${supportedVersions(engine)}. A new member must not be older than the primary. Install such a version on the host, then apply again.`,
  });
}
