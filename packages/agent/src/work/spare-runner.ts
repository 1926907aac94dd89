import type { Catalog } from '@rolecall/protocol';
import type { Bound } from '../engine/bound.ts';
import { neighbours } from '../engine/together.ts';

/** By catalog, the indexes of the resources that its latest plan on this host would change. */
const planned = new WeakMap<Catalog, ReadonlySet<number>>();

export function notePlanned(catalog: Catalog, changing: ReadonlySet<number>): void {
  planned.set(catalog, changing);
}

/** When a runner is worth starting ahead of the commands of an assignment. A wrong guess costs only time. */
export interface SpareDemand {
  readonly atStart: boolean;
  /** While the resource at this index is written, with the neighbours that are settled together with it. */
  during(index: number): boolean;
}

/** Without a plan, any resource may change; the first write shows that one does. */
export function spareDemand(catalog: Catalog, resources: readonly Bound[]): SpareDemand {
  const changing = planned.get(catalog);
  const last = resources.some(({ provider }) => provider.waitsForCommands === true)
    ? -1
    : resources.findLastIndex(
        ({ provider, index }) => provider.runsCommands === true && changing?.has(index) !== false,
      );
  return {
    atStart: changing !== undefined && last >= 0,
    during: (index) => index + neighbours(resources, index).length <= last,
  };
}
