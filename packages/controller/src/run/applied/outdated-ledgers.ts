import type { Sha256 } from '@rolecall/protocol';
import { resourceId } from '@rolecall/protocol/id-parts';
import { CATALOG_CONCURRENCY, resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { mapWithConcurrency } from '../../plan/index.ts';
import { appliedRowsOn } from '../../store/applied/applied.ts';
import { countMismatches } from '../../store/applied/applied-state.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';

type Stores = Pick<Services, 'database' | 'blobs'>;

/**
 * Whether an agent must get its catalog even if nothing on the host differs. That is so if its records contradict the
 * controller's, or if the catalog affects what another instance on the host may remove.
 */
export async function hasOutdatedLedgers(stores: Stores, { created, instances }: RunState): Promise<boolean> {
  const site = created?.site ?? '';
  if ((await countMismatches(stores.database, site)) > 0) return true;
  // Sending an unchanged catalog with `--limit` is how an operator resolves a refused removal.
  const candidates = instances
    .values()
    .filter(({ job, applied, becomes }) => job === null && (applied !== becomes || created?.limit != null));
  let isOutdated = false;
  const check = async (node: InstanceState): Promise<void> => {
    if (!isOutdated && (await affectsNeighbours(stores, site, node))) isOutdated = true;
  };
  await mapWithConcurrency(candidates, check, CATALOG_CONCURRENCY);
  return isOutdated;
}

async function affectsNeighbours({ database, blobs }: Stores, site: string, node: InstanceState): Promise<boolean> {
  const neighbours = (await appliedRowsOn(database, node.host)).filter(({ instance }) => instance !== node.instance);
  if (neighbours.some((neighbour) => neighbour.site !== site)) return true;
  if (neighbours.length === 0 || node.applied === node.becomes) return false;
  const idsIn = async (catalog: Sha256 | null): Promise<string> =>
    (catalog === null ? [] : await resourcesIn(blobs, catalog))
      .map(({ kind, key }) => resourceId(kind, key))
      .sort()
      .join('\n');
  return (await idsIn(node.applied)) !== (await idsIn(node.becomes));
}
