import type { Calendar, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Database } from '../../store/core/database.ts';
import type { CalendarWait } from '../../store/records.ts';
import { whyClosed } from '../rollout/calendar.ts';
import { usesNeededBy } from '../rollout/reversibility.ts';
import { calendarsOfSite, storedCalendars } from '../rollout/stored-calendars.ts';
import type { RunState } from '../state/state.ts';

/** Unattended work may not change hosts now. Try it again once `isWaitOver`. */
export class WindowClosed extends ControllerError {
  readonly wait: CalendarWait;

  constructor(wait: CalendarWait) {
    super('window_closed', wait.reasons[0] ?? 'a maintenance window closed during the run');
    this.wait = wait;
  }
}

const reasonsOf = (calendars: readonly Calendar[]): readonly string[] => [
  ...new Set(calendars.flatMap((calendar) => whyClosed(calendar, Date.now()) ?? [])),
];

async function waitOf(database: Database, run: RunState): Promise<CalendarWait> {
  const declared = [...run.rollouts.values()].flatMap(({ calendars }) => calendars);
  const reasons = reasonsOf([...(await storedCalendars(database, run)), ...declared]);
  return { site: run.created?.site ?? '', cause: run.created?.cause, declared, reasons };
}

/** Whether a window has opened or closed since the wait began, so that a new plan may get further. */
export async function isWaitOver(database: Database, { declared, reasons, ...run }: CalendarWait): Promise<boolean> {
  const now = reasonsOf([...(await calendarsOfSite(database, run)), ...declared]);
  return now.length === 0 || now.join() !== reasons.join();
}

/** Saves making a plan that could not be applied. @throws WindowClosed if the controller's own calendars are closed */
export async function refuseClosedSite(database: Database, work: Pick<CalendarWait, 'site' | 'cause'>): Promise<void> {
  const reasons = reasonsOf(await calendarsOfSite(database, work));
  if (reasons.length > 0) throw new WindowClosed({ ...work, declared: [], reasons });
}

/** @throws WindowClosed if any calendar of a plan is closed */
export async function refuseClosed(database: Database, plan: RunState): Promise<void> {
  const wait = await waitOf(database, plan);
  if (wait.reasons.length > 0) throw new WindowClosed(wait);
}

/** Whether a plan could make one of its changes now. The windows of its roles may never be open together. */
export async function canMakeProgress(
  database: Database,
  plan: RunState,
  changing: ReadonlySet<UseName>,
): Promise<boolean> {
  if (reasonsOf(await storedCalendars(database, plan)).length > 0) return false;
  const isHeld = (use: UseName) => changing.has(use) && reasonsOf(plan.rollouts.get(use)?.calendars ?? []).length > 0;
  return changing.size === 0 || [...changing].some((use) => ![...usesNeededBy(plan, use)].some(isHeld));
}

/** Returns the reason if a finished run has left work undone because a window closed, and has not failed otherwise. */
export async function cutShort(database: Database, run: RunState): Promise<WindowClosed | undefined> {
  if (run.cancelling > 0 || run.pausedBy !== null || run.finished?.outcome === 'failed') return undefined;
  const isCutShort = run.instances.values().some(({ fault }) => fault?.code === 'window_closed');
  return isCutShort ? new WindowClosed(await waitOf(database, run)) : undefined;
}

export async function refuseCutShort(database: Database, run: RunState): Promise<void> {
  const closed = await cutShort(database, run);
  if (closed !== undefined) throw closed;
}
