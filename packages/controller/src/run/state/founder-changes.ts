import type { RunEventOf } from '@rolecall/protocol';
import { clusterFormed, recordClusterBootstrap } from '../../store/applied/cluster-records.ts';
import type { StoreWrite } from '../../store/core/commit.ts';

/**
 * Records each cluster's bootstrap node, and whether it has already formed, before any member starts. An existing
 * record is kept.
 */
export const founderChanges = (site: string, decisions: readonly RunEventOf<'decided'>[]): readonly StoreWrite[] =>
  decisions.flatMap(({ use, record }): readonly StoreWrite[] => {
    if (record === null) return [];
    const found: StoreWrite = recordClusterBootstrap(site, use, record.founder);
    return record.formed ? [found, clusterFormed(site, use)] : [found];
  });
