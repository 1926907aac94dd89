import type { RunEventOf } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { filterAsync, flatMapAsync } from '../../../async-arrays.ts';
import { listReasons } from '../../../plan/downtime-refusal.ts';
import { type Note, noted, warned } from '../../../plan/notes.ts';
import { jobRecord } from '../../../store/applied/jobs.ts';
import type { Database } from '../../../store/core/database.ts';
import { writersBefore } from '../../../store/instances/partial-writes.ts';
import { findRun } from '../../../store/runs/runs.ts';
import { findDeployment } from '../../../store/versions/deployments.ts';
import { instanceVersions, onLiveHosts } from '../../../store/versions/instance-versions.ts';
import { migrationsBefore } from '../../rollout/reversibility.ts';
import type { InstanceState } from '../../state/instance-state.ts';
import type { RunState } from '../../state/state.ts';
import type { EarlierSite } from './earlier-sites.ts';
import { returnHint } from './undoable.ts';

type Created = RunEventOf<'created'>;

/** Warns if a rollback goes back past a job of another run. The jobs of the undone run itself are listed anyway. */
export async function migrationWarnings(
  database: Database,
  { site }: Created,
  undone: RunState,
  { appliedBy, uses, members }: EarlierSite,
): Promise<readonly Note[]> {
  const appliedAt = (await findRun(database, appliedBy))?.finished ?? 0;
  const hasRunSince = async ({ job, attempts }: InstanceState): Promise<boolean> =>
    attempts === 0 && job !== null && ((await jobRecord(database, site, job.use, job.name))?.at ?? 0) > appliedAt;
  return flatMapAsync(uses, async (use) => {
    const hosts = foldNames(
      members.flatMap(({ instance, host }) => (partsOfInstance(instance).use === use ? host : [])),
    );
    return (await filterAsync(migrationsBefore(undone, use), hasRunSince)).map(({ instance }) => {
      const message = `the job ${titleOf(instance)} has run since ${hosts} had the version of run ${appliedBy}, and is not undone`;
      return warned(use, diagnostic('job_of_other_version', message));
    });
  });
}

/** Warns about hosts that a rollback returns to the change of an earlier run that failed there. */
export async function failedChangeWarnings(
  database: Database,
  { run }: Created,
  members: readonly InstanceState[],
): Promise<readonly Note[]> {
  const writers = await writersBefore(database, run);
  return [...Map.groupBy(members, ({ use }) => use)].flatMap(([use, ofUse]) =>
    [...Map.groupBy(ofUse, ({ instance }) => writers.get(instance))].flatMap(([writer, affected]): readonly Note[] => {
      if (writer === undefined) return [];
      const hosts = foldNames(affected.map(({ host }) => host));
      const message = `this returns ${hosts} to the change of run ${writer}, which did not succeed there`;
      return [
        warned(use, diagnostic('unproven_change', message, `to undo that too, run: controller rollback ${writer}`)),
      ];
    }),
  );
}

/** Warns if some instances keep the version that is rolled back, or if a later version goes with it. */
export async function versionWarnings(
  database: Database,
  { site, run, term }: Created,
  returning: readonly Pick<InstanceState, 'instance'>[],
): Promise<readonly Note[]> {
  const undone = await findDeployment(database, run);
  if (undone?.version == null || undone.version === undone.desiredBefore.version) return [];
  const names = new Set(returning.map(({ instance }) => instance));
  const current = onLiveHosts(database, await instanceVersions(database, site)).filter(
    (row) => row.version === undone.version || row.term > term,
  );
  return [...Map.groupBy(current, ({ version }) => version)].flatMap(([version, rows]) => {
    const staying = rows.map(({ instance }) => instance).filter((instance) => !names.has(instance));
    if (version === undone.desiredBefore.version || (version === undone.version && staying.length === 0)) return [];
    if (staying.length === 0)
      return [noted(site, `this also rolls back version ${version}, which changed nothing on the hosts`)];
    const message = `version ${version} stays on ${listReasons(staying)}`;
    return [warned(site, diagnostic('partial_rollback', message, `to roll back the whole site, ${returnHint(site)}`))];
  });
}
