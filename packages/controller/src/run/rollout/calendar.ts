import type { Calendar, Freeze, MaintenanceWindow, RolloutSettings } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { meaningOfZone, windowTimes, zoneText } from '@rolecall/protocol/period-text';

const DAYS = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'] as const;

/** Creating a format takes about a millisecond. There are only a few hundred time zones. */
const formats = new Map<string, Intl.DateTimeFormat>();

function formatFor(timeZone: string): Intl.DateTimeFormat {
  const key = timeZone.toLowerCase();
  const fields = { year: 'numeric', month: '2-digit', day: '2-digit', hour: '2-digit', minute: '2-digit' } as const;
  const format = formats.get(key) ?? new Intl.DateTimeFormat('en-US', { ...fields, hourCycle: 'h23', timeZone });
  formats.set(key, format);
  return format;
}

export function isTimeZone(name: string): boolean {
  try {
    formatFor(name);
    return true;
  } catch {
    return false;
  }
}

/** Three letters that are not a name in the IANA database. Node accepts some, each for one of its many meanings. */
const AMBIGUOUS = /^(?!CET|EET|EST|HST|MET|MST|PRC|ROC|ROK|WET)[a-z]{3}$/i;

/** Rejects an ambiguous abbreviation, unless the schedule or period is already `stored` with it. */
export function refuseAmbiguousZone(timeZone: string, stored: string | undefined): void {
  const meaning = meaningOfZone(timeZone);
  if (meaning === undefined || timeZone === stored || !AMBIGUOUS.test(timeZone)) return;
  throw new ControllerError(
    'malformed',
    `the time zone "${timeZone}" is ambiguous, and would mean ${meaning}. Use a name such as Europe/London or UTC.`,
  );
}

/** Returns the wall-clock time as `YYYY-MM-DDTHH:MM`, which sorts chronologically. */
function localTime(now: number, timeZone: string): string {
  const parts = formatFor(timeZone).formatToParts(now);
  const { year, month, day, hour, minute } = Object.fromEntries(parts.map(({ type, value }) => [type, value]));
  return `${year}-${month}-${day}T${hour}:${minute}`;
}

export const hasEnded = ({ until, timeZone }: Freeze, now: number): boolean => until <= localTime(now, timeZone);

export function isFrozen({ from, until, timeZone }: Freeze, now: number): boolean {
  const local = localTime(now, timeZone);
  return from <= local && local < until;
}

export function isOpen({ days, from, until, timeZone }: MaintenanceWindow, now: number): boolean {
  const [date = '', time = ''] = localTime(now, timeZone).split('T');
  const today = new Date(date).getUTCDay();
  const startsOn = (day: number): boolean => days === undefined || days.some((name) => name === DAYS.at(day));
  if (from < until) return startsOn(today) && from <= time && time < until;
  return (startsOn(today) && from <= time) || (startsOn(today - 1) && time < until);
}

const windowText = (window: MaintenanceWindow): string => `"${window.name}" (${windowTimes(window)})`;

/** Returns why no change may start at `now`, in milliseconds since the epoch. Returns undefined if one may. */
export function whyClosed({ windows, freezes }: Calendar, now: number): string | undefined {
  const freeze = freezes.find((candidate) => isFrozen(candidate, now));
  if (freeze !== undefined) {
    return `the freeze "${freeze.name}" lasts until ${freeze.until.replace('T', ' ')} ${zoneText(freeze.timeZone)}`;
  }
  if (windows.length === 0 || windows.some((window) => isOpen(window, now))) return undefined;
  return `no maintenance window is open: ${windows.map(windowText).join(', ')}`;
}

/** Returns a warning for each period whose time zone may not be the intended one. */
export const zoneWarnings = ({
  windows = [],
  freezes = [],
}: Pick<RolloutSettings, 'windows' | 'freezes'>): readonly string[] =>
  [...windows, ...freezes].flatMap(({ name, timeZone }) => {
    const meaning = meaningOfZone(timeZone);
    if (meaning === undefined) return [];
    return [diagnostic('misleading_time_zone', `the time zone ${timeZone} of "${name}" means ${meaning}`)];
  });
