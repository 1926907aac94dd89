import type { Outcome, RunEventOf } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { isRemark } from '@rolecall/protocol/run-diagnostics';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';
import { pasteable } from '../hints/pasteable.ts';
import { describeFault } from '../print-error.ts';
import { type BlockStyle, changeBlocks, type HostChanges } from './change-blocks.ts';
import { diagnosticLines } from './diagnostic-text.ts';
import { plannedFaults } from './failed-plan-text.ts';
import { plannedChangeTexts } from './internal-files.ts';
import { listedFor } from './listed-diagnostics.ts';
import { printable } from './printable.ts';
import { recipeLines } from './recipe-text.ts';
import { parameterLines, partLines } from './run-notices.ts';
import { simulationText } from './simulation-text.ts';
import { showSource } from './source-location.ts';
import { paintAction, type Style } from './style.ts';
import { fullTitle } from './title.ts';

/** Formats a plan: the decisions, the changes for each instance, and a summary line. */
export function planText(run: RunView, options: BlockStyle, diagnostics = listedFor(run, options.diff)): string {
  const blocks = [
    ...recipeLines(run, options.style),
    ...run.decided.filter(({ founding }) => founding).map((d) => bootstrapLine(d)),
    ...[...Map.groupBy([...run.instances.values()].filter(isChanged), groupKey).values()].flatMap((views) =>
      changedLines(views, options),
    ),
    ...plannedFaults(run.instances.values(), options.style),
    ...run.notes.filter(isRemark).map(({ about, note }) => `${about}: ${pasteable(note)}`),
    ...diagnosticLines(diagnostics, options.style),
    ...(run.finished?.fault ? [`${options.style.red('error')}: ${describeFault(run.finished.fault)}`] : []),
    ...parameterLines(run),
    ...partLines(run),
    summary(run, options.style),
  ];
  return `${blocks.join('\n')}\n`;
}

const bootstrapLine = ({ use, record }: RunView['decided'][number]): string =>
  `${use}: new cluster, bootstrap node ${record?.founder ?? 'not chosen yet'} (no existing cluster found or recorded)`;

/** Instances are grouped by use. Each job gets a group of its own. */
const groupKey = ({ instance, job }: InstanceView): string =>
  job === undefined ? partsOfInstance(instance).use : instance;

interface ChangedView extends InstanceView {
  readonly planned: RunEventOf<'planned'>;
}

const isChanged = (view: InstanceView): view is ChangedView => view.planned?.outcome === 'changed';

function changedLines(views: readonly ChangedView[], options: BlockStyle): readonly string[] {
  const jobs = views.filter(({ job }) => job !== undefined);
  // Recipe steps have already been printed by `recipeLines`.
  if (jobs.length > 0) return jobs.flatMap((view) => (view.step === undefined ? jobLines(view, options.style) : []));
  return [...Map.groupBy(views, ({ planned }) => planned.drains)].flatMap(([drains, group]) =>
    changeBlocks(
      group.map((view) => changesOf(view, options)),
      options,
      drains ? '  (drained first)' : '',
    ),
  );
}

function changesOf({ instance, planned: { changes, simulated } }: ChangedView, options: BlockStyle): HostChanges {
  const texts = plannedChangeTexts(changes, options);
  return {
    ...partsOfInstance(instance),
    changes: simulated ? [...texts, simulationText(simulated, options)] : texts,
  };
}

/** `! job cassandra.schema on db-1: will run (key 3 → 4)` */
const jobLines = (view: ChangedView, style: Style): readonly string[] =>
  view.planned.changes.map(({ action, differences, reason, source }) => {
    const keys = differences.flatMap((difference) =>
      difference.how === 'value' ? [`key ${difference.from ?? 'none'} → ${difference.to}`] : [],
    );
    const because = [...keys, ...(reason === undefined ? [] : [reason])].join('; ');
    return `${paintAction(style, action)} ${style.bold(fullTitle(view))}: will run (${printable(because)})  ${style.dim(showSource(source))}`;
  });

/** `Plan: 3 to create, 1 to change on 2 hosts, 14 unchanged.` */
function summary(run: RunView, { isTerminal }: Style): string {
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
  if (parts.length === 0) return `Plan: nothing to change, ${ok} unchanged.${unknown}`;
  return `Plan: ${parts.join(', ')}, ${ok} unchanged.${unknown}`;
}

/** Returns a sentence that counts the instances with `outcome`, or an empty string if there are none. */
function unknownOf(planned: readonly { readonly outcome: Outcome }[], outcome: Outcome, what: string): string {
  const count = planned.filter((event) => event.outcome === outcome).length;
  return count === 0 ? '' : ` ${count} ${count === 1 ? 'instance' : 'instances'} ${what}.`;
}
