import type { HostName } from '@rolecall/protocol';
import { runHandlers } from '../api/runs/handlers.ts';
import type { RunService, Services } from '../contract/services.ts';
import { createDriftCheck } from '../run/applied/drift-check.ts';
import { recallJobs } from '../run/drive/recall-jobs.ts';
import { Runs } from '../run/runs.ts';
import { progressOf } from '../run/state/progress.ts';

/** Creates the server's run service, and resumes unfinished runs. */
export function createRuns(services: Services): RunService & Pick<Runs, 'planning'> {
  const runs = new Runs(services);
  runs.resume();
  const linked = (host: HostName) => recallJobs(services, host);
  services.hub.listen({ linked, unlinked: () => {}, report: () => {}, output: () => {} });
  const { catalogOf, keptFor } = runs;
  return {
    ...{ handlers: runHandlers(services, runs), catalogOf, keptFor, planning: runs.planning },
    checkDrift: (site, caller) => runs.launch(createDriftCheck(services, site, caller)),
    siteOf: (bundle) => runs.planning.evaluatorOf(bundle).ask({ call: 'site' }),
    progressOf: (run) => progressOf(runs.logOf(run).state),
    close: () => runs.close(),
  };
}
