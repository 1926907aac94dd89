import type { HostName } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import { jobsLeftOpen } from '../../store/applied/jobs.ts';
import { restoredTerm } from '../../store/runs/leases.ts';
import { stateOf } from '../state/plan-run.ts';

/**
 * After a restore, queries a host for the results of jobs that the backup lists as started. The host may have reported
 * them to the lost controller. Resending the assignment with an expired deadline makes it report again without
 * rerunning the job.
 */
export async function recallJobs({ database, hub }: Pick<Services, 'database' | 'hub'>, host: HostName): Promise<void> {
  const term = await restoredTerm(database);
  if (term === 0) return;
  for (const { run, assignment } of await jobsLeftOpen(database, host)) {
    const node = (await stateOf(database, run)).instances.values().find((other) => other.assignment === assignment);
    const catalog = node?.handed ?? node?.catalog;
    if (catalog) hub.send(host, { type: 'apply', assignment, catalog, sealed: [], term, notAfter: 0 });
  }
}
