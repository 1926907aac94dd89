import { foldNames } from '@rolecall/protocol/fold-names';
import { titleOf } from '@rolecall/protocol/id-parts';
import { type PackageStep, stepId, stepText, transactionsOf, wrapList } from '@rolecall/protocol/package-transaction';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';
import { printable } from './printable.ts';
import type { Style } from './style.ts';

const LINE_WIDTH = 100;
const MAX_BLOCKS = 20;

/** A package that several roles drop may be removed by another role than the one whose plan lists it. */
function unplannedSteps({ planned, done }: InstanceView, onHost: readonly InstanceView[]): readonly PackageStep[] {
  const steps = done.flatMap(({ change }) => transactionsOf(change)).flatMap((transaction) => transaction.steps);
  if (steps.length === 0) return [];
  const removals = onHost.flatMap((view) => view.planned?.changes ?? []).filter(({ action }) => action === 'remove');
  const changes = [...(planned?.changes ?? []), ...removals];
  const shown = new Set(changes.flatMap(transactionsOf).flatMap((it) => it.steps.map(stepId)));
  return steps.filter((step) => !shown.has(stepId(step)));
}

const stepLines = (steps: readonly PackageStep[]): readonly string[] =>
  [...Map.groupBy(steps, ({ action }) => action)].flatMap(([action, group]) =>
    wrapList(group.map(stepText), LINE_WIDTH).map((list) => `  ${action}: ${printable(list)}`),
  );

/** Lists the package changes that a run made although its plan showed other versions, or could not predict them. */
export function unplannedPackageLines(run: RunView, style: Style): readonly string[] {
  const byHost = Map.groupBy(run.instances.values(), ({ host }) => host);
  const textOf = (view: InstanceView): string =>
    stepLines(unplannedSteps(view, byHost.get(view.host) ?? [])).join('\n');
  const instances = [...run.instances.values()]
    .map((view) => ({ title: titleOf(view.instance), text: textOf(view) }))
    .filter(({ text }) => text !== '');
  const blocks = [...Map.groupBy(instances, ({ text }) => text)].map(([text, group]) => {
    const titles = foldNames(group.map(({ title }) => title));
    return `${style.yellow('Package changes that the plan did not show')} (${titles}):\n${text}`;
  });
  const more = blocks.length - MAX_BLOCKS;
  return more > 0 ? [...blocks.slice(0, MAX_BLOCKS), `${more} more such lists (use --json to show all)`] : blocks;
}
