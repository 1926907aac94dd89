import type { Logger } from 'pino';
import type { Caller, Handlers } from '../../contract/handler.ts';
import { faultOf } from '../../fault.ts';
import { finishOf } from '../../store/runs.ts';
import type { Notify } from '../notify/notify.ts';
import { siteDrift } from './drift.ts';
import { notifyDrift } from './notices.ts';
import { type RepairDeps, repairHost, waitForRun } from './repair.ts';

export interface WatchDeps extends RepairDeps {
  readonly verbs: Handlers<'drift.check' | 'runs.start' | 'runs.events'>;
  readonly notify: Notify;
  readonly log: Pick<Logger, 'error'>;
}

/** Checks for drift at a fixed interval. Returns a function that stops the checks. */
export function watchDrift(everyMs: number, deps: WatchDeps): () => void {
  const stop = new AbortController();
  const caller: Caller = { operator: 'schedule', access: 'operate', signal: stop.signal };
  let busy = false;
  const timer = setInterval(async () => {
    if (busy) return;
    busy = true;
    try {
      await checkAndRepair(deps, caller);
    } catch (error) {
      if (stop.signal.aborted) return;
      deps.log.error({ err: error }, 'The drift check failed');
      deps.notify({ event: 'drift-unknown', why: `The drift check failed: ${faultOf(error).message}` });
    } finally {
      busy = false;
    }
  }, everyMs);
  return () => {
    clearInterval(timer);
    stop.abort();
  };
}

/** Checks every site once, announces new findings, and repairs the roles that ask for it. */
export async function checkAndRepair(deps: WatchDeps, caller: Caller): Promise<void> {
  const { database, verbs, notify, log } = deps;
  for (const { site, run } of await verbs['drift.check']({}, caller)) {
    await waitForRun(deps, run, caller);
    if (caller.signal.aborted) return;
    const fault = (await finishOf(database, run))?.fault;
    if (fault != null) notify({ event: 'drift-unknown', site, why: `The drift check failed: ${fault.message}` });
    await notifyDrift(database, site, notify);
    const drift = await siteDrift(database, site);
    if (drift === undefined || fault != null) continue;
    for (const host of new Set(drift.drifted.map((drifted) => drifted.host))) {
      // A failed repair must not keep other hosts and sites from being repaired and announced.
      await repairHost(deps, drift, host, caller).catch((error: unknown) => {
        if (caller.signal.aborted) throw error;
        log.error({ err: error, site, host }, 'Drift could not be repaired');
      });
    }
  }
}
