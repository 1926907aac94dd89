import { setTimeout as sleep } from 'node:timers/promises';
import { isDiskFullError } from '../../disk-full.ts';
import { faultOf } from '../../fault.ts';
import { isStoreClosed } from '../../store/engine.ts';
import { finishedWith } from '../state/plan-run.ts';
import type { RunLog } from '../state/run-log.ts';

const RETRY_MS = 2_000;
/** A store that refuses this many writes ends the process, so that a restart or a standby takes over the run. */
const MAX_FAILURES = 30;

/**
 * Handles the error that stopped a run. An apply that hit a full disk is resumed, as it would be after a controller
 * restart. Any other run fails as soon as the store can record that.
 */
export async function recover(
  log: RunLog,
  error: unknown,
  { isClosed, resume }: { readonly isClosed: () => boolean; readonly resume: () => void },
): Promise<void> {
  if (isDiskFullError(error) && log.state.created?.mode === 'apply') {
    await sleep(RETRY_MS);
    if (!isClosed() && log.state.finished === null) resume();
    return;
  }
  let failures = 0;
  while (log.state.finished === null) {
    try {
      return await log.append(finishedWith(faultOf(error)));
    } catch (cause) {
      // The next leader resumes the run.
      if (isStoreClosed(cause)) return;
      if (!isDiskFullError(cause) && ++failures >= MAX_FAILURES) throw cause;
      if (isClosed()) return;
      await sleep(RETRY_MS);
    }
  }
}
