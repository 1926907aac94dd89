import type { Catalog, HostName, SealedSecret, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Services } from '../../contract/services.ts';
import type { StoredCatalog } from '../catalog/catalog.ts';

/** Returns the version of each secret in a stored catalog. @throws ControllerError `no_catalog` */
export async function secretsOfCatalog(
  { blobs }: Pick<Services, 'blobs'>,
  catalog: Sha256,
): Promise<Catalog['secrets']> {
  const bytes = await blobs.get(catalog);
  if (bytes === undefined)
    throw new ControllerError('no_catalog', `the catalog ${catalog} is missing. Apply its site again`);
  return (JSON.parse(Buffer.from(bytes).toString()) as Catalog).secrets;
}

/** Seals the values that a catalog was planned with. A secret can get a newer version in the middle of a run. */
export async function sealPlannedSecrets(
  services: Services,
  host: HostName,
  { catalog, secrets }: StoredCatalog,
): Promise<readonly SealedSecret[]> {
  return services.secrets.sealVersions(host, secrets.length === 0 ? [] : await secretsOfCatalog(services, catalog));
}
