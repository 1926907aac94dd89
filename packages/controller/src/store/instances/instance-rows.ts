import type { InstanceId } from '@rolecall/protocol';
import { type RawBuilder, type SqlBool, sql } from 'kysely';
import type { Reader } from '../core/reader.ts';
import { isIn } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';

/** Identifies the rows of an instance. */
export interface SiteInstance {
  readonly site: string;
  readonly instance: InstanceId;
}

/** The merge key of every bulk write to an instance's rows. */
export const instanceKey = (instance: InstanceId): string => `instance ${instance}`;

/** Returns one condition for each site. Together they match the rows of these instances. */
export const matchInstances = (reader: Reader, instances: readonly SiteInstance[]): RawBuilder<SqlBool>[] =>
  [...Map.groupBy(instances, ({ site }) => site)].map(([site, members]) => {
    const ids = members.map(({ instance }) => instance);
    return sql`site = ${site} AND ${isIn(reader, 'instance', ids)}`;
  });

type InstanceTable =
  'applied' | 'drift_result' | 'identity_file' | 'instance_owner' | 'instance_version' | 'partial_write';

export async function deleteInstanceRows(
  transaction: Transaction,
  tables: readonly InstanceTable[],
  instances: readonly SiteInstance[],
): Promise<void> {
  for (const matches of matchInstances(transaction, instances))
    for (const table of tables) await transaction.query.deleteFrom(table).where(matches).execute();
}
