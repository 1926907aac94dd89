import { parseDuration } from '@rolecall/protocol/duration';
import type { Duration } from '../size.ts';

export type { Duration };

export function toMilliseconds(duration: Duration): number {
  const ms = typeof duration === 'number' ? duration : parseDuration(duration);
  if (ms !== undefined && Number.isFinite(ms)) return ms;
  throw new RangeError(`invalid duration "${duration}": use, for example, 30s, 5m or 2h`);
}
