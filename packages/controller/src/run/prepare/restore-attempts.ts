import type { HostName, RunId } from '@rolecall/protocol';
import { succeeded } from '@rolecall/protocol/run-result';
import type { RestoreAttempt } from '../../plan/index.ts';
import type { Database } from '../../store/core/database.ts';
import { enrolledAt, findHost } from '../../store/hosts/hosts.ts';
import { findRun } from '../../store/runs/runs.ts';
import { recipeIn } from '../state/intent.ts';
import { resumedRuns } from '../state/resume.ts';
import type { RunState } from '../state/state.ts';

/** Splits a run's hosts. A host is `lost` if it has been revoked or enrolled again since the run started. */
export async function hostsSince(database: Database, { created, instances }: RunState) {
  const started = (created && (await findRun(database, created.run)))?.started ?? 0;
  const hosts = new Set(instances.values().flatMap(({ job, host }) => job?.hosts ?? host));
  const isSame = (host: HostName): boolean =>
    findHost(database, host)?.revoked === false && enrolledAt(database, host) <= started;
  const same = new Set([...hosts].filter(isSame));
  return { same, lost: [...hosts].filter((host) => !same.has(host)) };
}

/** Returns the attempts of the restore that ended with `run`, oldest first. Other recipes have none. */
export async function restoreAttempts(database: Database, run: RunId): Promise<readonly RestoreAttempt[]> {
  const attempts: RestoreAttempt[] = [];
  for (const state of await resumedRuns(database, run)) {
    const request = recipeIn(state);
    if (request?.recipe !== 'restore') continue;
    const requirements = state.instances.values().filter(({ step }) => step?.does === 'require');
    attempts.push({
      given: request.given,
      hosts: (await hostsSince(database, state)).same,
      requirements: new Map(requirements.map(({ instance, outcome }) => [instance, succeeded(outcome)])),
    });
  }
  return attempts;
}
