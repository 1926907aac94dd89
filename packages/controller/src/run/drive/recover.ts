import { setTimeout as sleep } from 'node:timers/promises';
import { isDiskFullError } from '../../disk-full.ts';
import { faultOf } from '../../fault.ts';
import { isStoreClosed } from '../../store/core/engine.ts';
import { finishedWith } from '../state/plan-run.ts';
import type { RunLog } from '../state/run-log.ts';

const RETRY_MS = 2_000;
/** A store that keeps refusing the write is reported about once a minute. */
const REPORT_EVERY = 30;

interface Recovery {
  isClosed(): boolean;
  resume(): void;
  report(error: unknown): void;
  readonly retryMs?: number;
}

/**
 * Handles the error that stopped a run. An apply that hit a full disk is resumed, as it would be after a controller
 * restart. Any other run fails as soon as the store can record that. Never rejects, because one run must not stop
 * the controller.
 */
export async function recover(
  log: RunLog,
  error: unknown,
  { isClosed, resume, report, retryMs = RETRY_MS }: Recovery,
): Promise<void> {
  if (isDiskFullError(error) && log.state.created?.mode === 'apply') {
    await sleep(retryMs);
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
      if (failures++ % REPORT_EVERY === 0) report(cause);
      if (isClosed()) return;
      await sleep(retryMs);
    }
  }
}
