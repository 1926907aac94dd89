import type { RunEventOf, RunId, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { ApplyHistory } from '../../plan/index.ts';
import { versionOf } from '../../plan/site-version.ts';
import type { AppliedState } from '../../store/applied-state.ts';
import type { Database } from '../../store/database.ts';
import { rollbacksOf } from '../../store/run-summaries.ts';
import { createdOf } from '../../store/runs.ts';

/** Returns the runs whose version of a use has been rolled back. */
async function rolledBackRuns(database: Database, site: string, use: UseName): Promise<ReadonlySet<RunId>> {
  const undone = new Set<RunId>();
  for (const { run, intent, outcome } of await rollbacksOf(database, site)) {
    if (undone.has(run) || intent.uses?.includes(use) === false) continue;
    if (outcome === 'ok' || outcome === 'changed') undone.add(intent.run);
  }
  return undone;
}

/**
 * Returns the applies that published a runbook on its hosts, newest first. A runbook changes nothing on a host, so a
 * rollback leaves its applied state alone, and the earlier version has to be found in the history.
 * @throws ControllerError `no_site` if there is no earlier version
 */
export async function runbookVersions(
  database: Database,
  members: readonly AppliedState[],
): Promise<readonly RunEventOf<'created'>[]> {
  const [first] = members;
  if (first === undefined) return [];
  const { use } = partsOfInstance(first.instance);
  const undone = await rolledBackRuns(database, first.site, use);
  const history = new ApplyHistory(database);
  const versions = new Map<RunId, RunEventOf<'created'>>();
  for (const [run, same] of Map.groupBy(members, ({ sourceRun }) => sourceRun)) {
    const applied = run === null ? undefined : await createdOf(database, run);
    for (const { instance } of same) {
      let version = applied;
      while (version !== undefined && undone.has(version.run)) {
        const earlier = await history.before(version, instance);
        version = earlier && (await versionOf(database, earlier.created));
      }
      if (version !== undefined) versions.set(version.run, version);
    }
  }
  if (versions.size === 0)
    throw new ControllerError('no_site', `The apply that published ${use} was rolled back, or is no longer known`, {
      hint: `apply the site ${first.site} again`,
    });
  return [...versions.values()].sort((a, b) => b.term - a.term);
}
