import { Catalog, type CatalogResource, type Sha256 } from '@rolecall/protocol';
import type { BlobGrants } from '../../contract/hub.ts';

/** Returns the resources of a stored catalog, or an empty array if the catalog has been deleted. */
export async function resourcesIn(blobs: Pick<BlobGrants, 'get'>, hash: Sha256): Promise<readonly CatalogResource[]> {
  const bytes = await blobs.get(hash);
  return bytes === undefined ? [] : Catalog.parse(JSON.parse(Buffer.from(bytes).toString('utf8'))).resources;
}
