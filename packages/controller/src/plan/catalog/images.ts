import type { Declared, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Kinds, ParamsOf } from '@rolecall/resources';
import { type ArchivedImage, imagesIn } from '../../content/images/archive.ts';
import type { BlobGrants } from '../../contract/hub.ts';

type ContainerParams = ParamsOf<Kinds['container']>;

/** Cache of the images in each archive, keyed by checksum. */
const cache = new Map<Sha256, readonly ArchivedImage[]>();
const MAX_CACHED = 1_000;

/**
 * Sets the id of the image that a container uses from its archive: either the id that the author gave, or that of the
 * image whose manifest digest `image` references.
 * @throws ControllerError `other_image` if the archive has no such image, or `no_image` if it is not an image archive
 */
export async function withImageId<R extends Declared>(blobs: BlobGrants, resource: R): Promise<R> {
  if (resource.kind !== 'container') return resource;
  const params = resource.params as unknown as ContainerParams;
  const { archive } = params;
  // A missing archive is reported later, when the catalog's blobs are granted.
  if (archive === undefined || !(await blobs.has(archive.sha256 as Sha256))) return resource;
  const id = idIn(await imagesOf(blobs, archive.sha256 as Sha256, resource), params, archive, resource);
  return { ...resource, params: { ...resource.params, archive: { ...archive, id } } };
}

async function imagesOf(
  blobs: BlobGrants,
  sha256: Sha256,
  { key, source }: Declared,
): Promise<readonly ArchivedImage[]> {
  const path = await blobs.pathOf(sha256);
  const cached = cache.get(sha256);
  if (cached !== undefined) return cached;
  try {
    const images = imagesIn(path);
    if (cache.size >= MAX_CACHED) cache.clear();
    cache.set(sha256, images);
    return images;
  } catch (cause) {
    if (!(cause instanceof ControllerError)) throw cause;
    const message = `cannot use archive ${sha256} for container ${key}: ${cause.message}`;
    throw new ControllerError(cause.code, message, { at: source, hint: cause.hint, cause });
  }
}

function idIn(
  images: readonly ArchivedImage[],
  { image }: ContainerParams,
  { sha256, id }: NonNullable<ContainerParams['archive']>,
  { key, source }: Declared,
): string {
  const digest = image.slice(image.indexOf('@') + 1);
  const matches = images.filter((candidate) =>
    id === undefined ? candidate.digests.includes(digest) : candidate.id === id,
  );
  const [first, ...others] = [...new Set(matches.map((candidate) => candidate.id))];
  if (first !== undefined && others.length === 0) return first;
  const ids = [...new Set(images.map((candidate) => candidate.id))].join(', ');
  const expected = id === undefined ? `exactly one image with manifest ${digest}` : `an image with id ${id}`;
  const held = ids === '' ? 'no image' : `image id ${ids}`;
  throw new ControllerError(
    'other_image',
    `wrong image in archive ${sha256} for container ${key}: expected ${expected}, found ${held}`,
    {
      at: source,
      hint: `if this is the right image, add its id: archive: { sha256: '…', id: '…' }; docker save and podman save do not preserve the registry's manifest`,
    },
  );
}
