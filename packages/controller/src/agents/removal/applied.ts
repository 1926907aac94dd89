import { Catalog } from '@rolecall/protocol';
import { appliedRowsOn } from '../../store/applied/applied.ts';
import { appliedState } from '../../store/applied/applied-state.ts';
import { unfinishedCatalogsOn } from '../../store/instances/partial-writes.ts';
import type { Removal } from './context.ts';

export interface AppliedCatalog extends Catalog {
  readonly site: string;
  /** False if only a failed run has written parts of it. */
  readonly isFinished: boolean;
}

/** Returns the catalogs on a host, the finished ones first, and the reasons why they may not describe it. */
export async function catalogsOn({ database, blobs, host }: Removal) {
  const finished = await appliedRowsOn(database, host);
  const rows = [...finished, ...(await unfinishedCatalogsOn(database, host))];
  const catalogs: AppliedCatalog[] = [];
  const unknown = new Set<string>();
  for (const [index, { site, instance, catalog }] of rows.entries()) {
    const bytes = await blobs.get(catalog);
    const isFinished = index < finished.length;
    if (bytes !== undefined)
      catalogs.push({ ...Catalog.parse(JSON.parse(Buffer.from(bytes).toString())), site, isFinished });
    if (bytes === undefined || (await appliedState(database, site, instance))?.mismatch === 1)
      unknown.add(`the controller's record of ${instance} is missing or outdated: apply the site ${site} first`);
    else if (!isFinished) unknown.add(`the last apply of ${instance} did not finish: apply the site ${site} first`);
  }
  return { catalogs, unknown: [...unknown] };
}
