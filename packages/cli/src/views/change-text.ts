import type { Change, Outcome } from '@rolecall/protocol';
import { readable } from '@rolecall/protocol/diagnostic';
import { transactionIn } from '@rolecall/protocol/package-transaction';
import { shownDifferences } from '@rolecall/protocol/shown-differences';
import type { BlockStyle, ChangeText } from './change-blocks.ts';
import { describeDifference } from './difference.ts';
import { printable } from './printable.ts';
import { showSource } from './source-location.ts';
import { paintAction, paintOutcome } from './style.ts';

/** Formats a change for display. Creations and removals show only their package transaction without `diff`. */
export function changeText(change: Change, { style, diff }: BlockStyle, outcome?: Outcome): ChangeText {
  const { action, kind, key, reason } = change;
  const isBrief = (action === 'create' || action === 'remove') && !diff;
  const differences = shownDifferences(change).filter((difference) => !isBrief || transactionIn(difference));
  // Ansible's tasks are listed even if they changed nothing.
  const isShown = outcome === 'failed' || outcome === 'unknown' || kind === 'task';
  const result = isShown && outcome !== undefined ? `  ${paintOutcome(style, outcome)}` : '';
  return {
    head: `${paintAction(style, action)} ${kind} ${printable(key)}  ${style.dim(showSource(change.source))}${result}`,
    // The reason of a result holds its warnings, which the recap lists.
    reason:
      reason === undefined || (outcome !== undefined && action !== 'keep') ? undefined : printable(readable(reason)),
    details: differences.map((difference) => ({
      property: difference.property,
      lines: describeDifference(difference, style, diff),
    })),
  };
}
