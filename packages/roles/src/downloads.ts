import type { Source } from '@rolecall/protocol';
import { joinPublished, LOCK_FILE, LOCK_GLOBAL, type LockFile, mirrored, UNLOCKED } from '@rolecall/protocol/lock-file';
import { type Kinds, kinds } from '@rolecall/resources';
import type { Declared } from './declared.ts';
import { RoleError } from './error.ts';
import { declaredAt, type KindFunction, type Written } from './kind-function.ts';
import { placeOf } from './place.ts';

/** Undefined in unit tests, and while `controller artifacts lock` looks for a site's downloads. */
const lockOfSite = (): LockFile | undefined => Reflect.get(globalThis, Symbol.for(LOCK_GLOBAL));

const notLocked = (what: string, at: Source): RoleError =>
  new RoleError('not_locked', `${what} is not in ${LOCK_FILE}. To add it, run: controller artifacts lock SITE`, { at });

/** A file with an explicit checksum, or with a `url` whose checksum is in the site's lock file. */
export interface Download {
  /** The file's checksum. Without it, `rolecall.lock` supplies the checksum of `url`. */
  readonly sha256?: string | undefined;
  readonly url?: string | undefined;
  /** The address of the publisher's SHA-256 or SHA-512 checksum file, which `controller artifacts lock` verifies `url` against. */
  readonly checksums?: string | undefined;
}

/** The parameters of `artifact` that identify a file. */
export interface LockedDownload {
  readonly sha256: string;
  readonly url?: string | undefined;
  readonly previous?: string[] | undefined;
}

function lockedAt({ sha256 = UNLOCKED, url, checksums }: Download, at: Source): LockedDownload {
  if (sha256 !== UNLOCKED) {
    if (checksums === undefined) return { sha256, url };
    throw new RoleError('bad_resource', 'invalid artifact: set either `sha256` or `checksums`, not both', { at });
  }
  if (typeof url !== 'string')
    throw new RoleError('bad_resource', 'invalid artifact: set `url`, or the `sha256` of an uploaded file', { at });
  const lock = lockOfSite();
  if (lock === undefined) return { sha256, url: joinPublished({ url, checksums }) };
  const entry = lock.files[url];
  if (entry === undefined) throw notLocked(url, at);
  return { sha256: entry.sha256, url: mirrored(url, lock), previous: entry.previous };
}

/**
 * Returns a download's checksum and address. `artifact` does this itself, so call it only if you need the checksum.
 * @throws RoleError `not_locked` if the site's lock file lacks the download
 */
export const locked = (download: Download): LockedDownload => lockedAt(download, placeOf(locked));

type OptionsOf<Kind extends 'artifact' | 'container', Key extends string> = NonNullable<
  Parameters<KindFunction<Kinds[Kind], Key>>[1]
>;

type ArtifactOptions = Omit<OptionsOf<'artifact', 'path'>, 'sha256'> &
  Written<Pick<Download, 'sha256'>> &
  Pick<Download, 'checksums'>;

/**
 * A release archive, unpacked into a directory for its version. Without `sha256`, its checksum comes from the site's
 * `rolecall.lock`. Options: see [artifact](kinds/artifact.md).
 *
 * @example
 *   artifact('/opt/shop', { version: '1.4.0', url: 'https://releases.example.net/shop-1.4.0.tar.gz' })
 */
export function artifact(path: string, ...[options]: [options: ArtifactOptions]): Declared<'artifact'> {
  const at = placeOf(artifact);
  const { checksums: _, ...params } = { ...options, path };
  if ((params.sha256 ?? UNLOCKED) === UNLOCKED && Object.keys(params.headers ?? {}).length > 0)
    throw new RoleError('bad_resource', 'invalid artifact: set `sha256`, because only hosts receive `headers`', { at });
  const { previous = [], ...download } = lockedAt({ ...options } as Download, at);
  const replaced = previous.length > 0 && { previous: [...new Set([...previous, ...(params.previous ?? [])])] };
  return declaredAt(kinds.artifact, { ...params, ...download, ...replaced }, at, true);
}

/** Matches a name with a registry and a tag, but no digest. */
const TAGGED = /^(localhost|[^/@]*[.:][^/@]*)\/[^:@]+:[^/:@]+$/;

function lockedImage(tagged: string, at: Source): string {
  // Docker Hub's short names mean nothing to a mirror.
  const image = tagged.replace(/^docker\.io\/(?=[^/]+$)/, 'docker.io/library/');
  const lock = lockOfSite();
  if (lock === undefined) return `${image}@sha256:${UNLOCKED}`;
  const entry = lock.images[image];
  if (entry === undefined) throw notLocked(`the image ${image}`, at);
  return `${mirrored(image, lock)}@sha256:${entry.sha256}`;
}

/**
 * A container as a systemd unit. A `service` with the same name runs it. The digest of a tag comes from the site's
 * `rolecall.lock`. Options: see [container](kinds/container.md).
 */
export function container(
  name: string,
  ...[options]: [options: OptionsOf<'container', 'name'>]
): Declared<'container'> {
  const at = placeOf(container);
  const { image, archive } = { ...options };
  const isTag = typeof image === 'string' && TAGGED.test(image) && archive === undefined;
  return declaredAt(kinds.container, { ...options, ...(isTag && { image: lockedImage(image, at) }), name }, at, true);
}
