import type { Schedule } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { Cron } from 'croner';
import { isTimeZone } from '../../run/rollout/calendar.ts';

/** An occurrence that is noticed later than this counts as missed. A restart or a takeover takes less. */
const GRACE_MS = 300_000;
const MINUTE_MS = 60_000;

/**
 * Returns the first occurrence after `after`, in epoch milliseconds. A local time that occurs twice fires the first
 * time, and one that the clocks skip fires when they jump.
 * @throws ControllerError `bad_schedule`
 */
export function nextOccurrence({ cron, timeZone }: Pick<Schedule, 'cron' | 'timeZone'>, after: number): number {
  try {
    if (!/^(@[a-z]+|[^\s:]+( +[^\s:]+){4})$/.test(cron)) throw new Error('expected five fields, such as "30 2 * * *"');
    const [, , day = '*', , weekday = '*'] = cron.split(/ +/);
    if (day !== '*' && weekday !== '*' && (day.startsWith('*') || weekday.startsWith('*')))
      throw new Error(
        'it is unclear whether both day fields must match. Set one to "*", or list the days to match either',
      );
    const pattern = new Cron(cron, { timezone: timeZone });
    // During a repeated hour, the library may return a time in the first pass of that hour, which is in the past.
    for (let from = after; from < after + 180 * MINUTE_MS; from += MINUTE_MS) {
      const next = pattern.nextRun(new Date(from))?.getTime();
      if (next === undefined) break;
      if (next > after) return next;
    }
    throw new Error('it never occurs');
  } catch (cause) {
    const reason = isTimeZone(timeZone)
      ? (cause as Error).message
      : 'unknown time zone. Use a name such as Europe/Berlin or UTC.';
    throw new ControllerError('bad_schedule', `invalid schedule "${cron}" in ${timeZone}: ${reason}`, { cause });
  }
}

/** Moves a schedule to the time `now`. `skipped` explains each occurrence that will not run. */
export function advance(
  schedule: Schedule,
  now: number,
): { readonly schedule: Schedule; readonly skipped: readonly string[] } {
  if (now < schedule.next) return { schedule, skipped: [] };
  const moved = { ...schedule, next: nextOccurrence(schedule, now) };
  const isMissed = schedule.missed === 'skip' && now - schedule.next > GRACE_MS;
  const skipped = isMissed ? [`No controller was running at ${new Date(schedule.next).toISOString()}`] : [];
  const due = isMissed ? nextOccurrence(schedule, now - GRACE_MS) : schedule.next;
  if (due > now) return { schedule: { ...moved, last: { due: schedule.next, outcome: 'missed' } }, skipped };
  if (schedule.active === undefined) return { schedule: { ...moved, active: { due } }, skipped };
  if (schedule.overlap === 'queue' && schedule.queued === undefined)
    return { schedule: { ...moved, queued: due }, skipped };
  return {
    schedule: moved,
    skipped: [...skipped, `The previous run had not finished at ${new Date(due).toISOString()}`],
  };
}

/** Ends the active occurrence, and activates the queued one. */
export const complete = ({ queued, ...schedule }: Schedule, last: Schedule['last']): Schedule => ({
  ...schedule,
  last,
  active: queued === undefined ? undefined : { due: queued },
});
