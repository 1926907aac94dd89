import type { Outcome, RunEventOf } from '@rolecall/protocol';
import { type Fold, foldChanges, isFold } from '@rolecall/protocol/change-folds';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { summaryOf } from '@rolecall/protocol/plan-summary';
import { type Diagnostic, isRemark } from '@rolecall/protocol/run-diagnostics';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';
import { pasteable } from '../hints/pasteable.ts';
import { describeFault } from '../print-error.ts';
import { type BlockStyle, type ChangeText, changeBlocks, type HostChanges } from './change-blocks.ts';
import { changeText } from './change-text.ts';
import { diagnosticLines } from './diagnostic-text.ts';
import { plannedFaults } from './failed-plan-text.ts';
import { jobLines } from './job-text.ts';
import { listedFor } from './listed-diagnostics.ts';
import { printable } from './printable.ts';
import { recipeLines } from './recipe-text.ts';
import { parameterLines, partLines } from './run-notices.ts';
import { simulationText } from './simulation-text.ts';
import { paintAction, type Style } from './style.ts';
import { riskLines, serviceLines } from './summary-text.ts';

/** The lines of a plan, in the order in which a terminal shows them. */
export interface PlanSections {
  /** The summary of each service. */
  readonly services: readonly string[];
  readonly details: readonly string[];
  /** The risks and the totals. */
  readonly ending: readonly string[];
}

export function planSections(run: RunView, options: BlockStyle, diagnostics: readonly Diagnostic[]): PlanSections {
  const { style } = options;
  const summary = summaryOf(run);
  return {
    services: serviceLines(summary, style),
    details: [
      ...recipeLines(run, style),
      ...[...Map.groupBy([...run.instances.values()].filter(isChanged), groupKey).values()].flatMap((views) =>
        views[0]?.job === undefined ? changedLines(views, options) : jobLines(views, run, options),
      ),
      ...plannedFaults(run.instances.values(), style),
      ...run.notes.filter(isRemark).map(({ about, note }) => `${about}: ${pasteable(note)}`),
      ...diagnosticLines(diagnostics, style),
      ...(run.finished?.fault ? [`${style.red('error')}: ${describeFault(run.finished.fault)}`] : []),
      ...parameterLines(run),
      ...partLines(run),
    ],
    ending: [...riskLines(summary, style), totals(run, style)],
  };
}

/** A plan with so few details needs no blank lines to set off its summary. */
const SHORT_PLAN_LINES = 10;

export function planText(run: RunView, options: BlockStyle, diagnostics = listedFor(run, options.diff)): string {
  const { services, details, ending } = planSections(run, options, diagnostics);
  const sections = [services, details, ending].filter((lines) => lines.length > 0);
  const gap = services.length > 0 && details.length > SHORT_PLAN_LINES ? '\n\n' : '\n';
  return `${sections.map((lines) => lines.join('\n')).join(gap)}\n`;
}

/** A use's members form one group, and its jobs another. */
const groupKey = ({ instance, job }: InstanceView): string =>
  job === undefined ? partsOfInstance(instance).use : `${job.use} jobs`;

interface ChangedView extends InstanceView {
  readonly planned: RunEventOf<'planned'>;
}

const isChanged = (view: InstanceView): view is ChangedView => view.planned?.outcome === 'changed';

function changedLines(views: readonly ChangedView[], options: BlockStyle): readonly string[] {
  return [...Map.groupBy(views, ({ planned }) => planned.drains)].flatMap(([drains, group]) =>
    changeBlocks(
      group.map((view) => changesOf(view, options)),
      options,
      drains ? '  (drained first)' : '',
    ),
  );
}

const foldText = ({ action, title }: Fold, { style }: BlockStyle): ChangeText => ({
  head: `${paintAction(style, action)} ${printable(title)}`,
  details: [],
});

function changesOf({ instance, node, planned: { changes, simulated } }: ChangedView, options: BlockStyle): HostChanges {
  const rows = options.diff ? changes : foldChanges(changes, node?.installed === true);
  const texts = rows.map((row) =>
    isFold(row) ? foldText(row, options) : changeText(options.redact?.(row) ?? row, options),
  );
  return {
    ...partsOfInstance(instance),
    changes: simulated ? [...texts, simulationText(simulated, options)] : texts,
  };
}

/** `Plan: 3 to create, 1 to change on 2 hosts, 14 unchanged.` */
function totals(run: RunView, { isTerminal }: Style): string {
  const planned = [...run.instances.values()].flatMap((view) => view.planned ?? []);
  const changes = planned.flatMap((event) => event.changes);
  const count = (action: string) => changes.filter((change) => change.action === action && !change.unknown).length;
  const parts = [
    [count('create'), 'to create'],
    [count('update'), 'to change'],
    [count('run'), 'to run'],
    [count('restore'), 'to restore'],
    [count('remove'), 'to remove'],
    [count('keep'), 'kept (no longer declared)'],
    [changes.filter(({ unknown }) => unknown).length, 'unknown until approval'],
  ]
    .filter(([n]) => n !== 0)
    // The recap counts roles, so each names its unit.
    .map(([n, what], i) =>
      isTerminal && i === 0 ? `${n} ${n === 1 ? 'resource' : 'resources'} ${what}` : `${n} ${what}`,
    );
  const ok = planned.reduce((sum, event) => sum + event.okCount, 0);
  const unknown = [unknownOf(planned, 'unreachable', 'unreachable'), unknownOf(planned, 'failed', 'failed')].join('');
  const none = planned.some(({ outcome }) => outcome === 'skipped') ? 'no change is known yet' : 'nothing to change';
  return `Plan: ${parts.join(', ') || none}, ${ok} unchanged.${unknown}`;
}

/** Returns a sentence that counts the instances with `outcome`, or an empty string if there are none. */
function unknownOf(planned: readonly { readonly outcome: Outcome }[], outcome: Outcome, what: string): string {
  const count = planned.filter((event) => event.outcome === outcome).length;
  return count === 0 ? '' : ` ${count} ${count === 1 ? 'instance' : 'instances'} ${what}.`;
}
