import { Catalog, type CatalogResource, type Sha256 } from '@rolecall/protocol';
import type { BlobGrants } from '../../contract/hub.ts';

/** Catalogs that are read together are also parsed in one event-loop turn. */
export const CATALOG_CONCURRENCY = 64;

/**
 * Returns the resources of a stored catalog, or an empty array if the catalog has been deleted.
 * @param mentioning If given, a catalog that contains none of these strings counts as empty, which saves parsing it.
 */
export async function resourcesIn(
  blobs: Pick<BlobGrants, 'get'>,
  hash: Sha256,
  mentioning?: readonly string[],
): Promise<readonly CatalogResource[]> {
  const bytes = await blobs.get(hash);
  if (bytes === undefined) return [];
  const text = Buffer.from(bytes).toString('utf8');
  if (mentioning?.every((string) => !text.includes(JSON.stringify(string).slice(1, -1)))) return [];
  return Catalog.parse(JSON.parse(text)).resources;
}
