import type { Drift, HostName, Sha256, SiteDocument, SiteDrift, Tag } from '@rolecall/protocol';
import { instanceId } from '@rolecall/protocol/id-parts';
import { groupByAsync } from '../../async-arrays.ts';
import type { Caller } from '../../contract/handler.ts';
import { faultOf } from '../../fault.ts';
import type { SourceApply } from '../../plan/history/site-version.ts';
import { appliedState } from '../../store/applied/applied-state.ts';
import { commit } from '../../store/core/commit.ts';
import { createdOf } from '../../store/runs/runs.ts';
import type { Outbox } from '../notify/outbox.ts';
import { refuseClosedSite, refuseCutShort, WindowClosed } from '../unattended/calendars.ts';
import { holdWrites, release, type Work } from '../unattended/held.ts';
import { applyRequest, limitedLike, planRequest, type RunDeps, runToEnd } from '../unattended/runs.ts';

export interface RepairDeps extends RunDeps {
  readonly outbox: Pick<Outbox, 'writesFor'>;
  readonly siteOf: (bundle: Sha256) => Promise<Pick<SiteDocument, 'uses' | 'roles'>>;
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

/**
 * Reapplies the current version of each drifted role on a host. Hosts with any other problem are skipped. A repair that
 * cannot start is recorded as held, and announced.
 */
export async function repairHost(deps: RepairDeps, drift: SiteDrift, host: HostName, caller: Caller): Promise<void> {
  if (drift.unknown.some((unknown) => unknown.host === host)) return;
  const { database } = deps;
  const byVersion = await groupByAsync(
    drift.drifted.filter((drifted) => drifted.host === host),
    async ({ use }) => (await appliedState(database, drift.site, instanceId(use, host)))?.sourceRun,
  );
  const repairs: (readonly [SourceApply, readonly Drift[]])[] = [];
  for (const [run, drifted] of byVersion) {
    const version = run == null ? undefined : await createdOf(database, run);
    if (version === undefined || !isRepairable(await deps.siteOf(version.bundle), drifted)) return;
    repairs.push([version, drifted]);
  }
  const { site } = drift;
  try {
    await refuseClosedSite(database, { site, cause: 'repair' });
    for (const [version, drifted] of repairs) await reapply(deps, version, { host, drifted }, caller);
    await release(database, repairsOf(site, host));
  } catch (error) {
    if (caller.signal.aborted || isTransient(error)) throw error;
    const work = repairsOf(site, error instanceof WindowClosed && error.wait.declared.length === 0 ? undefined : host);
    const notice = (reason: string) =>
      deps.outbox.writesFor({ event: 'automatic-blocked', site, why: `Cannot repair the drift on ${host}: ${reason}` });
    await commit(database, ...(await holdWrites(database, { ...work, site }, error, notice)));
  }
}

/** Without a host, it stands for all repairs of the site. */
export const repairsOf = (site: string, host = '*'): Work => ({ cause: 'repair', subject: `${site}/${host}` });

/** Whether a repair only collided with another run. */
export const isTransient = (error: unknown): boolean => ['site_busy', 'host_busy'].includes(faultOf(error).code);

/** A repair has the limits of the version's operator, and does not become the author of that version. */
async function reapply(
  deps: RepairDeps,
  source: SourceApply,
  { host, drifted }: { readonly host: HostName; readonly drifted: readonly Drift[] },
  own: Caller,
): Promise<void> {
  const caller = limitedLike(deps.database, source, { ...own, repeats: source.run, unattended: { cause: 'repair' } });
  const tags = drifted.map(({ use }) => use as string as Tag);
  const plan = await runToEnd(deps, { ...planRequest(source), limit: `host = ${host}`, tags }, caller);
  // The host has gone offline since its check. An apply would occupy the site while it waits, so the next check repairs it.
  if (plan.finished?.outcome === 'unreachable') return;
  await refuseCutShort(deps.database, await runToEnd(deps, applyRequest(plan), caller));
}
