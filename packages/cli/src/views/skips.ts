import { foldNames } from '@rolecall/protocol/fold-names';
import { titleOf } from '@rolecall/protocol/id-parts';
import type { RunView } from '@rolecall/protocol/run-view';
import { describeCause } from '../print-error.ts';
import { paintOutcome, type Style } from './style.ts';

/**
 * Skip reasons that are not worth printing: they follow from another reported outcome, or only mean that nothing
 * started.
 */
const CONSEQUENCES: ReadonlySet<string> = new Set(['upstream', 'host_failed', 'not_begun']);

/**
 * Lists the skipped instances grouped by reason, except those that were skipped as a consequence of another failure.
 */
export function skipBlocks(run: RunView, style: Style): readonly string[] {
  const reasons = new Map<string, string[]>();
  for (const { instance, outcome, fault } of run.instances.values()) {
    if (outcome !== 'skipped' || fault === undefined || CONSEQUENCES.has(fault.code)) continue;
    const reason = describeCause(fault);
    reasons.set(reason, [...(reasons.get(reason) ?? []), titleOf(instance)]);
  }
  return [...reasons].map(([reason, titles]) => `${paintOutcome(style, 'skipped')} ${foldNames(titles)}: ${reason}`);
}
