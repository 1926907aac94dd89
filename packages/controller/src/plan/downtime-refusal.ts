import type { Fault, UseName } from '@rolecall/protocol';

export const DOWNTIME_HINT =
  'repair or replace the members that are down, or accept an outage with --allow-downtime, which is recorded in the audit log';

/** Maximum number of members to name in a message. */
export const MAX_NAMED = 3;

/** Joins the first few reasons, and appends a count of the rest of `total`. */
export function listReasons(reasons: readonly string[], total = reasons.length): string {
  const more = total > MAX_NAMED ? ` and ${total - MAX_NAMED} more` : '';
  return `${reasons.slice(0, MAX_NAMED).join(', ')}${more}`;
}

/** Returns the error for a member that is skipped because too many others are down. */
export const tooManyDown = (use: UseName, reasons: string, maxUnavailable: number): Fault => ({
  code: 'too_many_down',
  message: `rollout of ${use} stopped: ${reasons} (maxUnavailable: ${maxUnavailable})`,
  hint: DOWNTIME_HINT,
});
