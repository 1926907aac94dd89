import type { ClusterRecord, HostName } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

interface Row {
  readonly founder: HostName;
  readonly formed: number;
}

/** Returns a cluster's record: its bootstrap node, and whether it has ever fully formed. */
export const clusterRecord = (database: Database, site: string, use: string): ClusterRecord | null => {
  const row = database.get<Row>('SELECT founder, formed FROM cluster_record WHERE site = ? AND use = ?', site, use);
  return row === undefined ? null : { founder: row.founder, formed: row.formed === 1 };
};

/**
 * Records a cluster's bootstrap node. An existing record is left unchanged, because a cluster is bootstrapped only
 * once.
 */
export const recordClusterBootstrap = defineWrite(
  (database: Database, site: string, use: string, founder: string): number =>
    database.run(
      'INSERT INTO cluster_record (site, use, founder, formed) VALUES (?, ?, ?, 0) ON CONFLICT DO NOTHING',
      ...[site, use, founder],
    ),
);

export const clusterFormed = defineWrite((database: Database, site: string, use: string): number =>
  database.run('UPDATE cluster_record SET formed = 1 WHERE site = ? AND use = ?', site, use),
);

/** Deletes the record of a cluster that was removed or renamed. */
export const forgetCluster = defineWrite((database: Database, site: string, use: string): number =>
  database.run('DELETE FROM cluster_record WHERE site = ? AND use = ?', site, use),
);
