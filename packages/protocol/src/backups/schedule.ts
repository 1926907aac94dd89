const MINUTE_MS = 60_000;
const HOUR = 60;
const DAY = 24 * HOUR;
/** In the order in which they follow the Unix epoch. */
const WEEKDAYS = ['Thu', 'Fri', 'Sat', 'Sun', 'Mon', 'Tue', 'Wed'];

export const SCHEDULE_EXAMPLES =
  'expected a time in UTC such as "02:00" or "Sun 02:00", or an even share of a day or an hour such as "every 6h" or "every 15m"';

/** Evenly spaced times in UTC, so that hosts and the controller agree on them without asking each other. */
export interface BackupSchedule {
  readonly periodMs: number;
  readonly offsetMs: number;
  /** The same times, as in systemd.time(7). */
  readonly calendar: string;
}

const schedule = (period: number, offset: number, calendar: string): BackupSchedule => ({
  periodMs: period * MINUTE_MS,
  offsetMs: offset * MINUTE_MS,
  calendar: `${calendar} UTC`,
});

export function parseBackupSchedule(text: string): BackupSchedule | undefined {
  const [, digits, unit] = /^every ([1-9]\d?)([hm])$/.exec(text) ?? [];
  const count = Number(digits);
  if (unit === 'm' && count < 60 && 60 % count === 0) return schedule(count, 0, `*:0/${count}`);
  if (unit === 'h' && count < 24 && 24 % count === 0) return schedule(count * HOUR, 0, `0/${count}:00`);
  const [, weekday, hours, minutes] = /^(?:(\w{3}) )?([01]\d|2[0-3]):([0-5]\d)$/.exec(text) ?? [];
  if (hours === undefined) return undefined;
  const time = Number(hours) * HOUR + Number(minutes);
  if (weekday === undefined) return schedule(DAY, time, text);
  return WEEKDAYS.includes(weekday) ? schedule(7 * DAY, WEEKDAYS.indexOf(weekday) * DAY + time, text) : undefined;
}

/** Returns the last scheduled time that is not after `now`. */
export const lastDue = ({ periodMs, offsetMs }: BackupSchedule, now: number): number =>
  Math.floor((now - offsetMs) / periodMs) * periodMs + offsetMs;
