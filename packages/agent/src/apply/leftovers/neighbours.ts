import type { CatalogResource, Sha256 } from '@rolecall/protocol';
import type { FromCatalog, InstanceHistory, Sibling } from '../../state/ledger/instance-history.ts';
import type { InstanceLedger, Ledger } from '../../state/ledger/ledger.ts';
import { visitManaged } from '../managed/resources.ts';

/** Another instance on this host. */
export interface Neighbour {
  readonly instance: string;
  /** The resources that have been written for it so far. */
  readonly now: InstanceLedger;
  /** The resources that it declares once this run is over. */
  readonly next: InstanceLedger;
  /** Set if it takes part in this run. */
  readonly sibling: Sibling | undefined;
}

const ledgerOf = (catalog: Sha256 | undefined): InstanceLedger => ({
  catalogs: catalog === undefined ? [] : [catalog],
  others: {},
});

export function neighboursOf(
  past: InstanceHistory,
  ledger: Ledger,
  siblings: readonly Sibling[],
): readonly Neighbour[] {
  const inRun = new Map(siblings.map((sibling) => [sibling.instance, sibling]));
  return [...new Set([...Object.keys(ledger.instances), ...inRun.keys()])]
    .filter((instance) => !past.isOwn(instance))
    .map((instance) => {
      const now = ledger.instances[instance] ?? ledgerOf(undefined);
      const sibling = inRun.get(instance);
      return { instance, now, next: sibling === undefined ? now : ledgerOf(sibling.catalog), sibling };
    });
}

/** Maps the resources that the neighbours declare once this run is over, without holding their catalogs in memory. */
export async function fromNeighbours<T extends object>(
  neighbours: readonly Neighbour[],
  select: FromCatalog,
  map: (resource: CatalogResource) => readonly T[],
): Promise<readonly (T & { readonly instance: string })[]> {
  const found: (T & { readonly instance: string })[] = [];
  for (const { instance, next } of neighbours)
    await visitManaged([next], { select }, (resource) => {
      for (const item of map(resource)) found.push({ ...item, instance });
    });
  return found;
}
