import type { Freeze, MaintenanceWindow } from './rollout.ts';

export const windowTimes = ({ days, from, until, timeZone }: MaintenanceWindow): string =>
  `${days?.join(', ') ?? 'daily'} ${from}-${until} ${timeZone}`;

export const freezeTimes = ({ from, until, timeZone }: Freeze): string =>
  `${from.replace('T', ' ')} to ${until.replace('T', ' ')} ${timeZone}`;
