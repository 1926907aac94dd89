import type { Drift, HostName, Input, RunId, Sha256, SiteDocument, SiteDrift, Tag } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { instanceId } from '@rolecall/protocol/id-parts';
import { findAsync, groupByAsync } from '../../async-arrays.ts';
import type { Caller, Handlers } from '../../contract/handler.ts';
import { removesUnmanagedFiles } from '../../plan/exclusive-rules.ts';
import { reachOfVersion, type SiteVersion } from '../../plan/site-version.ts';
import { scopesOfVersion } from '../../plan/version-scopes.ts';
import { appliedState } from '../../store/applied-state.ts';
import type { Database } from '../../store/database.ts';
import { createdOf, eventsOf } from '../../store/runs.ts';
import { whyClosed } from '../rollout/calendar.ts';
import { storedCalendars } from '../rollout/stored-calendars.ts';
import { readState } from '../state/plan-run.ts';

export interface RepairDeps {
  readonly database: Database;
  readonly verbs: Handlers<'runs.start' | 'runs.events'>;
  readonly siteOf: (bundle: Sha256) => Promise<Pick<SiteDocument, 'uses' | 'roles'>>;
}

/** Resolves when the run has finished. */
export async function waitForRun({ verbs }: Pick<RepairDeps, 'verbs'>, run: RunId, caller: Caller): Promise<void> {
  for await (const _ of verbs['runs.events']({ run, after: 0, follow: true }, caller)) {
    if (caller.signal.aborted) return;
  }
}

/** Whether all of this drift is in roles with `repairsDrift`. */
export function isRepairable(
  { uses, roles }: Pick<SiteDocument, 'uses' | 'roles'>,
  drifted: readonly Pick<Drift, 'use'>[],
): boolean {
  return drifted.every(({ use }) => {
    const role = uses.find((other) => other.use === use)?.role;
    return roles.find(({ name }) => name === role)?.repairsDrift !== undefined;
  });
}

/** Reapplies the currently applied version of each drifted role on a host. Hosts with any other problem are skipped. */
export async function repairHost(deps: RepairDeps, drift: SiteDrift, host: HostName, caller: Caller): Promise<void> {
  if (drift.unknown.some((unknown) => unknown.host === host)) return;
  const { database } = deps;
  const byVersion = await groupByAsync(
    drift.drifted.filter((drifted) => drifted.host === host),
    async ({ use }) => (await appliedState(database, drift.site, instanceId(use, host)))?.sourceRun,
  );
  const repairs: (readonly [SiteVersion, readonly Drift[]])[] = [];
  for (const [run, drifted] of byVersion) {
    const version = run == null ? undefined : await createdOf(database, run);
    if (version === undefined || !isRepairable(await deps.siteOf(version.bundle), drifted)) return;
    repairs.push([version, drifted]);
  }
  for (const [version, drifted] of repairs) {
    const tags = drifted.map(({ use }) => use as string as Tag);
    await reapply(deps, version, { limit: `host = ${host}`, tags }, callerFor(database, version, caller));
  }
}

/** A repair has the limits of the version's operator, and does not become the author of that version. */
const callerFor = (database: Database, version: SiteVersion, caller: Caller): Caller => ({
  ...caller,
  reach: reachOfVersion(database, version),
  repeats: version.run,
  scopes: scopesOfVersion(version),
});

async function reapply(
  deps: RepairDeps,
  { bundle, parameters, git }: SiteVersion,
  part: Pick<Input<'runs.start'>, 'limit' | 'tags'>,
  caller: Caller,
): Promise<void> {
  const request = {
    ...{ intent: { is: 'converge' as const }, bundle, git, ...part, ...(parameters && { parameters }) },
    ...{ resumes: null, expects: null, simulate: false },
  };
  const { run: plan } = await deps.verbs['runs.start']({ ...request, mode: 'plan', plan: null }, caller);
  await waitForRun(deps, plan, caller);
  await refuseOtherVersions(deps.database, plan);
  await refuseClosedCalendar(deps.database, plan);
  await refuseUnmanagedRemovals(deps.database, plan);
  const { run } = await deps.verbs['runs.start']({ ...request, mode: 'apply', plan }, caller);
  await waitForRun(deps, run, caller);
}

/** Returns why a plan's maintenance window is closed, or undefined if it is open. */
export async function whyPlanMustWait(database: Database, plan: RunId): Promise<string | undefined> {
  const run = await readState(database, plan);
  const calendars = [
    ...(await storedCalendars(database, run)),
    ...[...run.rollouts.values()].flatMap((rollout) => rollout.calendars),
  ];
  return calendars.flatMap((calendar) => whyClosed(calendar, Date.now()) ?? [])[0];
}

/** A repair that waited for a window would block every other apply of its site until then. */
async function refuseClosedCalendar(database: Database, plan: RunId): Promise<void> {
  const why = await whyPlanMustWait(database, plan);
  if (why !== undefined) throw new ControllerError('not_repairable', `The drift was not repaired, because ${why}`);
}

/** A tag also selects other uses of a role with that name, and they may have another version. */
async function refuseOtherVersions(database: Database, plan: RunId): Promise<void> {
  const created = await createdOf(database, plan);
  const nodes = (await eventsOf(database, plan)).flatMap(({ body }) => (body.event === 'graph' ? body.instances : []));
  const other = await findAsync(
    nodes,
    async ({ instance, job, gone }) =>
      job === null &&
      (gone || (await appliedState(database, created?.site ?? '', instance))?.bundle !== created?.bundle),
  );
  if (other === undefined) return;
  throw new ControllerError('not_repairable', `A repair would also change the version of ${other.instance}`);
}

/** Throws if the plan of an automatic apply would remove unmanaged files. */
export async function refuseUnmanagedRemovals(database: Database, plan: RunId): Promise<void> {
  const removal = (await eventsOf(database, plan))
    .flatMap(({ body }) => (body.event === 'planned' ? body.changes : []))
    .find(removesUnmanagedFiles);
  if (removal === undefined) return;
  throw new ControllerError(
    'not_automatic',
    `plan ${plan} would remove unmanaged files from ${removal.key}, which an automatic apply never does. Apply the site`,
  );
}
