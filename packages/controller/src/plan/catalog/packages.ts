import type { Declared, KindName, Sha256 } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import { packagesOf } from '../../store/content/offline.ts';

/** Path prefix of a site's imported packages on a host. The site name is appended. */
const PATH_PREFIX = '/var/lib/rolecall-packages-';
/** Length of the hash prefix used as a version. It only has to be unique within one site. */
const VERSION_LENGTH = 12;

/**
 * Inserts a local apt repository before the first package resource, if packages were imported for the site. The
 * repository is downloaded and verified like any other artifact.
 *
 * apt reads the main list first, then `sources.list.d` in name order, so the repository is named to sort ahead of the
 * others.
 */
export async function withPackages(
  { database, blobs }: Pick<Services, 'database' | 'blobs'>,
  site: string | undefined,
  declared: readonly Declared[],
): Promise<readonly Declared[]> {
  const first = declared.findIndex(({ kind }) => kind === 'package');
  const sha256 = site === undefined || first < 0 ? undefined : await packagesOf(database, site);
  const source = declared[first]?.source;
  if (site === undefined || sha256 === undefined || source === undefined || !(await blobs.has(sha256))) return declared;
  return [...declared.slice(0, first), ...repositoryOf(site, sha256, source), ...declared.slice(first)];
}

function repositoryOf(site: string, sha256: Sha256, source: Declared['source']): readonly Declared[] {
  const path = `${PATH_PREFIX}${site}`;
  const version = sha256.slice(0, VERSION_LENGTH);
  const name = `0-rolecall-${site}`;
  const artifact = { path, version, sha256, format: 'tar' };
  const repository = { name, uris: [`file:${path}/${version}`], suites: ['./'], trusted: true };
  return [
    { kind: 'artifact' as KindName, key: path, params: artifact, source },
    { kind: 'aptRepository' as KindName, key: name, params: repository, source },
  ];
}
