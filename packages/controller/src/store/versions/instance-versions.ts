import type { InstanceId, RunId } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { sql } from 'kysely';
import type { Database } from '../core/database.ts';
import type { Reader } from '../core/reader.ts';
import { excluded, inChunks, isIn } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite, defineWrite } from '../core/write.ts';
import { findHost } from '../hosts/hosts.ts';
import { deleteInstanceRows, instanceKey, type SiteInstance } from '../instances/instance-rows.ts';
import { type Deployment, findDeployment, type InstanceBefore } from './deployments.ts';

/** The version that one role has on one host. */
export interface InstanceVersion extends Pick<Deployment, 'term' | 'bundle' | 'sourceRun'> {
  readonly instance: InstanceId;
  /** The run that last applied this version. After a rollback, the run whose state was restored. */
  readonly deployment: RunId;
  readonly version: number;
  /** The version that it had before this one. */
  readonly previous: number | null;
}

/** Returns the versions of a site's instances, the most recently deployed first. */
export const instanceVersions = ({ query }: Reader, site: string): Promise<readonly InstanceVersion[]> =>
  query
    .selectFrom('instance_version as current')
    .innerJoin('deployment', 'deployment.run', 'current.deployment')
    .select([
      'instance',
      'current.deployment',
      'current.version',
      'previous',
      'term',
      'bundle',
      'source_run as sourceRun',
    ])
    .where('current.site', '=', site)
    .orderBy('term', 'desc')
    .orderBy('instance')
    .execute();

/** Omits the instances of revoked hosts, which no run can update. */
export const onLiveHosts = <T extends { readonly instance: InstanceId }>(
  database: Database,
  rows: readonly T[],
): readonly T[] => rows.filter(({ instance }) => findHost(database, partsOfInstance(instance).host)?.revoked === false);

/** Gives an instance the version of a deployment, or none. */
export const setInstanceVersion = defineBulkWrite(
  { key: ({ instance }: SiteInstance, _deployment: RunId | null) => instanceKey(instance) },
  async (transaction, calls) => {
    for (const [run, ofRun] of Map.groupBy(calls, ([, deployment]) => deployment)) {
      const instances = ofRun.map(([{ site, instance }]) => ({ site, instance }));
      const version = (await findDeployment(transaction, run))?.version;
      if (run === null || version == null) {
        await deleteInstanceRows(transaction, ['instance_version'], instances);
        continue;
      }
      await inChunks(instances, (chunk) =>
        transaction.query
          .insertInto('instance_version')
          .values(chunk.map((key) => ({ ...key, deployment: run, version })))
          .onConflict((conflict) =>
            conflict.columns(['site', 'instance']).doUpdateSet({
              ...excluded('deployment', 'version'),
              previous: sql`CASE instance_version.version WHEN excluded.version THEN instance_version.previous ELSE instance_version.version END`,
            }),
          ),
      );
    }
  },
);

/** A run that changed nothing must not make its version the previous one. */
export const restorePreviousVersions = defineWrite(
  async (transaction: Transaction, site: string, instances: readonly InstanceBefore[]): Promise<void> => {
    for (const [previous, alike] of Map.groupBy(instances, (before) => before.previous ?? null)) {
      const ids = alike.map(({ instance }) => instance);
      await transaction.query
        .updateTable('instance_version')
        .set({ previous })
        .where('site', '=', site)
        .where(isIn(transaction, 'instance', ids))
        .execute();
    }
  },
);
