import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { countMismatches } from '../../store/applied/applied-state.ts';
import type { Database } from '../../store/core/database.ts';
import { ownedByOthers } from '../../store/instances/instance-owners.ts';
import type { RunState } from '../state/state.ts';

/**
 * Whether an agent must get its catalog even if nothing on the host differs. That is so if its records contradict the
 * controller's, or if an edit affects what another site on the host may remove. On such a host, `--limit` also sends
 * an unchanged catalog, which is how an operator resolves a refused removal.
 */
export async function hasOutdatedLedgers(database: Database, { created, instances }: RunState): Promise<boolean> {
  const site = created?.site ?? '';
  if ((await countMismatches(database, site)) > 0) return true;
  const outdated = instances
    .values()
    .filter(
      ({ job, applied, becomes }) =>
        job === null && applied !== null && (applied !== becomes || created?.limit != null),
    );
  if (outdated.length === 0) return false;
  const hosts = new Set(outdated.map(({ host }) => host));
  return [...(await ownedByOthers(database, site)).keys()].some((other) => hosts.has(partsOfInstance(other).host));
}
