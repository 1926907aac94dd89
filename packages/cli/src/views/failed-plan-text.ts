import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import { withoutOwnNames } from '@rolecall/protocol/own-names';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';
import { describeCause, describeFault } from '../print-error.ts';
import { hintsForHost } from './hints-for-host.ts';
import type { Style } from './style.ts';
import { fullTitle } from './title.ts';

/** Lists the instances that could not be planned, grouped by reason. */
export function plannedFaults(views: Iterable<InstanceView>, style: Style): readonly string[] {
  const faults = [...views].flatMap(({ planned, ...view }) => {
    if (planned === undefined || isOkOrChanged(planned.outcome)) return [];
    const isDeferred = planned.outcome === 'skipped';
    const why =
      planned.fault === null ? '' : `: ${(isDeferred ? describeCause : describeFault)(planned.fault, '    ')}`;
    const text = isDeferred ? why : ` ${style.red(planned.outcome)}${why}`;
    return [{ title: fullTitle(view), host: partsOfInstance(view.instance).host, text, mark: isDeferred ? '? ' : '' }];
  });
  const texts = withoutOwnNames(faults).values();
  return [...Map.groupBy(faults, () => texts.next().value ?? '')].map(([text, group]) => {
    const titles = foldNames(group.map(({ title }) => title));
    return `${group[0]?.mark}${style.bold(titles)}${hintsForHost(text, group[0]?.host, style)}`;
  });
}

/**
 * Explains why a plan cannot be applied: the instances that could not be planned, followed by a summary with advice.
 */
export function failedPlanText(run: RunView, style: Style): string {
  const why = run.finished?.fault == null ? '' : `: ${describeFault(run.finished.fault)}`;
  const last = `plan ${run.created?.run ?? ''} failed${why}${why.includes('\n') ? '\n' : '; '}nothing was changed. Fix the cause, then run the same command again.`;
  return `${[...plannedFaults(run.instances.values(), style), last].join('\n')}\n`;
}
