import type { KindName, PackRow, RoleDocument, Sha256, SiteDocument } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Services } from '../../contract/services.ts';
import { findPack } from '../../store/content/packs.ts';
import { packFor } from './compose.ts';

/** The packs for the kinds that a site's roles provide, keyed by kind. */
export type Packs = ReadonlyMap<KindName, Sha256>;

export const NO_PACKS: Packs = new Map();

/**
 * Returns the packs that a site needs, after checking that all of them are admitted.
 * @throws ControllerError `pack_not_admitted` for the first pack that is not
 */
export async function packsOf(services: Services, bundle: Sha256, site: SiteDocument): Promise<Packs> {
  const packs = new Map<KindName, Sha256>();
  for (const role of site.roles) {
    for (const kind of role.kinds ?? []) {
      const pack = await packFor(services, bundle, kind);
      if ((packs.get(kind.kind) ?? pack) !== pack) throw conflictingKindError(role, kind.kind);
      packs.set(kind.kind, pack);
      const row = await findPack(services.database, pack);
      if (row?.state !== 'admitted') throw notAdmitted(role, kind.kind, pack, row);
    }
  }
  return packs;
}

const conflictingKindError = ({ name, source }: RoleDocument, kind: string): ControllerError =>
  new ControllerError('kind_twice', `role ${name} and an earlier role define kind ${kind} differently`, {
    at: source,
    hint: 'import the kind from the same package version in both roles',
  });

function notAdmitted(
  { name, source }: RoleDocument,
  kind: string,
  pack: Sha256,
  row: PackRow | undefined,
): ControllerError {
  const why = row?.state === 'revoked' ? `which was revoked by ${row.by}` : 'which has not been approved by an admin';
  return new ControllerError('pack_not_admitted', `role ${name} uses kind ${kind} from pack ${pack}, ${why}`, {
    at: source,
    hint: `review it with: controller packs show ${pack}   then, as an admin: controller packs trust ${pack}`,
  });
}
