import type { Logger } from 'pino';
import type { Caller, Handlers } from '../../contract/handler.ts';
import { faultOf } from '../../fault.ts';
import { driftedHosts } from '../../store/applied/drift-results.ts';
import { commit } from '../../store/core/commit.ts';
import { heldWork, positions } from '../../store/records.ts';
import { finishOf, openRuns } from '../../store/runs/runs.ts';
import type { Notify } from '../notify/notify.ts';
import { isWaitOver } from '../unattended/calendars.ts';
import { nameOfWork } from '../unattended/held.ts';
import { waitForRun } from '../unattended/runs.ts';
import { siteDrift } from './drift.ts';
import { notifyDrift } from './notices.ts';
import { type RepairDeps, repairHost, repairsOf } from './repair.ts';

export interface WatchDeps extends RepairDeps {
  readonly methods: Handlers<'drift.check' | 'runs.start' | 'runs.events'>;
  readonly notify: Notify;
  readonly log: Pick<Logger, 'error'>;
}

const POSITION = 'drift';

/** Checks for drift if the previous check, by any controller, began at least `everyMs` before `now`. */
export async function checkDriftIfDue(
  deps: WatchDeps,
  everyMs: number,
  now: number,
  signal: AbortSignal,
): Promise<void> {
  const position = await positions.get(deps.database, POSITION);
  if (position !== undefined && Math.abs(now - position.at) < everyMs) return;
  try {
    if (position !== undefined) await checkAndRepair(deps, { operator: 'schedule', access: 'operate', signal });
  } catch (error) {
    signal.throwIfAborted();
    deps.log.error({ err: error }, 'The drift check failed');
    deps.notify({ event: 'drift-unknown', why: `The drift check failed: ${faultOf(error).message}` });
  }
  if (!signal.aborted) await commit(deps.database, positions.put({ name: POSITION, at: now }));
}

/** Checks every site once, announces new findings, and repairs the roles that ask for it. Returns false if a check failed. */
export async function checkAndRepair(deps: WatchDeps, caller: Caller): Promise<boolean> {
  const { database, methods, notify } = deps;
  let isComplete = true;
  for (const { site, run } of await methods['drift.check']({}, caller)) {
    await waitForRun(deps, run, caller);
    if (caller.signal.aborted) return false;
    const fault = (await finishOf(database, run))?.fault;
    isComplete &&= fault == null;
    if (fault != null) notify({ event: 'drift-unknown', site, why: `The drift check failed: ${fault.message}` });
    await notifyDrift(database, site, deps.outbox);
    if (fault == null) await repairSite(deps, site, caller);
  }
  return isComplete;
}

async function repairSite(deps: WatchDeps, site: string, caller: Caller): Promise<void> {
  const drift = await siteDrift(deps.database, site);
  if (drift === undefined) return;
  for (const host of new Set(drift.drifted.map((drifted) => drifted.host))) {
    // A failed repair must not keep other hosts and sites from being repaired and announced.
    await repairHost(deps, drift, host, caller).catch((error: unknown) => {
      if (caller.signal.aborted) throw error;
      deps.log.error({ err: error, site, host }, 'Drift could not be repaired');
    });
  }
}

/** Makes the repairs whose freeze has ended, and forgets held repairs that are no longer needed. */
export async function resumeRepairs(deps: WatchDeps, signal: AbortSignal): Promise<void> {
  const { database } = deps;
  const held = (await heldWork.list(database)).filter(({ cause }) => cause === 'repair');
  if (held.length === 0 || (await openRuns(database)).some(({ mode }) => mode === 'apply')) return;
  for (const [site, records] of Map.groupBy(held, (record) => record.site)) {
    const hosts = await driftedHosts(database, site);
    const needed = new Set(hosts.flatMap((host) => [repairsOf(site), repairsOf(site, host)]).map(nameOfWork));
    const due = new Set<string>();
    for (const alike of Map.groupBy(records, ({ wait }) => JSON.stringify(wait)).values())
      if (alike[0]?.wait && (await isWaitOver(database, alike[0].wait))) for (const { name } of alike) due.add(name);
    await commit(
      database,
      ...records.flatMap(({ name }) => (due.has(name) || !needed.has(name) ? heldWork.drop(name) : [])),
    );
    if (due.size > 0) await repairSite(deps, site, { operator: 'schedule', access: 'operate', signal });
  }
}
