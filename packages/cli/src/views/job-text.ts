import type { Change } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';
import { isBlankInstall } from '@rolecall/protocol/summary/use-plan';
import type { BlockStyle } from './change-blocks.ts';
import { printable } from './printable.ts';
import { showSource } from './source-location.ts';
import { paintAction, type Style } from './style.ts';
import { fullTitle } from './title.ts';

/** `! job cassandra.schema on db-1: will run (key 3 → 4)` */
function jobLine(view: InstanceView, { action, differences, reason, source }: Change, style: Style): string {
  const keys = differences.flatMap((difference) =>
    difference.how === 'value' ? [`key ${difference.from ?? 'none'} → ${difference.to}`] : [],
  );
  const because = [...keys, ...(reason === undefined ? [] : [reason])].join('; ');
  const why = because === '' ? '' : ` (${printable(because)})`;
  return `${paintAction(style, action)} ${style.bold(fullTitle(view))}: will run${why}  ${style.dim(showSource(source))}`;
}

/** Lists the jobs of one use. The checks with which an installed role completes its first start share a line. */
export function jobLines(views: readonly InstanceView[], run: RunView, options: BlockStyle): readonly string[] {
  const { style, diff, redact } = options;
  // A recipe has already listed its steps.
  const jobs = views.filter(({ step }) => step === undefined);
  const use = jobs[0]?.job?.use;
  const members = [...run.instances.values()].filter((it) => !it.job && partsOfInstance(it.instance).use === use);
  const isRoutine = ({ job, planned }: InstanceView): boolean =>
    job?.form === 'check' && !planned?.changes.some(({ unknown }) => unknown);
  const folded = !diff && members.length > 0 && members.every(isBlankInstall) ? jobs.filter(isRoutine) : [];
  const count = `${folded.length} ${folded.length === 1 ? 'check' : 'checks'}`;
  return [
    ...(folded.length > 0
      ? [`${paintAction(style, 'run')} ${style.bold(use ?? '')}: ${count} after its first start`]
      : []),
    ...jobs
      .filter((view) => !folded.includes(view))
      .flatMap((view) =>
        (view.planned?.changes ?? []).map((change) => jobLine(view, redact?.(change) ?? change, style)),
      ),
  ];
}
