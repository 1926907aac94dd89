import type { HostName } from '@rolecall/protocol';
import type { AdHocCommands } from '../agents/commands/ad-hoc-commands.ts';
import { runHandlers } from '../api/runs/handlers.ts';
import type { RunService, Services } from '../contract/services.ts';
import { AnsibleRuns } from '../run/ansible/ansible-runs.ts';
import { createDriftCheck } from '../run/applied/drift-check.ts';
import { recallJobs } from '../run/drive/recall-jobs.ts';
import { Runs } from '../run/runs.ts';
import { progressOf } from '../run/state/progress.ts';
import { backfillVersions } from '../run/versions/backfill.ts';
import type { WorkflowDeps } from '../workflow/deps.ts';

/** Creates the server's run service, and resumes unfinished runs. */
export async function createRuns(
  services: Services,
  commands: AdHocCommands,
): Promise<RunService & Pick<WorkflowDeps, 'planning' | 'stateOf'> & { readonly ansible: AnsibleRuns }> {
  await backfillVersions(services, (applies) =>
    services.log.info({ applies }, 'Deriving the versions of all sites from their applies'),
  );
  const closing = new AbortController();
  const runCommand: Services['runCommand'] = (hosts, command, operator) =>
    commands.on(hosts, command, { operator, signal: closing.signal, shown: command.argv, needsAllOutput: true });
  const runs = new Runs({ ...services, runCommand });
  await runs.resume();
  const linked = (host: HostName): void =>
    void recallJobs(services, host).catch((err: unknown) =>
      services.log.error({ err, host }, 'could not query the results of jobs'),
    );
  services.hub.listen({ linked, unlinked: () => {}, report: () => [], output: () => {} });
  const { catalogOf, keptFor } = runs;
  const siteOf: RunService['siteOf'] = (bundle) => runs.planning.evaluatorOf(bundle).ask({ call: 'site' });
  return {
    ...{ handlers: runHandlers(services, runs), catalogOf, keptFor, planning: runs.planning },
    checkDrift: async (site, caller) => runs.launch(await createDriftCheck(services, site, caller)),
    siteOf,
    ansible: new AnsibleRuns({ services, siteOf, closing: closing.signal }, runs),
    stateOf: async (run) => (await runs.logOf(run)).state,
    progressOf: async (run) => progressOf((await runs.logOf(run)).state),
    close: () => {
      closing.abort();
      return runs.close();
    },
  };
}
