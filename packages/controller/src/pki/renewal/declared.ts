import { Catalog, type InstanceId } from '@rolecall/protocol';
import { z } from 'zod';
import type { BlobGrants } from '../../contract/hub.ts';
import { declaredCatalogs } from '../../store/applied/applied.ts';
import type { Database } from '../../store/core/database.ts';

/** Catalog parameters of a generated certificate. A user-supplied key pair does not match this schema. */
const Declared = z.object({
  path: z.string(),
  from: z.literal('controller').optional(),
  authority: z.object({ certificate: z.string(), key: z.string() }).optional(),
  names: z.array(z.string()).min(1),
  usages: z.array(z.enum(['server', 'client'])).min(1),
  days: z.int().min(1),
});
export type Declared = z.infer<typeof Declared>;

/** An applied certificate, with the secret versions that its catalog uses. */
export interface AppliedCertificate {
  readonly declared: Declared;
  readonly secrets: Catalog['secrets'];
}

/** Looks up the certificate at `path` in an instance's last applied catalogs. Returns undefined if none is declared. */
export async function appliedCertificate(
  database: Database,
  blobs: Pick<BlobGrants, 'get'>,
  instance: InstanceId,
  path: string,
): Promise<AppliedCertificate | undefined> {
  for (const hash of await declaredCatalogs(database, instance)) {
    const bytes = await blobs.get(hash);
    if (bytes === undefined) continue;
    const { resources, secrets } = Catalog.parse(JSON.parse(Buffer.from(bytes).toString('utf8')));
    const found = resources.find((resource) => resource.kind === 'certificate' && resource.params.path === path);
    const declared = Declared.safeParse(found?.params).data;
    if (declared !== undefined) return { declared, secrets };
  }
  return undefined;
}
