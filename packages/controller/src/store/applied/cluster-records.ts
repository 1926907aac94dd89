import type { ClusterRecord, HostName } from '@rolecall/protocol';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { isIn, lastOfEach } from '../core/sql.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite } from '../core/write.ts';

const clusterRows = defineLookup(
  (reader, uses, site) =>
    reader.query
      .selectFrom('cluster_record')
      .selectAll()
      .where('site', '=', site)
      .where(isIn(reader, 'use', uses)),
  ({ use }) => use,
);

/** Returns a cluster's record: its bootstrap node, and whether it has ever fully formed. */
export async function clusterRecord(reader: Reader, site: string, use: string): Promise<ClusterRecord | null> {
  const [row] = await clusterRows(reader, use, site);
  return row === undefined ? null : { founder: row.founder as HostName, formed: row.formed === 1 };
}

/**
 * Records a cluster's bootstrap node. An existing record is left unchanged, because a cluster is bootstrapped only
 * once.
 */
export const recordClusterBootstrap = defineStatement(
  ({ query }: Transaction, site: string, use: string, founder: string) =>
    query
      .insertInto('cluster_record')
      .values({ site, use, founder, formed: 0 })
      .onConflict((conflict) => conflict.doNothing()),
);

export const clusterFormed = defineBulkWrite(
  { key: (site: string, use: string) => `cluster ${site} ${use}`, repeats: true },
  async ({ query }, calls) => {
    for (const [site, use] of lastOfEach(calls, (call) => call.join(' ')))
      await query
        .updateTable('cluster_record')
        .set({ formed: 1 })
        .where('site', '=', site)
        .where('use', '=', use)
        .execute();
  },
);

/** Deletes the record of a cluster that was removed or renamed. */
export const forgetCluster = defineStatement(({ query }: Transaction, site: string, use: string) =>
  query.deleteFrom('cluster_record').where('site', '=', site).where('use', '=', use),
);
