import type { HostName, RunId } from '@rolecall/protocol';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { isIn, overwrite } from '../core/sql.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';

/** A host that a recipe removed from a cluster. */
export interface DepartedMember {
  readonly site: string;
  readonly use: string;
  readonly host: HostName;
  /** The host that replaced it. */
  readonly successor: HostName | null;
  readonly run: RunId;
}

export const recordDepartedMember = defineStatement(
  ({ query }: Transaction, { site, use, host, successor, run }: DepartedMember) =>
    query
      .insertInto('left_member')
      .values({ site, use, host, successor, run })
      .onConflict(overwrite(['site', 'use', 'host'], ['successor', 'run'])),
);

/**
 * Allows the host to be a member again, either because a recipe added it back or because it was cleaned up and the site
 * was applied without it.
 */
export const forgetDepartedMember = defineStatement(
  ({ query }: Transaction, site: string, use: string, host: HostName) =>
    query.deleteFrom('left_member').where('site', '=', site).where('use', '=', use).where('host', '=', host),
);

const departedRows = defineLookup(
  (reader, uses, site) =>
    reader.query
      .selectFrom('left_member')
      .selectAll()
      .where('site', '=', site)
      .where(isIn(reader, 'use', uses))
      .orderBy('host'),
  ({ use }) => use,
);

export const departedMembers = (reader: Reader, site: string, use: string): Promise<readonly DepartedMember[]> =>
  departedRows(reader, use, site);
