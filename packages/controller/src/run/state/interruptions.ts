import type { Interruption } from '@rolecall/protocol';
import { succeeded } from '@rolecall/protocol/run-result';
import type { InstanceState } from './instance-state.ts';

/** Returns the interruptions of members that were serving. Those are drained first, and must recover afterwards. */
export const awaitedInterruptions = ({
  interruptions,
}: Pick<InstanceState, 'interruptions'>): readonly Interruption[] =>
  interruptions.length === 0 ? interruptions : interruptions.filter(({ awaits }) => awaits !== 'nothing');

/** Whether the instance's own role is drained before its change. */
export const drainsItself = ({ parts, planned, reboots, applied }: InstanceState): boolean =>
  parts.includes('drain') && (planned?.drains === true || (reboots && applied !== null));

/** Returns the progress of a started interruption. A member that was already down cannot be lost. */
export function progressOf(node: InstanceState, { awaits }: Interruption): 'active' | 'done' | 'failed' {
  const { phase, outcome, soakingSince } = node;
  if (awaits === 'nothing') return ['draining', 'drained', 'working'].includes(phase) ? 'active' : 'done';
  if (soakingSince !== null) return 'done';
  if (phase !== 'ended') return 'active';
  return succeeded(outcome) ? 'done' : 'failed';
}
