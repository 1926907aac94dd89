import { SiteMode } from '@rolecall/protocol';
import type { Reader } from '../core/reader.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';

/** Returns the mode that a site was first applied with, or null if it has none. */
export async function modeOf({ query }: Reader, site: string): Promise<SiteMode | null> {
  const row = await query.selectFrom('site_mode').select('mode').where('site', '=', site).executeTakeFirst();
  return row === undefined ? null : SiteMode.parse(row.mode);
}

/** Records a site's mode unless it already has one. */
export const recordSiteMode = defineStatement(({ query }: Transaction, site: string, mode: SiteMode) =>
  query
    .insertInto('site_mode')
    .values({ site, mode })
    .onConflict((conflict) => conflict.doNothing()),
);

/** Deletes the mode of a site that has been removed completely. */
export const forgetMode = defineStatement(({ query }: Transaction, site: string) =>
  query.deleteFrom('site_mode').where('site', '=', site),
);
