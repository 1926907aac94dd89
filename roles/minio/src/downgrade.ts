import { type Answers, ask, type DiagnosticText, diagnostic, refuse, valuesByHost } from '@rolecall/roles';
import type { Params } from './params.ts';
import { SERVER } from './paths.ts';
import { isOlder, timestampOf } from './versions.ts';

/** Queries a host for its installed version. */
export const askRelease = () =>
  ask.command(['readlink', `${SERVER}/current`], {
    parse: ({ exitCode, stdout }) => (exitCode === 0 ? stdout.trim() : undefined),
  });

/**
 * A release rejects object metadata in a format that is newer than its own, so a downgrade can make objects unreadable.
 * @throws RoleError if the site asks for an older release than a member has
 */
export function refuseDowngrade(
  { release, allowDowngrade }: Pick<Params, 'release' | 'allowDowngrade'>,
  installed: Answers<string>,
): void {
  const newer = valuesByHost(installed).find(([, version]) => isOlder(release.version, version));
  if (newer === undefined || allowDowngrade) return;
  const [host, version] = newer;
  refuse(
    `cannot downgrade MinIO on ${host} from ${version} to ${release.version}: the older release may not read what the newer one wrote. If the release notes say that it can, apply a site with allowDowngrade: true.`,
  );
}

/** Warns about a change of release that `refuseDowngrade` cannot judge. */
export function undatedWarnings(
  { release, allowDowngrade }: Pick<Params, 'release' | 'allowDowngrade'>,
  installed: Answers<string>,
): readonly DiagnosticText[] {
  const previous = valuesByHost(installed)
    .map(([, version]) => version)
    .find((version) => version !== release.version && !(timestampOf(version) && timestampOf(release.version)));
  if (previous === undefined || allowDowngrade) return [];
  return [
    diagnostic(
      'possible_downgrade',
      `cannot tell whether MinIO ${release.version} is older than ${previous}, and a downgrade can make objects unreadable`,
    ),
  ];
}
