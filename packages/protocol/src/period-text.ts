import type { Freeze, MaintenanceWindow } from './rollout.ts';

export const windowTimes = ({ days, from, until, timeZone }: MaintenanceWindow): string =>
  `${days?.join(', ') ?? 'daily'} ${from}-${until} ${zoneText(timeZone)}`;

export const freezeTimes = ({ from, until, timeZone }: Freeze): string =>
  `${from.replace('T', ' ')} to ${until.replace('T', ' ')} ${zoneText(timeZone)}`;

/** Returns the actual zone if the name is misleading. BST, for example, is Asia/Dhaka. */
export function meaningOfZone(timeZone: string): string | undefined {
  const [, sign, hours] = /^Etc\/GMT([+-])([1-9]\d?)$/i.exec(timeZone) ?? [];
  if (hours !== undefined) return `UTC${sign === '+' ? '-' : '+'}${hours}`;
  if (!/^[a-z]{3}$/i.test(timeZone) || /^(UTC|UCT|GMT)$/i.test(timeZone)) return undefined;
  try {
    return new Intl.DateTimeFormat('en-US', { timeZone }).resolvedOptions().timeZone;
  } catch {
    // Not every browser knows the abbreviations that the controller does.
    return undefined;
  }
}

export function zoneText(timeZone: string): string {
  const meaning = meaningOfZone(timeZone);
  return meaning === undefined ? timeZone : `${timeZone} = ${meaning}`;
}
