import type { SiteDocument, UseName } from '@rolecall/protocol';
import { flatMapAsync } from '../../async-arrays.ts';
import { hasApplied } from '../../store/applied/applied.ts';
import {
  clusterFormed,
  clusterRecord,
  forgetCluster,
  recordClusterBootstrap,
} from '../../store/applied/cluster-records.ts';
import { renameJobs } from '../../store/applied/jobs.ts';
import { forgetMode } from '../../store/applied/site-modes.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { setSiteHosts } from '../../store/hosts/host-roles.ts';
import { hostsBeforeApply } from '../../store/records.ts';
import type { Deployment } from '../../store/versions/deployments.ts';

/** A site's labels, roles, mode and renames take effect when its apply begins. Returns the writes that take them back. */
export async function undoBeginning(
  database: Database,
  { site, run }: Deployment,
  { moved }: SiteDocument,
): Promise<readonly StoreWrite[]> {
  const before = await hostsBeforeApply.get(database, site);
  if (before?.run !== run) return [];
  return [
    setSiteHosts(site, before.hosts),
    ...(before.mode === null ? [forgetMode(site)] : []),
    ...(await flatMapAsync(Object.entries(moved.uses), ([former, use]) =>
      undoRename(database, site, former as UseName, use),
    )),
  ];
}

async function undoRename(
  database: Database,
  site: string,
  former: UseName,
  use: UseName,
): Promise<readonly StoreWrite[]> {
  if (!(await hasApplied(database, site, former)) || (await hasApplied(database, site, use))) return [];
  const cluster = await clusterRecord(database, site, use);
  return [
    renameJobs(site, use, former),
    ...(cluster === null ? [] : [forgetCluster(site, use), recordClusterBootstrap(site, former, cluster.founder)]),
    ...(cluster?.formed ? [clusterFormed(site, former)] : []),
  ];
}
